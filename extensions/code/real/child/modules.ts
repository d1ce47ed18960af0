import fs from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join, posix, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { appFolder, type CodeBundle } from '../../bundle/bundle.ts'
import { dnsOf } from '../../network/net.ts'
import { changed } from '../../node/changed.ts'
import { type Loader, loaderOf } from '../../node/loader.ts'

type Refuse = (what: string, remedy: string) => never

/** In a bundle, `__dirname` is below a folder that is the same on every machine. Here that is the current folder. */
function located(folder: string, given: unknown): unknown {
  const path = given instanceof URL && given.protocol === 'file:' ? fileURLToPath(given) : given
  const isInside = typeof path === 'string' && `${path}/`.startsWith(`${appFolder}/`)
  return isInside ? join(folder, path.slice(appFolder.length)) : given
}

/** The functions of a module of files, for such paths. */
function relocated<M extends object>(folder: string, module: M, more: object = {}): M {
  const functions = Object.entries(module).filter(([name, one]) => /^[a-z]/.test(name) && typeof one === 'function')
  const apply = (one: () => unknown, self: unknown, [first, ...others]: unknown[]): unknown =>
    Reflect.apply(one, self, [located(folder, first), ...others])
  const wrapped = functions.map(([name, one]) => [name, new Proxy(one, { apply })])
  return changed(module, { ...Object.fromEntries(wrapped), ...more })
}

/**
 * Writes the files of a bundle into the current folder, which is below `root`.
 * @returns its loader, which gives Node's own modules
 */
export function unpack(bundle: CodeBundle, root: string, refuse: Refuse): Loader {
  const folder = process.cwd()
  // The modules are in the text of the bundle. Empty files stand for them when the code lists a folder.
  const modules = bundle.graph.modules.map(({ path }) => [path, ''] as const)
  for (const [path, bytes] of [...modules, ...Object.entries(bundle.files)]) {
    fs.mkdirSync(dirname(join(folder, path)), { recursive: true })
    fs.writeFileSync(join(folder, path), bytes, 'base64')
  }
  const real = createRequire(join(folder, 'bundle.js'))
  const dns = dnsOf({
    host: { refuse },
    immediate: (callback, given) => Reflect.apply(setImmediate, undefined, [callback, ...given]),
  })
  const promises = relocated(folder, fs.promises)
  function Socket(): never {
    return refuse('opens a UDP socket', 'Only TCP reaches the parts: switch this client off, for instance under "env"')
  }
  const replacements: Readonly<Record<string, unknown>> = {
    fs: relocated(folder, fs, { promises }),
    'fs/promises': promises,
    dns,
    'dns/promises': dns.promises,
    dgram: { Socket, createSocket: Socket },
  }
  const builtin = (name: string): unknown => replacements[name.replace(/^node:/, '')] ?? real(name)
  const inBundle = (path: string): string =>
    path.startsWith(root) ? posix.join(appFolder, relative(folder, path).replaceAll('\\', '/')) : path
  return loaderOf({ bundle, builtin, inBundle, warn() {} })
}
