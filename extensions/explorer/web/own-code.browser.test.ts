import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { linkTo, textInLink } from '../../../experiments/study/study-link.ts'
import { estimateOf, expectSameTables, it, settled } from './in-chromium.ts'

const code = `export async function checkout() {
  if (process.env.CALLS === '4') await fetch('http://stock/')
  for (let i = 0; i < Number(process.env.CALLS); i++) await fetch('http://payment/charge')
}
`
const study = `title: Checkout
system:
  clients: { part: open-clients, rate: 5/s, calls: checkout }
  checkout: { code: ./checkout.ts, work: 0s, env: { CALLS: 1, DB_PASSWORD: PRIVATE }, calls: payment }
  payment: { part: station, servers: unlimited, work: 100ms }
run: { warmUp: 1s, horizon: 11s, replications: 2 }
`

it('has the server run and watch a system with code', async ({ page, folder, serveWith, faults }) => {
  writeFileSync(join(folder, 'checkout.ts'), code)
  writeFileSync(join(folder, 'checkout.yaml'), study)
  const address = await serveWith('checkout.yaml')
  await page.goto(address)
  await settled(page)
  expect(await page.locator('[data-part=checkout]').textContent()).toContain('code')
  expect(await estimateOf(page, 'Mean latency, ms')).toBe('100')

  await page.getByText(/^\d+ more settings$/).click()
  expect(await page.getByRole('textbox', { name: 'CALLS' }).inputValue()).toBe('1')
  await page.getByRole('textbox', { name: 'CALLS' }).fill('3')
  await expect.poll(() => estimateOf(page, 'Mean latency, ms')).toBe('300')
  await settled(page)
  await expectSameTables(page, folder)

  await page.getByText('Follow the run event by event').click()
  await page.getByRole('button', { name: 'To the end' }).click()
  await page.getByText('The run is over.').waitFor()
  expect(Number(await page.locator('.by-event data').first().getAttribute('value'))).toBeCloseTo(0.3, 9)

  await page.getByRole('textbox', { name: 'CALLS' }).fill('4')
  await page.getByRole('region', { name: 'Results' }).getByText('(checkout.ts:2) connects to stock').waitFor()

  await page.goto(address.split('#')[0] + linkTo(study.replace('./checkout.ts', './other.ts'), 'drawing'))
  await page.locator('[data-part=checkout]').waitFor()
  await page.getByText('This server runs code only in the system of checkout.yaml').first().waitFor()
  // Chromium logs each refusal as an error.
  await page.close()
  expect(faults.splice(0).filter((fault) => !fault.includes('409 (Conflict)'))).toEqual([])
})

it('runs the code with a variable that --set gives, and leaves its value out of the address', async ({
  page,
  folder,
  serveWith,
}) => {
  writeFileSync(join(folder, 'checkout.ts'), code)
  writeFileSync(join(folder, 'checkout.yaml'), study)
  const address = await serveWith('checkout.yaml', '--set', 'checkout.env.CALLS=2')
  expect(textInLink(address.slice(address.indexOf('#')))).toContain('"checkout.env.CALLS":"$CALLS@')
  await page.goto(address)
  await settled(page)
  expect(await estimateOf(page, 'Mean latency, ms')).toBe('200')
})
