import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { linkTo } from '../../../../experiments/study/study-link.ts'
import { it } from '../in-chromium.ts'

const run = { warmUp: '1s', horizon: '5s', replications: 2 }

async function showAllFields(page: Page): Promise<void> {
  await page.getByText(/^\d+ more settings$/).click()
  const groups = page.locator('.fields details details')
  await groups.first().waitFor()
  await groups.evaluateAll((all) => all.forEach((group) => group.setAttribute('open', '')))
}

it('says at the field why it refuses a value, and runs no part of that value', async ({ page, address }) => {
  await page.goto(address + linkTo({ title: 'Pool', model: 'threads/thread-pool', run }))
  const field = (name: string) => page.locator(`#parameter-${name}`)
  const problem = (name: string) => page.locator(`#parameter-${name}-problem`).innerText()
  await showAllFields(page)
  await field('threads').selectText()
  await page.keyboard.type('2.5')
  expect(await problem('threads')).toMatch(/expected an integer.* The results are for 8\.$/)
  await field('threads').fill('-4')
  await page.getByRole('button', { name: 'Reset' }).click()
  expect([await field('threads').inputValue(), await page.getByRole('alert').count()]).toEqual(['8', 0])

  await field('contextSwitch').fill('200')
  expect(await problem('contextSwitch')).toMatch(/^contextSwitch needs a unit: write 200ms/)
  await field('contextSwitch').fill('20us')

  // A value sets the switch that it needs, and is said to have no effect once that is turned back.
  const load = (name: string) => page.getByRole('radio', { name, exact: true })
  await field('arrivalRate').fill('1e9/s')
  expect(await problem('arrivalRate')).toMatch(/^The explorer takes at most 100 million arrivals/)
  expect(await load('open').isChecked()).toBe(true)
  await field('arrivalRate').fill('30/s')
  await load('closed').check()
  await page
    .getByRole('alert')
    .getByText(/arrivalRate.* no effect/)
    .waitFor()

  await page.getByRole('button', { name: 'Reset' }).click()
  await page.goBack()
  await expect.poll(() => page.url()).toContain('arrivalRate=30/s')
})

it('shows all of a long value, and refuses a swarm that is too large for a page', async ({ page, address }) => {
  const fix = { leechers: 4, pieces: 8, fileSize: '1MB' }
  await page.goto(address + linkTo({ title: 'Swarm', model: 'p2p/bittorrent', fix, run: { replications: 1 } }))
  await page.waitForSelector('[data-ran=true]')
  await page.getByRole('slider', { name: /time/i }).first().press('End')
  await page.getByRole('img', { name: / 8 initial seed, [1-9]\d* finished and left/ }).waitFor()
  await showAllFields(page)
  await page.locator('#parameter-leechers').fill('100000')
  expect(await page.locator('#parameter-leechers-problem').innerText()).toContain('at most 10,000 leechers')
  const rate = page.locator('#parameter-arrivalRate')
  await rate.fill('steps(1/s, 2/s, each 9s)')
  expect(await rate.evaluate((input) => input.scrollWidth <= input.clientWidth)).toBe(true)
})
