// Fixtures and helpers for the browser tests: they serve the built explorer and drive it in Chromium with Playwright.

import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Browser, type BrowserContext, chromium, type Page } from 'playwright-core'
import { expect, test, type TestAPI } from 'vitest'
import { chromium as installed } from '../../../.ci/other-engines.ts'

const command = join(import.meta.dirname, '../../..', 'dist', 'cli', 'main.js')
const axe = createRequire(import.meta.url).resolve('axe-core/axe.min.js')

/** The first three would load pages of Chromium's own with each window. The list replaces Playwright's, so it repeats those that matter here. */
const disabled = [
  'WebUIOmniboxPopup,WebUIOmniboxAimPopup,SpareRendererForSitePerProcess',
  'AvoidUnnecessaryBeforeUnloadCheckSync,DestroyProfileOnBrowserClose,PaintHolding,ThirdPartyStoragePartitioning',
  'AimEnabled,HttpsUpgrades,LensOverlay,MediaRouter,NetworkTimeServiceQuerying,OptimizationHints,PreconnectToSearch',
]
const flags = ['--no-sandbox', '--disable-gpu', `--disable-features=${disabled.join()}`]

/** Begins to serve the page, and gives its address. */
async function serve(args: readonly string[] = [], cwd = '.'): Promise<[ChildProcess, string]> {
  const started = spawn(process.execPath, [command, 'explore', '--no-open', '--port', '0', ...args], {
    stdio: ['ignore', 'pipe', 'inherit'],
    cwd,
  })
  const [lines] = (await once(started.stdout!, 'data')) as [Buffer]
  return [started, String(lines).split('\n')[0]!]
}

interface Fixtures {
  /** Where the explorer is served. */
  readonly address: string
  /** Shared by the tests of a worker, so that Chromium fetches and compiles the explorer once. */
  readonly profile: BrowserContext
  /** For a page that has nothing cached or stored. */
  readonly browser: Browser
  /** A folder of the test alone. */
  readonly folder: string
  /** What the page must not do: errors, and requests to others. A test fails that leaves some. */
  readonly faults: string[]
  /** With reduced motion: nothing plays, which leaves the machine to the test. */
  readonly page: Page
  /** The origins that the page may ask. */
  readonly origins: Set<string>
  /** Serves the explorer with arguments, from the folder and for this test alone, and gives its address. */
  readonly serveWith: (...args: readonly string[]) => Promise<string>
}

/** Each fixture starts only for a test that asks for it. */
export const withExplorer = test.extend<Fixtures>({
  address: [
    // oxlint-disable-next-line no-empty-pattern -- vitest reads from the braces that it needs no others
    async ({}, use) => {
      const [server, address] = await serve()
      await use(address)
      server.kill()
    },
    { scope: 'worker' },
  ],
  profile: [
    // oxlint-disable-next-line no-empty-pattern -- as above
    async ({}, use) => {
      const options = { executablePath: installed!, args: flags, reducedMotion: 'reduce' } as const
      // Without a folder, Playwright makes a temporary one.
      await using profile = await chromium.launchPersistentContext('', options)
      await use(profile)
    },
    { scope: 'worker' },
  ],
  browser: ({ profile }, use) => use(profile.browser()!),
  // oxlint-disable-next-line no-empty-pattern -- as above
  folder: async ({}, use) => {
    const folder = mkdtempSync(join(tmpdir(), 'explorer-'))
    await use(folder)
    rmSync(folder, { recursive: true })
  },
  // oxlint-disable-next-line no-empty-pattern -- as above
  faults: async ({}, use) => {
    const faults: string[] = []
    await use(faults)
    if (faults.length > 0) throw new Error(`On the page: ${faults.join('; ')}`)
  },
  origins: async ({ address }, use) => await use(new Set([new URL(address).origin])),
  serveWith: async ({ folder, origins }, use) => {
    const servers: ChildProcess[] = []
    await use(async (...args) => {
      const [server, address] = await serve(args, folder)
      servers.push(server)
      origins.add(new URL(address).origin)
      return address
    })
    for (const server of servers) server.kill()
  },
  page: async ({ profile, origins, faults }, use) => {
    const page = await profile.newPage()
    const session = await profile.newCDPSession(page)
    for (const origin of origins)
      await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'local_storage' })
    page.on('pageerror', ({ message }) => faults.push(message))
    page.on('console', (message) => message.type() === 'error' && faults.push(message.text()))
    page.on('request', (request) => {
      const { protocol, origin, href } = new URL(request.url())
      if (protocol !== 'data:' && !origins.has(origin)) faults.push(href)
    })
    await use(page)
    await page.close()
    await profile.clearPermissions()
  },
})

