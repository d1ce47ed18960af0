import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { linkTo } from '../../../experiments/study/study-link.ts'
import { barriers, it, settled } from './in-chromium.ts'

/** Short runs: what is tested here is the page around them. */
const run = { warmUp: '1s', horizon: '4s', replications: 3 }
const system = {
  clients: { part: 'open-clients', rate: '20/s', calls: 'web' },
  web: { part: 'station', servers: 2, work: '50ms' },
}
const faults = [{ kind: 'slow', part: 'web', by: 5, at: '2s', for: '1s' }]

async function ran(page: Page): Promise<void> {
  await page.waitForSelector('[data-ran=true]')
  await settled(page)
}

async function byEvent(page: Page): Promise<void> {
  await page.getByText('Follow the run event by event').click()
  await page.waitForSelector('.latest')
  await page.getByRole('button', { name: 'Next event' }).click()
  await ran(page)
}

/** Where each view is, and what brings it about. */
const views: Readonly<Record<string, readonly [hash: string, act: (page: Page) => Promise<unknown>]>> = {
  'the home page': ['', (page) => page.waitForSelector('[data-ran=true]')],
  'an address without a study': ['#no/study', (page) => page.getByRole('alert').waitFor()],
  'a system with a fault, event by event': [linkTo({ title: 'Shop', system, faults, run }), byEvent],
  'messages and servers, and a value that is refused': [
    linkTo({ title: 'Retries', model: 'rpc/retries', run }),
    async (page) => {
      await ran(page)
      await page.locator('.setting').getByRole('textbox').first().fill('many')
    },
  ],
  'nodes on a ring': [linkTo({ title: 'Chord', model: 'p2p/chord', fix: { nodes: 16, lookups: 20 } }), ran],
  'a drawing': [linkTo({ title: 'Shop', system, run }, 'drawing'), settled],
}

/** Notes what gets the focus without a ring: on itself, on what it styles, or on the thumb of a slider. */
const noteRingless = `window.ringless = []
addEventListener('focusin', ({ target }) => {
  const shown = [target, target.nextElementSibling, target.parentElement, target.closest('.file')]
  const hasRing = shown.some((one) => one && getComputedStyle(one).outlineStyle !== 'none')
  if (!hasRing && !target.matches('.range')) ringless.push(target.outerHTML)
})`

it.for(Object.entries(views))(
  'fits on a phone and can be read, named and reached in %s',
  async ([, [hash, act]], { page, address }) => {
    await page.goto(address + hash)
    await act(page)
    expect(await barriers(page)).toEqual([])
    await page.emulateMedia({ colorScheme: 'dark' })
    await page.setViewportSize({ width: 375, height: 800 })
    await expect.poll(() => page.evaluate('document.documentElement.scrollWidth')).toBe(375)
    expect(await barriers(page)).toEqual([])
    await page.locator('main').focus()
    await page.evaluate(noteRingless)
    for (let i = 0; i < 20; i++) await page.keyboard.press('Tab')
    expect(await page.evaluate('ringless')).toEqual([])
  },
)
