import { expect } from 'vitest'
import { linkTo } from '../../../../experiments/study/study-link.ts'
import { barriers, it, settled } from '../in-chromium.ts'

/** M/M/1 with a service rate of 10/s: the mean latency is 1 / (10/s - rate). */
const queue = (rate: number, horizon: string): string => `title: Queue
system:
  clients: { part: open-clients, rate: ${rate}/s, calls: web }
  web: { part: station, work: exponential(100ms) }
run: { warmUp: 10s, horizon: ${horizon}, replications: 3 }
`

it('answers by formula while one types, before the runs and then beside them', async ({ page, address }) => {
  await page.goto(address + linkTo(queue(5, '60s'), 'drawing'))
  await settled(page)
  const answer = page.getByRole('region', { name: 'By formula' })
  const beside = page.getByRole('row', { name: 'Mean latency' }).locator('td').last()
  await expect.poll(() => beside.innerText()).toMatch(/^200\s+exact/)
  expect(await barriers(page)).toEqual([])
  // These runs take minutes.
  await page.getByRole('textbox', { name: 'The study file' }).fill(queue(8, '3000h'))
  await expect.poll(() => answer.innerText()).toMatch(/Mean latency\s+500\sms\s+exact/)
  expect(await beside.innerText()).toMatch(/^500\s+exact$/)
  expect(await page.locator('[data-done=true]').count()).toBe(0)
})
