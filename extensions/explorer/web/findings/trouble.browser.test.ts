import { expect } from 'vitest'
import { linkTo } from '../../../../experiments/study/study-link.ts'
import { it, settled } from '../in-chromium.ts'

const run = { warmUp: '5s', horizon: '25s', replications: 3 }
const fix = { organisation: 'iterative', arrivalRate: 160, cpu: '2ms', blocking: '8ms', backlog: 8 }

it('says first that a server is saturated, and puts each remark in its column', async ({ page, address }) => {
  await page.goto(address + linkTo({ title: 'Servers', model: 'servers/organisation', fix, run }))
  // A request takes 10 ms, so 60 of 160 in a second are refused.
  await expect
    .poll(() => page.locator('.glance').innerText())
    .toMatch(/^The server is saturated: it serves (100|99\.\d)\/s and refuses 3[6-9]/)
  await page.getByLabel('Server architecture').selectOption('pool')
  await page.getByRole('columnheader', { name: 'Difference' }).first().waitFor()
  const cells = (name: RegExp) => page.getByRole('row', { name }).first().locator('td').allInnerTexts()
  expect((await cells(/^Mean latency/)).map((text) => text.includes('that fail'))).toEqual([false, true, false])
  expect(await page.locator('.trouble').count()).toBe(0)
})

it('says that a system is overloaded although no request fails', async ({ page, address }) => {
  const system = {
    clients: { part: 'open-clients', rate: '50/s', calls: 'web' },
    web: { part: 'station', servers: 1, work: 'exponential(40ms)' },
  }
  await page.goto(address + linkTo({ title: 'Twice its capacity', system, run }))
  await settled(page)
  expect(await page.locator('.estimates .trouble').innerText()).toBe('The system is overloaded.')
})

it('states the window of a baseline that is measured over another one', async ({ page, address }) => {
  await page.goto(`${address}#servers/organisation`)
  await settled(page)
  const heading = page.locator('#estimates')
  const window = (await heading.textContent())!.replace('Results', '')
  await page.locator('#parameter-arrivalRate').fill('160/s')
  await expect.poll(() => page.locator('[data-done]').textContent()).toContain(`is measured${window}.`)
  expect(await heading.textContent()).not.toContain(window)
})

it('does not show a latency as lower when more requests fail', async ({ page, address }) => {
  const system = {
    clients: { part: 'open-clients', rate: '50/s', calls: 'retry' },
    retry: { part: 'retry', attempts: 1, timeout: '10s', calls: 'web' },
    web: { part: 'station', servers: 20, work: 'exponential(50ms)' },
  }
  await page.goto(`${address}${linkTo({ title: 'Impatient', system, run })}?retry.timeout=35ms`)
  const row = page.getByRole('row', { name: /^Mean latency/ })
  await row.getByText('not comparable').waitFor()
  // exp(-35 / 50) is 50 %.
  expect(await page.locator('.estimates .trouble').innerText()).toMatch(/^(4[89]|5[0-2])\s% of the requests fail/)
})
