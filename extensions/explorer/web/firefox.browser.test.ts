// What depends most on the browser, in Firefox: links, downloads, files and the history.
// Puppeteer drives it, since Playwright needs a Firefox of its own.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { launch } from 'puppeteer-core'
import { expect } from 'vitest'
import { firefox } from '../../../.ci/other-engines.ts'
import { linkTo } from '../../../experiments/study/study-link.ts'
import { commandIn, withExplorer } from './in-chromium.ts'

const it = withExplorer
  .extend('tab', async ({ folder, faults }, { onCleanup }) => {
    const browser = await launch({
      browser: 'firefox',
      executablePath: firefox!,
      extraPrefsFirefox: {
        'ui.prefersReducedMotion': 1,
        'browser.download.folderList': 2,
        'browser.download.dir': folder,
      },
    })
    onCleanup(() => browser.close())
    const tab = await browser.newPage()
    tab.on('pageerror', (error) => faults.push(String(error)))
    return tab
  })
  .skipIf(firefox === undefined)

const editorText = "document.querySelector('textarea')?.value"

const shop = `# Measured in Zürich
title: Shop
system:
  clients: { part: open-clients, rate: 20/s, calls: web }
  web: { part: station, servers: 4, work: exponential(40ms) }
run: { warmUp: 1s, horizon: 11s, replications: 2 }
`

it('opens a link, and saves its study and the table that the command line gives', async ({ tab, address, folder }) => {
  const read = (path: string): string => readFileSync(join(folder, path), 'utf8')
  await tab.goto(address + linkTo(shop))
  await tab.waitForSelector('[data-done=true]', { timeout: 90_000 })
  await tab.locator('.share button::-p-text(Study file)').click()
  await expect.poll(() => read('study.yaml')).toContain('# Measured in Zürich')
  commandIn(folder, 'sweep', 'study.yaml', '--out', 'out')
  await tab.locator('.share button::-p-text(Runs)').click()
  await expect.poll(() => read('setting-runs.csv')).toBe(read('out/runs.csv'))
})

it('opens a file with an error in the editor', async ({ tab, address, folder }) => {
  const broken = shop.replace('servers: 4', 'servers: [4')
  writeFileSync(join(folder, 'mine.yaml'), broken)
  await tab.goto(`${address}#no/study`)
  const input = await tab.waitForSelector('input[type=file]')
  await input!.uploadFile(join(folder, 'mine.yaml'))
  await expect.poll(() => tab.evaluate(editorText)).toBe(broken)
})

it('keeps an edit through a reload, Back and Forward', async ({ tab, address }) => {
  await tab.goto(`${address}#no/study`)
  await tab.goto(address + linkTo(shop, 'drawing'))
  await tab.locator('textarea').fill(`${shop}# to do`)
  await tab.reload()
  await expect.poll(() => tab.evaluate(editorText)).toBe(`${shop}# to do`)
  await tab.evaluate('history.back()')
  await tab.waitForSelector('h1::-p-text(There is no such page)')
  await tab.evaluate('history.forward()')
  await expect.poll(() => tab.evaluate(editorText)).toBe(`${shop}# to do`)
})

it('comes back to the reading position in the manual', async ({ tab, address }) => {
  await tab.goto(`${address}#docs/guide/7-write-a-model`)
  await expect.poll(() => tab.title()).toContain('7.')
  const link = (await tab.$$('article a[href^="#docs/"]')).at(-1)!
  await link.scrollIntoView()
  const position = await tab.evaluate('scrollY')
  expect(position).toBeGreaterThan(500)
  await link.click()
  await expect.poll(() => tab.title()).not.toContain('7.')
  await tab.evaluate('history.back()')
  await expect.poll(() => tab.title()).toContain('7.')
  await expect.poll(() => tab.evaluate('scrollY')).toBe(position)
})
