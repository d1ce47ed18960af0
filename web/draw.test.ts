import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { barriers, commandIn, expectSameTables, it, saved, settled } from './in-chromium.ts'

const textOf = (page: Page): Promise<string> => page.getByRole('textbox', { name: 'The study file' }).inputValue()

it('draws a system, with the same bytes as the command line', async ({ page, address, folder }) => {
  await page.goto(`${address}#draw`)
  // With the keyboard alone: in front of the station that the clients call.
  await page.getByRole('button', { name: 'station station' }).press('Enter')
  await page.getByRole('button', { name: 'balancer', exact: true }).press('Enter')
  await page.getByRole('button', { name: 'station station' }).press('Enter')
  await page.locator('#parameter-copies').fill('2')
  // With the mouse: an arrow from the knob of one part to another.
  await page.getByRole('button', { name: 'station', exact: true }).first().click()
  await page.locator('[data-part=station2] .knob').waitFor()
  await page.locator('[data-part=balancer] .knob').hover()
  await page.mouse.down()
  await page.locator('[data-part=station2]').hover()
  await page.mouse.up()
  await page.getByRole('button', { name: 'station 2 × station' }).press('Enter')
  await page.getByRole('checkbox', { name: 'station2' }).press('Space')
  expect(await textOf(page)).toBe(`title: My system
system:
  clients: { part: open-clients, rate: 50/s, calls: balancer }
  station: { part: station, work: exponential(10ms), copies: 2 }
  balancer: { part: balancer, calls: [ station, station2 ] }
  station2: { part: station }
run: { warmUp: 10s, horizon: 110s, replications: 10 }
`)
  await settled(page)
  const study = await saved(page, folder, 'Save the file', { name: 'study.yaml', among: '.text-pane' })
  await expectSameTables(page, folder, study, 'section:has(#estimates)')
  const table = (text: string): Record<string, string>[] => parse(text, { columns: true })
  const [swept, run] = [readFileSync(join(folder, 'runs.csv'), 'utf8'), commandIn(folder, 'run', study, '--csv')].map(
    table,
  )
  const measured = Object.keys(swept![0]!).filter((name) => /^(clients|station2?|balancer)\.\w+$/.test(name))
  expect(measured).toContain('station2.utilisation')
  for (const name of measured) expect(run!.map((row) => row[name])).toEqual(swept!.map((row) => row[name]))
})

it('draws a bundled system with what was set, and leaves the rest of its file as it is', async ({ page, address }) => {
  const file = readFileSync(join(import.meta.dirname, '../experiments/studies/systems/one-in-a-hundred.yaml'), 'utf8')
  await page.goto(`${address}#systems/one-in-a-hundred`)
  await page.locator('#parameter-search\\.width').fill('10')
  await page.getByRole('button', { name: 'Draw this system' }).click()
  await page.getByRole('button', { name: 'shards 100 × station' }).click()
  await page.locator('#part-name').fill('indexes')
  await page.locator('#part-name').press('Enter')
  expect(await textOf(page)).toBe(
    file
      .replace(
        'search: { part: fan-out, picks: random, calls: shards }',
        'search: { part: fan-out, picks: random, calls: indexes, width: 10 }',
      )
      .replace('  shards:', '  indexes:'),
  )
  // A link holds all of it.
  await page.reload()
  await page.getByRole('button', { name: 'indexes 100 × station' }).waitFor()
})

it('says what is wrong in the file where it stands, draws on when it is mended, and goes back', async ({
  page,
  address,
}) => {
  await page.goto(`${address}#draw`)
  const file = page.getByRole('textbox', { name: 'The study file' })
  const text = await file.inputValue()
  await file.fill(text.replace('calls: station', 'calls: web'))
  await expect
    .poll(() => page.getByRole('alert').innerText())
    .toMatch(/^study.yaml:3:\d+: there is no part "web" in the system.[^]*\^\nGo to the error$/)
  await page.getByRole('button', { name: 'Go to the error' }).click()
  await page.keyboard.press('Shift+ArrowRight')
  expect(await page.evaluate('getSelection().toString()')).toBe('we')
  await file.fill(text.replaceAll('station:', 'web:').replace('calls: station', 'calls: web'))
  await page.getByRole('button', { name: 'web station' }).waitFor()
  await settled(page)
  expect(await page.getByRole('alert').count()).toBe(0)
  expect(await barriers(page)).toEqual([])
  await page.getByRole('button', { name: 'web station' }).press('Delete')
  await expect.poll(() => page.evaluate('document.activeElement.innerText')).toMatch(/^clients/)
  for (let i = 0; i < 2; i++) await page.getByRole('button', { name: 'Undo' }).click()
  expect(await file.inputValue()).toBe(text)
})
