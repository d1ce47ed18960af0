import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { linkTo } from '../../../experiments/study/study-link.ts'
import { linkToView } from '../workers/view-link.ts'
import { beginning } from './draw/items.ts'
import { estimateOf, it, settled } from './in-chromium.ts'

/** The heading of the results, once they are complete. */
async function heading(page: Page): Promise<string> {
  await settled(page)
  return await page.locator('#estimates').innerText()
}

it('heads the results with the window of their runs', async ({ page, address }) => {
  await page.goto(`${address}#servers/organisation`)
  expect(await heading(page)).toBe('Results from 6.2 s to 89.2 s')
})

it.for([
  ['servers/organisation', 'Results from 0 s to 100 s'],
  // Its study states a window of 11 s to 55 s.
  ['rpc/retries', 'Results from 0 s to 110 s'],
])('shows a late step of the load in %s over time', async ([name, window], { page, address }) => {
  const set = { arrivalRate: 'steps(20/s, 120/s at 60s)' }
  await page.goto(address + linkToView(`#${name}`, { set }))
  expect(await heading(page)).toBe(window)
  expect(await page.locator('.plot').innerText()).toMatch(/latency[^]*Throughput/i)
})

it('runs a drawing until a late fault is over', async ({ page, address }) => {
  const text = `${beginning}faults: [{ kind: crash, part: webServers, at: 300s, for: 30s }]\n`
  await page.goto(address + linkTo(text, 'drawing'))
  expect(await heading(page)).toMatch(/^Results from 0 s to/)
  expect(Number.parseFloat(await estimateOf(page, 'Success rate'))).toBeLessThan(95)
  expect(await page.locator('.plot').innerText()).toMatch(/Success rate[^]*latency[^]*requests per second/i)
})
