import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { linkTo } from '../../../../experiments/study/study-link.ts'
import { it, saved } from '../in-chromium.ts'

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true })
const file = (page: Page): Locator => page.getByRole('textbox', { name: 'The study file' })

const shop = `# Measured in May
title: Shop
system:
  clients: { part: open-clients, rate: 20/s, calls: web } # at noon
  web: { part: station, servers: 4, work: exponential(40ms) }
run: { warmUp: 1s, horizon: 11s, replications: 2 }
`

it('undoes one stretch of typing or one remedy, redoes it, and saves the comments', async ({
  page,
  address,
  folder,
}) => {
  await page.goto(address + linkTo(shop, 'drawing'))
  const commented = `${shop}# to do\n`
  for (const text of [commented, `${commented}oops`]) {
    await file(page).fill(text)
    if (text === commented) await page.getByRole('heading', { name: 'Shop' }).click()
  }
  await page.keyboard.type(' {')
  await button(page, 'Undo').click()
  expect(await file(page).inputValue()).toBe(commented)
  await button(page, 'Redo').click()
  expect(await file(page).inputValue()).toBe(`${commented}oops {`)
  await page.keyboard.press('Control+z')
  expect(readFileSync(await saved(page, folder, 'Study file'), 'utf8')).toBe(commented)

  const load = page.locator('[id="parameter-clients.rate"]')
  await load.fill('120/s')
  await page
    .locator('.why')
    .getByRole('button', { name: /requests per second/ })
    .click()
  await expect.poll(() => load.inputValue()).not.toBe('120/s')
  await button(page, 'Undo').click()
  expect(await load.inputValue()).toBe('120/s')
})

