import type { Page } from 'playwright-core'
import { describe, expect } from 'vitest'
import { linkTo } from '../experiments/study/study-link.ts'
import { barriers, commandIn, it } from './in-chromium.ts'

/** Opens one run of a setting. */
async function watch(page: Page, address: string, content: object): Promise<void> {
  await page.goto(address + linkTo(content))
  await page.getByRole('button', { name: 'Watch a run' }).click()
  await page.waitForSelector('.latest')
}

const queue = { title: 'A queue', model: 'queueing/mmc', run: { warmUp: '20s', horizon: '200s', replications: 2 } }

const events = (page: Page): Promise<number> => page.locator('.latest').getAttribute('data-events').then(Number)
const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click()

describe('a run that is watched', () => {
  it('ends with the numbers of the command line', async ({ page, address }) => {
    await watch(page, address, queue)
    await press(page, 'To the end')
    await page.getByText('The run is over.').waitFor()
    const found = await page.locator('data').evaluateAll((all) => all.map((one) => Number(one.getAttribute('value'))))
    const run = ['run', 'queueing/mmc', '--warm-up', '20s', '--horizon', '200s', '--replications', '1', '--csv']
    const [names, values] = commandIn('.', ...run).split('\n')
    const column = names!.split(',').indexOf('meanWait')
    expect(found).toEqual(
      values!
        .split(',')
        .slice(column, column + found.length)
        .map(Number),
    )
  })

  it('goes on event by event, and back to what was', async ({ page, address }) => {
    await watch(page, address, queue)
    const told: string[] = []
    for (let event = 1; event <= 6; event++) {
      await press(page, 'Step')
      await expect.poll(() => events(page)).toBe(event)
      told.push(await page.locator('.latest').innerText())
    }
    for (let event = 5; event >= 1; event--) {
      await press(page, 'Step back')
      await expect.poll(() => events(page)).toBe(event)
      expect(await page.locator('.latest').innerText()).toBe(told[event - 1])
    }
  })

  it('stops when a condition holds, and tells what a process then waits for', async ({ page, address }) => {
    await watch(page, address, queue)
    await page.getByLabel('Monitor').selectOption('servers.queue')
    await page.getByLabel('Value').fill('3 parsecs')
    expect(await page.getByLabel('Value').getAttribute('aria-invalid')).toBe('true')
    await page.getByLabel('Value').fill('1min / 20s')
    for (let i = 0; i < 9; i++) await press(page, 'Faster')
    await press(page, 'Play')
    await page.getByText('Stopped: the condition holds.').waitFor()
    expect(await page.getByRole('img', { name: 'servers.queue over time, now 4' }).count()).toBe(1)
    const last = (await page.getByLabel('What does it wait for?').locator('option').last().innerText()).trim()
    await page.getByLabel('What does it wait for?').selectOption(last)
    await page.getByText('at position 4 of 4 in the queue').waitFor()
  })

  it('shows the requests of a system, with no serious fault of accessibility', async ({ page, address }) => {
    await page.goto(`${address}#systems/retry-storm`)
    await press(page, 'Watch a run')
    await press(page, 'Play')
    await page.getByRole('img', { name: /database: \d+ in service/ }).waitFor()
    await press(page, 'Pause')
    expect(await barriers(page)).toEqual([])
  })
})
