import { readFileSync } from 'node:fs'
import { expect } from 'vitest'
import { linkTo } from '../../../../experiments/study/study-link.ts'
import { barriers, estimateOf, expectSameTables, it, saved, settled } from '../in-chromium.ts'

it('answers a what-if with one click, beside the story, in the numbers of the command line', async ({
  page,
  address,
  folder,
}) => {
  await page.goto(`${address}#systems/retry-storm`)
  await settled(page)
  expect(await estimateOf(page, 'Success rate')).toBe('100')
  expect(await page.getByRole('columnheader', { name: 'Difference' }).count()).toBe(0)
  await page.getByRole('button', { name: /^What if/ }).press('Enter')
  await page.getByRole('columnheader', { name: '2 attempts' }).waitFor()
  expect(await page.getByRole('row', { name: 'Success rate' }).locator('td .amount').allInnerTexts()).toEqual([
    '0',
    '100',
    '−100',
  ])
  await page.getByText('It never recovers.').waitFor()
  await expectSameTables(page, folder)
  expect(readFileSync(await saved(page, folder, 'Chart (SVG)'), 'utf8')).toMatch(/^<svg/)
  expect(await barriers(page)).toEqual([])
  // The answer is not true of another load.
  await page.getByRole('slider', { name: 'Requests per second' }).press('Home')
  await page.getByText('It never recovers.').waitFor({ state: 'detached' })
})

it('dims old numbers, refuses a bad value, and keeps setting and comparison in the link', async ({
  page,
  address,
  browser,
}) => {
  await page.goto(`${address}#queueing/mmc`)
  await settled(page)
  const servers = page.locator('#parameter-servers')
  await servers.fill('many')
  expect(await page.getByRole('alert').innerText()).toContain('expected an integer >= 1')
  const dimmed = page.waitForSelector('.estimates .old', { state: 'attached' })
  await servers.fill('11')
  await dimmed
  await page.getByRole('button', { name: 'Compare further changes' }).click()
  await servers.fill('12')
  await page.getByText(/lower than before \(11 servers\)/).waitFor()
  expect(await barriers(page)).toEqual([])
  await expect.poll(() => page.url()).toContain('#queueing/mmc?servers=12&@kept=')
  const other = await browser.newPage({ reducedMotion: 'reduce' })
  await other.goto(page.url())
  await other.getByRole('columnheader', { name: '11 servers' }).waitFor()
  expect(await other.locator('.estimates table').first().innerText()).toBe(
    await page.locator('.estimates table').first().innerText(),
  )
  await other.close()
})

it('shows a link that holds a whole study at its own setting, also outside the levels', async ({ page, address }) => {
  const run = { warmUp: '1s', horizon: '20s', replications: 2 }
  await page.goto(address + linkTo({ title: 'Kept', model: 'queueing/mmc', vary: { servers: [20, 30] }, run }))
  expect(await page.locator('#parameter-servers').inputValue()).toBe('10')
  await page.goto(`${address}#queueing/mmc?nothing=1`)
  expect(await page.getByRole('alert').innerText()).toContain('nothing')
  await page.getByRole('button', { name: /without the link's changes/ }).click()
  await page.locator('#parameter-servers').waitFor()
})

it('copies a link to the published site', async ({ page, serveWith }) => {
  const address = await serveWith('--site', 'https://example.org/sim')
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.goto(`${address}queueing.mmc.html#queueing/mmc?servers=11`)
  await page.getByRole('button', { name: 'Copy link' }).click()
  await page.getByText('Link copied.').waitFor()
  expect(await page.evaluate('navigator.clipboard.readText()')).toBe(
    'https://example.org/sim/queueing.mmc.html#queueing/mmc?servers=11',
  )
  expect(await page.locator('[property="og:image"]').getAttribute('content')).toBe(
    'https://example.org/sim/preview.png',
  )
  expect(await page.locator('[property="og:title"]').getAttribute('content')).toBe('What one more server is worth')
})

it('lets one choose a variant, and keeps it in the link', async ({ page, address }) => {
  await page.goto(
    `${address}${linkTo('title: Two\nmodel: queueing/mmc\nvariants: { usual: {}, "<b>large": { fix: { servers: 14 } } }')}`,
  )
  await settled(page)
  const servers = () => page.locator('#parameter-servers').inputValue()
  expect(await servers()).toBe('10')
  await page.getByRole('link', { name: '<b>large' }).click()
  await expect.poll(servers, { timeout: 20_000 }).toBe('14')
  await page.reload()
  await settled(page)
  expect([await servers(), await barriers(page)]).toEqual(['14', []])
})
