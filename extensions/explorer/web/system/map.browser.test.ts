import { readFileSync } from 'node:fs'
import { expect } from 'vitest'
import { linkTo } from '../../../../experiments/study/study-link.ts'
import { barriers, it } from '../in-chromium.ts'

const run = { warmUp: '0s', horizon: '20s', replications: 2 }
const clients = (calls: string) => ({ part: 'open-clients', rate: '5/s', calls })
const tree = Array.from({ length: 30 }, (_, i) => {
  const calls = [1, 2, 3].flatMap((n) => (3 * i + n < 30 ? `s${3 * i + n}` : []))
  return [`s${i}`, { part: 'service', cores: 1, work: i === 17 ? '50ms' : '2ms', ...(i < 10 && { calls }) }]
})
const front = { a: clients('retry'), b: clients('s0'), retry: { part: 'retry', timeout: '9s', calls: 's0' } }
const thirty = linkTo({ title: 'Thirty', system: { ...front, ...Object.fromEntries(tree) }, run })
const example = readFileSync(new URL('../../../../examples/boutique.yaml', import.meta.url), 'utf8')
// The map shows the first run alone.
const boutique = linkTo(example.replace('replications: 10', 'replications: 2'))

/** The boxes that are off the screen, or that an arrow passes through. */
function misplaced(tiles: Element[]): unknown[] {
  const points = [...document.querySelectorAll<SVGPathElement>('.map svg > path')].flatMap((path) => {
    const svg = path.ownerSVGElement!
    const length = path.getTotalLength() / 4
    const view = svg.viewBox.baseVal
    const { left, top, width } = svg.getBoundingClientRect()
    const along = Array.from({ length }, (_, i) => path.getPointAtLength(4 * i + 2))
    return along.map(({ x, y }) => ({
      x: left + (x * width) / view.width,
      y: top + ((y - view.y) * width) / view.width,
    }))
  })
  return tiles.flatMap((tile) => {
    const { left, right, top, bottom } = tile.getBoundingClientRect()
    const isCrossed = points.some(({ x, y }) => x > left && x < right && y > top && y < bottom)
    return isCrossed || points.length === 0 || bottom > innerHeight || bottom - top < 20 ? tile.textContent : []
  })
}

it.for([
  { link: boutique, boxes: 11, busiest: 'currency' },
  { link: thirty, boxes: 32, busiest: 's17' },
])('fits $boxes boxes on a screen with no line through one', async ({ link, boxes, busiest }, { page, address }) => {
  await page.setViewportSize({ width: 1280, height: 800 })
  await page.goto(address + link)
  await page.getByText(new RegExp(`Critical path: .*${busiest}`, 'i')).waitFor()
  expect(await page.locator('.busiest').getAttribute('data-part')).toBe(busiest)
  expect(await page.locator('.tile').count()).toBe(boxes)
  expect(await page.locator('.tile').evaluateAll(misplaced)).toEqual([])
})

it.for([
  [{ part: 'service', work: '1ms', pools: { db: 1 } }, /Gate, 100.% of its connections to DB/],
  [{ part: 'bulkhead', size: 1, wait: 0 }, /Gate, which rejects [56]\d.%/],
  [{ part: 'rate-limiter', rate: '20/s', burst: 1 }, /Gate, which rejects [67]\d.%/],
  [{ part: 'rate-limiter', policy: 'fixed-window', period: '10s', burst: 560 }, /Gate, [89]\d.% of its limit/],
  [{ part: 'rate-limiter', rate: '53/s', burst: 99 }, /Gate, 9\d.% of its limit/],
] as const)('ranks %j above a busy CPU', async ([gate, words], { page, address }) => {
  const web = { part: 'service', cores: 1, work: '15ms', calls: 'gate' }
  const db = { part: 'service', work: '30ms' }
  const system = { a: { ...clients('web'), rate: '50/s' }, web, gate: { ...gate, calls: 'db' }, db }
  await page.goto(address + linkTo({ title: 'Limit', system, run: { ...run, warmUp: '2s' } }))
  await page.getByText('Critical path').waitFor()
  expect(await page.locator('.map strong').innerText()).toMatch(words)
})

it('lists the busiest first on a phone, opens a box with its retry, and scales all clients', async ({
  page,
  address,
}) => {
  await page.setViewportSize({ width: 375, height: 800 })
  await page.goto(address + thirty)
  await page.locator('.list > [data-part=s17]:first-child').waitFor()
  await page.locator('[data-part=s0] .tile').press('Enter')
  await page.locator('.opened [data-part=retry]').waitFor()
  expect(await barriers(page)).toEqual([])
  await page.getByRole('textbox', { name: 'all clients' }).fill('0.5')
  await page.waitForURL(/a\.pace=0\.5.*b\.pace=0\.5/)
})

it('shows the copies zone by zone, and the load of those that are up', async ({ page, address }) => {
  await page.goto(`${address}#systems/zone-loss`)
  await page.locator('.struck').first().waitFor()
  expect((await page.locator('.zone, .struck').allTextContents()).join('')).toBe('Zone a14Zone bZone c')
  expect(await page.locator('[data-part=api]').innerText()).toMatch(/8\d.% busy\s.*1\sdown\s4\sdown/s)
  expect(await page.locator('.play').evaluate((play) => play.getBoundingClientRect().bottom)).toBeLessThan(800)
})

it('offers each way to shut down in a rollout', async ({ page, address }) => {
  await page.goto(`${address}#systems/rolling-deploy`)
  await page.getByRole('radio', { name: 'drain' }).click()
  await page.waitForURL(/shutdown=drain/)
})
