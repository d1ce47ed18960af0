import { execFileSync } from 'node:child_process'
import { accessSync, constants, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { type Page, chromium as playwright } from 'playwright-core'
import { build } from 'vite'
import { scratchFolder } from '../analysis/scratch-folder.ts'

/**
 * A module and all that it imports as one script, as a browser would get it.
 * @param name of the variable that then holds the exports of the module
 */
export async function oneScript(entry: string, name: string): Promise<string> {
  const output = await build({
    configFile: false,
    logLevel: 'error',
    build: {
      write: false,
      // A minifier may compute constants on its own.
      minify: false,
      lib: { entry, formats: ['iife'], name },
    },
  })
  const [{ output: chunks }] = output as unknown as [{ output: { code: string }[] }]
  return chunks[0]!.code
}

/** What an expression gives after a script in a process of some Node; it may be a promise, and must survive JSON. */
export function askNode<T>(node: string, script: string, expression: string): T {
  using scratch = scratchFolder('engines')
  const file = join(scratch.path, 'run.cjs')
  const tell = '.then((answer) => process.stdout.write(JSON.stringify(answer)))'
  writeFileSync(file, `${script}\nPromise.resolve(${expression})${tell}`)
  return JSON.parse(execFileSync(node, [file], { encoding: 'utf8' })) as T
}

/** The Chromium on the PATH, where there is one. */
export const chromium = onPath(['chromium', 'chromium-browser', 'google-chrome', 'chrome'])

/** The Firefox on the PATH, where there is one. */
export const firefox = onPath(['firefox', 'firefox-esr'])

/** As `askNode`, on a page of a headless Chromium. */
export function askChromium<T>(browser: string, script: string, expression: string): Promise<T> {
  return onPage(browser, async (page) => {
    await page.addScriptTag({ content: script })
    return (await page.evaluate(expression)) as T
  })
}

/**
 * Opens the `index.html` of a folder in headless Chromium.
 * @param expression asked on the page again and again until it gives something
 * @throws with the first error of the page, where there is one before
 */
export function openPage<T>(browser: string, folder: string, expression: string): Promise<T> {
  return onPage(browser, async (page) => {
    const failed = new Promise<never>((_, reject) => page.on('pageerror', reject))
    await page.context().route('http://localhost/**', (route) => {
      const { pathname } = new URL(route.request().url())
      return route.fulfill({ path: join(folder, pathname) })
    })
    await page.goto('http://localhost/index.html')
    const found = await Promise.race([page.waitForFunction(expression), failed])
    return (await found.jsonValue()) as T
  })
}

/** Does something on a page of a headless Chromium that reaches no other host. */
async function onPage<T>(executablePath: string, use: (page: Page) => Promise<T>): Promise<T> {
  const args = ['--no-sandbox', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1']
  const browser = await playwright.launch({ executablePath, args })
  try {
    return await use(await browser.newPage())
  } finally {
    await browser.close()
  }
}

function onPath(names: readonly string[]): string | undefined {
  for (const name of names)
    for (const place of (process.env['PATH'] ?? '').split(delimiter))
      try {
        accessSync(join(place, name), constants.X_OK)
        return join(place, name)
      } catch {
        // Not here.
      }
  return undefined
}