/** A test that gets the explorer in a real browser; skipped where there is no Chromium on the PATH. */
export const it = withExplorer.skipIf(installed === undefined) as TestAPI<Fixtures>

/** Lets the page play by itself. */
export const withMotion = (page: Page): Promise<void> => page.emulateMedia({ reducedMotion: 'no-preference' })

/** Waits until all runs behind the table of estimates are done. */
export const settled = (page: Page): Promise<unknown> => page.waitForSelector('[data-done=true]', { timeout: 90_000 })

/** Without the remarks below it. */
export const estimateOf = async (page: Page, metric: string): Promise<string> =>
  (await page.getByRole('row', { name: metric }).locator('td').first().innerText()).split('\n')[0]!

/** What a button saves, as a file in the folder. */
export async function saved(
  page: Page,
  folder: string,
  button: string,
  { name = button, among = '.share' } = {},
): Promise<string> {
  const coming = page.waitForEvent('download')
  await page.locator(among).last().getByRole('button', { name: button }).click()
  const file = join(folder, name)
  await (await coming).saveAs(file)
  return file
}

/** What a command writes, run in the folder. */
export const commandIn = (folder: string, ...args: readonly string[]): string =>
  execFileSync(process.execPath, [command, ...args], {
    stdio: ['ignore', 'pipe', 'ignore'],
    cwd: folder,
    encoding: 'utf8',
  })

/**
 * The page's tables beside those that the command line makes of the study that the page gives.
 * @param among where the buttons are that save the tables
 */
export async function expectSameTables(page: Page, folder: string, study?: string, among?: string): Promise<void> {
  const ofSetting = page.locator('.share').getByRole('radio', { name: 'This setting' })
  if ((await ofSetting.count()) > 0) await ofSetting.check()
  const file = study ?? (await saved(page, folder, 'Study file', { name: 'study.yaml' }))
  const savedFiles = [
    await saved(page, folder, 'Results (CSV)', { name: 'summary.csv', among }),
    await saved(page, folder, 'Runs (CSV)', { name: 'runs.csv', among }),
  ]
  commandIn(folder, 'sweep', file, '--out', 'out')
  for (const [i, name] of ['summary.csv', 'runs.csv'].entries())
    expect(readFileSync(savedFiles[i]!, 'utf8')).toBe(readFileSync(join(folder, 'out', name), 'utf8'))
}

/** The serious and critical accessibility violations that axe finds, each with its first element. */
export async function barriers(page: Page): Promise<string[]> {
  const found = await barriersNow(page)
  // A late run can dim a section while axe reads it. A real barrier is still there at a second look.
  return found.length === 0 ? found : barriersNow(page)
}

async function barriersNow(page: Page): Promise<string[]> {
  // What is dimmed until its new runs are done is not meant to be read.
  await page.waitForSelector('.old', { state: 'detached', timeout: 90_000 })
  // The page lets no script in from outside.
  if (await page.evaluate('window.axe === undefined')) await page.evaluate(readFileSync(axe, 'utf8'))
  // Axe would also describe every element that passes, and all that would be copied from the page.
  const run = "axe.run({ resultTypes: ['violations'] }).then(({ violations }) => ({ violations }))"
  const { violations } = (await page.evaluate(run)) as {
    violations: { id: string; impact: string; nodes: { html: string }[] }[]
  }
  const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')
  return serious.map(({ id, nodes }) => `${id}: ${nodes[0]!.html}`)
}
