import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { linkTo } from '../../../../experiments/study/study-link.ts'
import { it } from '../in-chromium.ts'

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true })
const file = (page: Page): Locator => page.getByRole('textbox', { name: 'The study file' })

const shop = `title: Shop
system:
  clients: { part: open-clients, rate: 20/s, calls: web }
  web: { part: station, servers: 4, work: exponential(40ms) }
run: { warmUp: 1s, horizon: 11s, replications: 2 }
`

it('goes on after a key of the wrong shape, or too many replications', async ({ page, address }) => {
  await page.goto(address + linkTo(shop, 'drawing'))
  for (const [text, message] of [
    [`${shop}charts:`, 'charts'],
    [`${shop}measure: 5`, 'measure'],
    [`${shop}charts:\n  -`, 'charts'],
    [`${shop}lesson: { objective: 5 }`, 'lesson'],
    [shop.replace('replications: 2', 'replications: 1000000'), 'at most 10,000 replications'],
  ] as const) {
    await file(page).fill(text)
    await page.locator('#file-problem').getByText(message).first().waitFor()
  }
  await file(page).fill(shop.replace('Shop', 'Store'))
  await page.getByRole('heading', { name: 'Store' }).waitFor()
})

it('takes back one step at Ctrl+Z, and undoes a key that replaces the whole text as a step of its own', async ({
  page,
  address,
}) => {
  await page.goto(address + linkTo(shop, 'drawing'))
  await file(page).press('Control+End')
  await page.keyboard.type('# note')
  await page.keyboard.press('Control+a')
  await page.keyboard.type('x')
  await button(page, 'Undo').click()
  expect(await file(page).inputValue()).toBe(`${shop}# note`)

  await page.locator('[id="parameter-clients.rate"]').press('Home')
  await page.keyboard.type('1')
  const before = await file(page).inputValue()
  await page.getByRole('group', { name: 'Add a part' }).getByRole('button', { name: 'Cache' }).click()
  const after = await file(page).inputValue()
  await page.keyboard.press('Control+z')
  expect([before.includes('120/s'), await file(page).inputValue()]).toEqual([true, before])
  await page.keyboard.press('Control+Shift+z')
  expect(await file(page).inputValue()).toBe(after)
})

it("keeps the error, the earlier value and the comment of a fault's field", async ({ page, address }) => {
  const slow = `${shop}faults:\n  - kind: slow\n    part: web\n    by: 10\n    for: 5s # from the report\n`
  await page.goto(address + linkTo(slow, 'drawing'))
  await page.getByRole('textbox', { name: 'Times slower' }).selectText()
  await page.keyboard.type('2,5')
  await page.getByLabel('Lasts').clear()
  await page.keyboard.type('6s')
  expect(await page.locator('#fault-0-by-problem').innerText()).toMatch(/^Expected/)
  expect(await file(page).inputValue()).toBe(slow.replace('5s #', '6s #'))
  await page.getByLabel('Lasts').clear()
  await file(page).focus()
  await expect.poll(() => file(page).inputValue()).not.toContain('for:')
  await file(page).fill(slow.replace('by: 10', 'by: 7'))
  await expect.poll(() => page.getByRole('textbox', { name: 'Times slower' }).inputValue()).toBe('7')
})

it('says so if the browser does not store the drawing', async ({ page, address }) => {
  await page.addInitScript("Storage.prototype.setItem = () => { throw new Error('full') }")
  await page.goto(address + linkTo(shop, 'drawing'))
  await file(page).fill(`${shop}# note`)
  expect(await page.getByRole('alert').innerText()).toContain('has not stored your drawing')
})

it('shows the latency of a sweep, and the part that is overloaded in it', async ({ page, address }) => {
  await page.goto(address + linkTo(shop, 'drawing'))
  const sweep = page.locator('.sweep')
  await sweep.getByLabel('Levels', { exact: true }).fill('30/s, 60/s, 120/s')
  await sweep.getByRole('button', { name: 'Sweep', exact: true }).click()
  expect(await sweep.locator('figure').innerText()).toMatch(/^Web: overloaded at 1 of 3 points\.\s+Mean latency/)
})
