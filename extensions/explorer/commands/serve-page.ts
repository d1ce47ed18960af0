import { once } from 'node:events'
import { createServer, type IncomingMessage, type RequestListener, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname } from 'node:path'
import { spawn } from 'node:child_process'
import { type OwnFile, ownList, ownTexts, placeOfOwn } from '../workers/own-file.ts'
import { wholeTexts } from '../../../experiments/study/study-link.ts'
import { textOfValue } from '../../../models/framework/parameters/data/input-texts.ts'
import { asFunction, treeOf } from '../../../models/framework/user-code/edit-program.ts'
import { ownCopy } from '../../../models/framework/user-code/import-program.ts'
import { pageFile, pageFiles } from './page-files.ts'

/** The same from one start to the next, so that links and bookmarks keep working. */
const usualPorts = Array.from({ length: 10 }, (_, i) => 6326 + i)

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
  '.txt': 'text/plain; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
}

/** The page may ask this server alone. Charts are drawn by code that Vega makes. */
const policy = "default-src 'self' 'unsafe-inline' 'unsafe-eval' data: blob:"

/** What the user's code imports of Meanwhile, and where the page has it. */
const ownImports: Readonly<Record<string, string>> = {
  '': 'engine.js',
  '/models': 'models.js',
  '/parts': 'parts.js',
  '/policies': 'policies.js',
  '/protocols': 'protocols.js',
}

/**
 * A module whose default export evaluates a program, with the page's own copy of Meanwhile.
 * @throws when it imports what a page does not have
 */
function forPage({ kind, name, file: module }: OwnFile): string {
  const text = textOfValue(module)!
  return asFunction(text, treeOf(text)).module((specifier) => {
    if (!specifier.startsWith(ownCopy)) return specifier
    const path = specifier.slice(ownCopy.length)
    const file = ownImports[path]
    if (file === undefined)
      throw new Error(`The ${kind} ${name} imports "meanwhile${path}", which the explorer does not provide.`)
    return `./${file}`
  }).text
}

/** What the server has besides the page. */
export interface Served {
  /** Without it, the usual port or, if that is taken, the next free one. */
  readonly port?: string | undefined
  /** The user's code. */
  readonly own?: readonly OwnFile[] | undefined
  /** What answers in place of the page's workers, by the path. */
  readonly workers?: ReadonlyMap<string, RequestListener> | undefined
  /** Where copied links point. */
  readonly site?: URL | undefined
}

/**
 * Serves the explorer on this machine and to nobody else, until the process ends.
 * @returns the address
 * @throws when the page cannot be had, or the port that is asked for is taken
 */
export async function servePage({ port, own = [], workers, site }: Served): Promise<string> {
  if (port !== undefined && (!/^\d{1,5}$/.test(port) || Number(port) > 65_535))
    throw new Error(`--port is "${port}"; expected a number from 0 to 65535, such as 8080.`)
  const modules = new Map(own.map((one) => [`/${placeOfOwn(one)}`, forPage(one)]))
  modules.set(`/${ownList}`, `export default ${JSON.stringify(own)}`)
  modules.set(`/${ownTexts}`, `export default ${JSON.stringify([...wholeTexts])}`)
  // Only what is listed is served, whatever is asked for.
  const files = new Map(pageFiles().map((file) => [`/${file}`, file]))
  files.set('/', 'index.html')
  const server = createServer((request, response) => {
    if (!hasLocalHost(request)) return void response.writeHead(403).end()
    const path = (request.url ?? '').split('?', 1)[0]!
    if (workers?.has(path)) return workers.get(path)!(request, response)
    const file = modules.has(path) ? path : files.get(path)
    const type = types[extname(file ?? '')]
    if (file === undefined || type === undefined) {
      response.writeHead(404).end()
      return
    }
    // The name of an asset has the hash of its content. Each worker would otherwise fetch it again.
    const cached = file.startsWith('assets/') ? 'max-age=86400, immutable' : 'no-cache'
    response.writeHead(200, { 'content-type': type, 'content-security-policy': policy, 'cache-control': cached })
    response.end(modules.get(path) ?? pageFile(file, site))
  })
  await listen(server, port === undefined ? [...usualPorts, 0] : [Number(port)])
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
}

/** Guards against DNS rebinding: a site whose name resolves to this machine could otherwise read the user's model. */
export function hasLocalHost({ headers: { host = '' } }: IncomingMessage): boolean {
  return /^(127\.0\.0\.1|localhost)(:\d+)?$/.test(host)
}

/** Takes the first of the ports that is free. */
async function listen(server: Server, [port, ...others]: readonly number[]): Promise<void> {
  try {
    await once(server.listen(port, '127.0.0.1'), 'listening')
  } catch (error) {
    if (others.length === 0) throw error
    await listen(server, others)
  }
}

/** What opens an address on each system. */
const openers: Readonly<Record<string, readonly [command: string, ...args: string[]]>> = {
  darwin: ['open'],
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
}

/** Opens an address in the browser, where there is one: the address is printed anyway. */
export function openBrowser(address: string): void {
  const [command, ...args] = openers[process.platform] ?? ['xdg-open']
  const opener = spawn(command, [...args, address], { stdio: 'ignore', detached: true })
  opener.on('error', () => {})
  opener.unref()
}
