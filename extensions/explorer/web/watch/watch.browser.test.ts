import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { linkTo } from '../../../../experiments/study/study-link.ts'
import { barriers, commandIn, it, withMotion } from '../in-chromium.ts'

const queue = { title: 'A queue', model: 'queueing/mmc', run: { warmUp: '20s', horizon: '200s', replications: 2 } }

const events = (page: Page): Promise<number> => page.locator('.latest').getAttribute('data-events').then(Number)
const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click()

it('plays a model by itself, and dims it and starts over when the setting changes', async ({ page, address }) => {
  await withMotion(page)
  await page.goto(address + linkTo(queue))
  const slider = page.getByLabel('Time in the run')
  const time = (): Promise<number> => slider.inputValue().then(Number)
  await expect.poll(time).toBeGreaterThan(0)
  await press(page, 'Pause')
  await slider.fill('150')
  await page.getByRole('img', { name: /^Servers over time: [1-9]\d? of 10/ }).waitFor()

  // The dimming may be over before a test could look.
  await page.evaluate(`new MutationObserver(() => (window.dimmed ||= document.querySelectorAll('.model-stage .old').length === 2))
    .observe(document.body, { subtree: true, attributes: true })`)
  await page.getByRole('textbox', { name: 'Servers' }).fill('12')
  await page.getByRole('img', { name: /^Servers over time: \d+ of 12/ }).waitFor()
  await page.getByRole('button', { name: 'Pause' }).waitFor()
  expect(await time()).toBeLessThan(150)
  expect(await page.evaluate('window.dimmed')).toBe(true)
})

it.for([
  ['servers/organisation', /^Concurrent .pool. server/],
  ['rpc/retries', /lost, time-out, request/],
  ['rpc/retry-storm', /^Servers over time: 1 of 1 /],
  ['p2p/bittorrent', /piece: \d{4} held/],
] as const)('shows the mechanism of %s before any click', async ([study, name], { page, address }) => {
  await page.goto(`${address}#${study}`)
  await page.getByRole('img', { name }).waitFor()
  expect(await barriers(page)).toEqual([])
})

it('has no stage for a model in which nothing changes', async ({ page, address }) => {
  await page.goto(`${address}#machines/live-migration?approach=stop-and-copy`)
  await page.getByText('no statistic changes during a run').waitFor()
  expect(await page.locator('.model-stage').isVisible()).toBe(false)
})

it('follows the replication of a link event by event, to a condition and to its row', async ({ page, address }) => {
  await page.goto(`${address}${linkTo(queue)}?@replication=1`)
  await page.getByText('Follow the run event by event').click()
  await page.waitForSelector('.latest')
  const told: string[] = []
  for (let event = 1; event <= 3; event++) {
    await press(page, 'Next event')
    await expect.poll(() => events(page)).toBe(event)
    told.push(await page.locator('.latest').innerText())
  }
  for (let event = 2; event >= 1; event--) {
    await press(page, 'Previous event')
    await expect.poll(() => events(page)).toBe(event)
    expect(await page.locator('.latest').innerText()).toBe(told[event - 1])
  }

  await page.getByLabel('Monitor').selectOption('servers.queue')
  await page.getByLabel('Value', { exact: true }).fill('3 parsecs')
  expect(await page.getByLabel('Value', { exact: true }).getAttribute('aria-invalid')).toBe('true')
  await page.getByLabel('Value', { exact: true }).fill('1min / 20s')
  await page.locator('.by-event').getByLabel('Speed').selectOption('1000')
  await page.locator('.by-event').getByRole('button', { name: 'Play' }).click()
  await page.getByText('Stopped: the condition holds.').waitFor()
  await page.getByText('Now: 4', { exact: true }).waitFor()
  const last = (await page.getByLabel('What does it wait for?').locator('option').last().innerText()).trim()
  await page.getByLabel('What does it wait for?').selectOption(last)
  await page.getByText('at position 4 of 4 in the queue').waitFor()

  await press(page, 'To the end')
  await page.getByText('The run is over.').waitFor()
  const found = await page
    .locator('.by-event data')
    .evaluateAll((all) => all.map((one) => Number(one.getAttribute('value'))))
  const run = ['run', 'queueing/mmc', '--warm-up', '20s', '--horizon', '200s', '--replications', '2', '--csv']
  const [names, , values] = commandIn('.', ...run).split('\n')
  const column = names!.split(',').indexOf('meanWait')
  expect(found).toEqual(
    values!
      .split(',')
      .slice(column, column + found.length)
      .map(Number),
  )
})