it('keeps each drawing when another is edited or begun', async ({ page, address }) => {
  await page.goto(`${address}#draw`)
  await file(page).fill(shop)
  // The address follows the edit a moment later.
  await expect.poll(() => page.url()).not.toMatch(/#draw$/)
  await page.goto(address + linkTo(shop.replace('Shop', 'Theirs')))
  await button(page, 'Edit this system').click()
  await page.getByRole('group', { name: 'Add a part' }).getByRole('button', { name: 'Cache' }).click()
  const theirs = await file(page).inputValue()
  await page.getByRole('link', { name: 'Draw your own system' }).click()
  await expect.poll(() => file(page).inputValue()).toBe(shop)
  await page.goBack()
  await expect.poll(() => file(page).inputValue()).toBe(theirs)
  expect(await button(page, 'Undo').isEnabled()).toBe(true)
  await button(page, 'Start again').click()
  await page.getByText('Your other drawings').click()
  await page.getByRole('link', { name: 'Shop' }).waitFor()
  await page.getByRole('link', { name: 'Theirs' }).click()
  await expect.poll(() => file(page).inputValue()).toBe(theirs)
})

it('keeps an edit that the address has not followed before a reload, or before Back', async ({ page, address }) => {
  await page.goto(`${address}#no/study`)
  await page.goto(address + linkTo(shop, 'drawing'))
  /** As in the moment before the address follows, however slow the test is. */
  const editWithoutAddress = async (text: string): Promise<void> => {
    await file(page).waitFor()
    await page.evaluate('history.replaceState = () => {}')
    await file(page).fill(text)
  }
  await editWithoutAddress(`${shop}# one`)
  await page.reload()
  expect(await file(page).inputValue()).toBe(`${shop}# one`)

  await editWithoutAddress(`${shop}# two`)
  await page.goBack()
  await page.getByRole('heading', { name: 'There is no such page' }).waitFor()
  await page.evaluate('delete history.replaceState')
  await page.goForward()
  expect(await file(page).inputValue()).toBe(`${shop}# two`)
})

it('keeps an edit that the address has followed only after a reload began', async ({ page, address }) => {
  await page.goto(address + linkTo(shop, 'drawing'))
  const before = page.url()
  await file(page).fill(`${shop}# one`)
  await expect.poll(() => page.url()).not.toBe(before)
  // Firefox then loads the earlier address.
  await page.addInitScript(`history.replaceState(history.state, '', ${JSON.stringify(before)})`)
  await page.reload()
  expect(await file(page).inputValue()).toBe(`${shop}# one`)
  expect(await page.evaluate('sessionStorage.length')).toBe(0)
})

it('keeps an edit that the address follows during a slow reload', async ({ page, address }) => {
  await page.goto(address + linkTo(shop, 'drawing'))
  const before = page.url()
  await file(page).fill(`${shop}# one`)
  await expect.poll(() => page.url()).not.toBe(before)
  // The address follows twice a second at most.
  await page.route(address, async (route) => await sleep(800).then(() => route.continue()))
  await file(page).fill(`${shop}# two`)
  await page.reload()
  expect(await file(page).inputValue()).toBe(`${shop}# two`)
})

it('opens a study with an error in the editor, and marks the line of the error', async ({ page, address, folder }) => {
  await page.goto(`${address}#no/study`)
  for (const [text, line] of [
    [shop.replace('servers: 4', 'servers: [4'), '5'],
    [shop.replace('40ms) }', '40ms)'), '5'],
    [shop.replace('title: Shop', 'title: "Shop'), '2'],
    ['title: Tills\nmodel: queueing/mmc\nfix: { servers: -1 }\n', '3'],
    [
      `${shop.replace('calls: web', 'calls: pick').replace('  web: {', '  pick: { part: balancer, calls: web }\n  web: { copies: 2,')}faults:\n  - { kind: crash, part: web.1 }\n  - { kind: crash, part: web.3 }\n`,
      '10',
    ],
  ] as const) {
    writeFileSync(join(folder, 'mine.yaml'), text)
    await page.locator('input[type=file]').setInputFiles(join(folder, 'mine.yaml'))
    await expect.poll(() => file(page).inputValue()).toBe(text)
    expect(await page.locator('.numbered .wrong').innerText()).toBe(line)
  }
})

it('keeps a drawing whose text is emptied, or pasted over', async ({ page, address }) => {
  await page.goto(`${address}#draw`)
  const other =
    'title: Other\nsystem:\n  users: { part: open-clients, rate: 1/s, calls: api }\n  api: { part: station }\n'
  for (const text of [shop, other, '']) await file(page).fill(text)
  await page.reload()
  await page.getByText('Your other drawings').click()
  await page.getByRole('link', { name: 'Other', exact: true }).waitFor()
  await page.getByRole('link', { name: 'Shop' }).click()
  await expect.poll(() => file(page).inputValue()).toBe(shop)
})

it('opens at a design point where only vary has a value, and keeps the file valid', async ({ page, address }) => {
  const vary = 'vary: { clients.rate: [20/s, 30/s], web.servers: [4, 8] }\nmeasure: [clients.success, db.utilisation]\n'
  const parts = shop
    .replace('rate: 20/s, ', '')
    .replace(/servers: 4, (.*) }/, '$1, calls: db }\n  db: { part: station, work: 1ms }')
  const point = /design point with [23]0 requests per second and 8 /
  await page.goto(address + linkTo(parts + vary))
  await page.getByText(point).waitFor()
  await page.goto(address + linkTo(parts + vary, 'drawing'))
  await file(page).waitFor()
  await page.getByText(point).waitFor()
  expect(await page.locator('#parameter-servers').inputValue()).toBe('8')
  await page.getByText('Name and calls').click()
  await page.getByLabel('Name', { exact: true }).fill('true')
  await page.keyboard.press('Enter')
  await page.getByText(/reserves this word/).waitFor()
  expect(await page.getByLabel('Name', { exact: true }).inputValue()).toBe('true')
  await page.locator('[data-part=db] [aria-pressed]').click()
  await page
    .locator('.part-panel')
    .getByRole('button', { name: /^Remove/ })
    .click()
  await expect.poll(() => file(page).inputValue()).toMatch(/measure: \[ ?clients.success ?]/)
})
