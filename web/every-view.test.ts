import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { linkTo } from '../experiments/study/study-link.ts'
import { barriers, it, settled } from './in-chromium.ts'

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click()

async function watch(page: Page): Promise<void> {
  await press(page, 'Watch a run')
  await page.waitForSelector('.latest')
  for (let i = 0; i < 3; i++) await press(page, 'Step')
}

/** Where each view is, and what brings it about. */
const views: Readonly<Record<string, readonly [hash: string, act: (page: Page) => Promise<unknown>]>> = {
  'the home page': ['', (page) => page.waitForSelector('.home [data-ran=true]')],
  'an address without a study': ['#no/study', (page) => page.getByRole('alert').waitFor()],
  'a model with two settings': [
    '#queueing/mmc',
    async (page) => {
      await settled(page)
      await press(page, 'Keep as baseline')
      await page.locator('#parameter-servers').fill('many')
    },
  ],
  'a lesson': ['#systems/thundering-herd', settled],
  'a sweep': [
    linkTo({ title: 'Queue', model: 'queueing/mmc', run: { warmUp: '5s', horizon: '25s', replications: 3 } }),
    async (page) => {
      await press(page, 'Sweep')
      await page.waitForSelector('.chart svg', { timeout: 60_000 })
    },
  ],
  'requests in a system': ['#systems/slow-dependency', watch],
  'messages between nodes': ['#network/tcp-transfer', watch],
  'nodes on a ring': ['#p2p/chord', watch],
  'servers and threads': ['#threads/thread-pool', watch],
  'a drawing': ['#draw', settled],
}

it.for(Object.entries(views))(
  'fits on a phone and can be read, named and reached in %s',
  async ([, [hash, act]], { page, address }) => {
    await page.goto(address + hash)
    await act(page)
    expect(await barriers(page)).toEqual([])
    await page.emulateMedia({ colorScheme: 'dark' })
    await page.setViewportSize({ width: 375, height: 800 })
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(375)
    expect(await barriers(page)).toEqual([])
    // Whoever has no mouse sees where he is.
    await page.locator('.brand').focus()
    for (let i = 0; i < 25; i++) {
      await page.keyboard.press('Tab')
      const focused = `(() => {
        const one = document.activeElement
        const shown = one.closest('.file') ?? one
        return one === document.body || getComputedStyle(shown).outlineStyle !== 'none' || one.outerHTML
      })()`
      expect(await page.evaluate(focused)).toBe(true)
    }
  },
)
