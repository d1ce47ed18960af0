import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { parse } from 'yaml'
import { linkTo } from '../../../../experiments/study/study-link.ts'
import { barriers, estimateOf, expectSameTables, it, saved, settled } from '../in-chromium.ts'
import { beginning } from './items.ts'

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true })
const add = (page: Page, name: string): Locator =>
  page.getByRole('group', { name: 'Add a part' }).getByRole('button', { name, exact: true })
const part = (page: Page, name: string): Locator => page.locator(`[data-part=${name}]`)
const file = (page: Page): Locator => page.getByRole('textbox', { name: 'The study file' })

/** The first drawing with shorter runs. */
const brief = beginning.replace(/run: .*/, 'run: { warmUp: 1s, horizon: 11s, replications: 2 }')

/** Presses Tab until a control has the focus, and then Enter. */
async function byKeyboard(page: Page, control: Locator): Promise<void> {
  await control.waitFor()
  for (let tabs = 0; !(await control.evaluate((element) => element === document.activeElement)); tabs++) {
    expect(tabs, 'presses of Tab').toBeLessThan(20)
    await page.keyboard.press('Tab')
  }
  await page.keyboard.press('Enter')
}

it('finds where clients, a balancer, three servers and a database break, in five presses from the home page', async ({
  page,
  address,
}) => {
  await page.goto(address)
  const steps = [
    page.getByRole('link', { name: 'Draw your own system' }).first(),
    add(page, 'Servers'),
    add(page, 'Servers'),
    add(page, 'Database'),
    button(page, 'Where does it break?'),
  ]
  for (const step of steps) await byKeyboard(page, step)
  expect(await file(page).inputValue()).toBe(`title: My system
system:
  clients: { part: open-clients, rate: 50/s, calls: loadBalancer }
  loadBalancer: { part: balancer, policy: least-loaded, attempts: 2, calls: webServers }
  webServers: { part: station, servers: 4, work: exponential(40ms), copies: 3, calls: database }
  database: { part: station, servers: 8, work: exponential(20ms) }
run: { atLeast: { warmUp: 10s, horizon: 120s }, replications: 5 }
`)
  const answer = page.getByRole('region', { name: 'Where it breaks' }).locator('[role=status] strong')
  // Twelve threads, each held for 40 ms and the database's 20 ms, serve at most 200 requests per second.
  const load = Number.parseFloat(await answer.innerText({ timeout: 90_000 }))
  expect(load).toBeGreaterThan(150)
  expect(load).toBeLessThan(205)
})

it('draws wires and faults, with the same bytes as the command line', async ({ page, address, folder }) => {
  await page.goto(address + linkTo(brief, 'drawing'))
  await add(page, 'Database').click()
  const wire = async (from: string, to: string): Promise<void> => {
    await part(page, from).locator('.knob').hover()
    await page.mouse.down()
    await part(page, to).hover()
    await page.mouse.up()
  }
  await wire('webServers', 'database')
  await part(page, 'database').getByText('Nobody calls it').waitFor()
  await wire('clients', 'database')
  await button(page, 'Crash').click()
  await page.getByRole('textbox', { name: 'Lasts' }).fill('long')
  expect(await page.getByRole('alert').innerText()).toMatch(/^Expected a /)
  await page.getByRole('textbox', { name: 'Lasts' }).fill('5s')
  const { system, faults } = parse(await file(page).inputValue())
  expect(system.clients.calls).toEqual(['webServers', 'database'])
  expect(faults).toEqual([{ kind: 'crash', part: 'webServers', at: '3s', for: '5s' }])
  await page.locator('.plot').getByText('Success rate').first().waitFor()
  await settled(page)
  await expectSameTables(
    page,
    folder,
    await saved(page, folder, 'Save the file', { name: 'study.yaml', among: '.text-pane' }),
  )
})

it('edits a bundled system from the setting in its address, and leaves the rest of its file as it is', async ({
  page,
  address,
}) => {
  const text = readFileSync(
    join(import.meta.dirname, '../../../../experiments/studies/systems/retry-storm.yaml'),
    'utf8',
  )
  await page.goto(`${address}#systems/retry-storm?retry.attempts=3`)
  await button(page, 'Edit this system').click()
  expect(await file(page).inputValue()).toBe(text.replace(/(part: retry.*)attempts: 2/, '$1attempts: 3'))
})

it('keeps the picture through an error in the file, undoes, and comes back to the last drawing', async ({
  page,
  address,
}) => {
  await page.goto(address + linkTo(brief, 'drawing'))
  await file(page).fill(brief.replace('servers: 4', 'servers: four'))
  await button(page, 'Show it in the file').click()
  await page.keyboard.press('Shift+ArrowRight')
  expect(await page.evaluate('getSelection().toString()')).toBe('fo')
  await file(page).fill(`${brief}]`)
  await page.locator('.old [data-part=webServers]').waitFor()
  await button(page, 'Undo').click({ clickCount: 2 })
  expect(await file(page).inputValue()).toBe(brief)
  await add(page, 'Cache').click()
  await part(page, 'cache').getByRole('button').press('Delete')
  await part(page, 'webServers').locator(':focus').waitFor()
  await page.getByText('Name and calls').click()
  await page.getByRole('textbox', { name: 'Name' }).fill('Order service')
  await page.keyboard.press('Enter')
  await settled(page)
  expect(await barriers(page)).toEqual([])
  await page.goto('about:blank')
  await page.goto(`${address}#draw`)
  expect(await file(page).inputValue()).toBe(brief.replaceAll('webServers', 'orderService'))
  await button(page, 'Start again').click()
  expect(await file(page).inputValue()).toBe(beginning)
})

it('offers a second copy of a part that crashes, and draws it on a click', async ({ page, address }) => {
  await page.goto(address + linkTo(brief, 'drawing'))
  await button(page, 'Crash').click()
  const why = page.getByRole('region', { name: 'Why', exact: true })
  await why.getByRole('button', { name: /second copy/ }).click()
  await why.getByText('Every run meets the objective').waitFor()
  expect(await file(page).inputValue()).toMatch(/copies: 2[^]*part: webServers\.1/)
  await settled(page)
  const p99 = parseFloat(await estimateOf(page, '99th percentile of latency'))
  expect(parseFloat(await why.locator('.met strong').last().innerText())).toBe(Math.round(p99))
})
