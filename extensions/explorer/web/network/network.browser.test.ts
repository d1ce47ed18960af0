import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { linkTo } from '../../../../experiments/study/study-link.ts'
import { barriers, commandIn, it, withMotion } from '../in-chromium.ts'

/** The protocol of `meanwhile new`: a client writes to a leader 100 times a second, which asks five replicas. */
function writes(folder: string, study: string, [text, changed] = ['', '']): string {
  commandIn(folder, 'new', 'protocol', 'writes')
  const file = join(folder, 'writes.ts')
  expect(readFileSync(file, 'utf8')).toContain(text)
  writeFileSync(file, readFileSync(file, 'utf8').replace(text, changed))
  const run = 'run: { warmUp: 500ms, horizon: 4s, replications: 2 }'
  writeFileSync(join(folder, 'study.yaml'), `model: ./writes.ts\ntitle: Writes\n${run}\n${study}\n`)
  return 'study.yaml'
}

const button = (page: Page, name: string | RegExp) => page.locator('.network').getByRole('button', { name }).first()
const firstOf = (page: Page, list: string) => (): Promise<string> =>
  page.getByRole('list', { name: list }).getByRole('listitem').first().innerText()
const step = (page: Page) => (): Promise<string> => page.locator('.steps p').innerText()
const shownTime = (page: Page): Promise<number> =>
  page.locator('.network [data-time]').getAttribute('data-time').then(Number)
const timeOf = (page: Page): Promise<number> => page.getByLabel('Time in the run').inputValue().then(Number)

it('shows a full link and a failed one, with names as text, also on a phone', async ({ page, folder, serveWith }) => {
  // 500 messages of 800 bits a second are 5 % more than the first link carries.
  const links = [
    'from,to,latency,bandwidth',
    '<b>A</b>,B,1ms,380kbps',
    'B,C,1ms,1Gbps',
    'B,D,1ms,1Gbps',
    'C,D,1ms,1Gbps',
  ]
  writeFileSync(join(folder, 'net.csv'), links.join('\n'))
  const place = `{ client: '<b>A</b>', leader: '<b>A</b>', replicas: [C, D] }`
  // Over TCP the messages would wait in their connections, not at the link; as packets they would be dropped.
  const network = `network: { level: flows, topology: ./net.csv, transport: datagrams, place: ${place} }`
  const faults = 'faults: [{ kind: link, between: [C, D], at: 2s, for: 1s }]'
  await page.goto(await serveWith(writes(folder, `${network}\n${faults}`)))
  await button(page, /^Slow/).click()
  await expect.poll(firstOf(page, 'Where its time went')).toMatch(/^queue of the link from <b>A<\/b> to B/)
  await expect.poll(firstOf(page, 'Busiest now')).toMatch(/^the link from <b>A<\/b> to B\s+100\s%/)
  expect(await page.locator('.network-map .busy').count()).toBe(1)
  await page.getByLabel('Time in the run').fill('2.5')
  await page.getByText('Down: 1 link.').waitFor()
  expect(await page.locator('.network-map .failed').count()).toBe(1)
  await page.getByLabel('Time in the run').fill('1.5')
  await page.locator('.network-map .failed').waitFor({ state: 'detached' })
  expect(await page.locator('.network b').count()).toBe(0)

  await page.getByLabel('Host', { exact: true }).selectOption('replicas')
  expect(await barriers(page)).toEqual([])
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.setViewportSize({ width: 375, height: 800 })
  await expect.poll(() => page.evaluate('document.documentElement.scrollWidth')).toBe(375)
  expect(await barriers(page)).toEqual([])
})

it('follows a run that plays, and shows a slow node', async ({ page, folder, serveWith }) => {
  // The leader handles 12 messages for each write, so it is offered 120 %.
  await withMotion(page)
  await page.goto(await serveWith(writes(folder, 'fix: { network.leader.messageCost: 1ms }')))
  await expect.poll(() => shownTime(page), { timeout: 90_000 }).toBeGreaterThan(0)
  await button(page, /^Typical/).click()
  await expect.poll(firstOf(page, 'Where its time went')).toMatch(/^queue of the processor of leader/)
  await page
    .locator('.network-map')
    .getByText(/^leader: processor 100\s%$/)
    .first()
    .waitFor({ state: 'attached' })
})

it('shows a time-out that is too short', async ({ page, folder, serveWith }) => {
  // A write takes four messages of 5 ms.
  await page.goto(await serveWith(writes(folder, 'fix: { network.client.timeout: 15ms }')))
  await page.getByRole('img', { name: /^Failed operation “write”: write, store/ }).waitFor()
  expect(await firstOf(page, 'Where its time went')()).toMatch(/^time-out of write at client\s+15\sms/)
  await page.getByText(/got the reply later, after 20\sms on average; the time-out was 15\sms/).waitFor()
})

it('steps through an operation and back along its causes by keyboard, on one clock', async ({
  page,
  folder,
  serveWith,
}) => {
  await page.goto(await serveWith(writes(folder, 'fix: { replicas: 1, writeRate: 2/s }')))
  await button(page, /^Slow/).press('Enter')
  const start = await timeOf(page)
  await page.getByLabel('Host', { exact: true }).selectOption('replicas')
  const version = async (): Promise<number> => {
    await expect.poll(() => shownTime(page)).toBeCloseTo(await timeOf(page), 9)
    return Number(/\d+$/.exec((await page.getByLabel('Fields of replicas').innerText()).trim())?.[0] ?? 0)
  }
  const before = await version()
  await button(page, 'Next message').focus()
  for (let i = 0; i < 4; i++) await page.keyboard.press('Enter')
  await expect.poll(step(page)).toMatch(/^“reply to write” from leader to client/)
  expect(await timeOf(page)).toBeCloseTo(start + 0.02, 6)
  await expect.poll(version).toBe(before + 1)
  await page.keyboard.press('Tab')
  for (const name of ['reply to store', 'store', 'write']) {
    await page.keyboard.press('Enter')
    await expect.poll(step(page)).toContain(`“${name}” from`)
  }
  expect(await timeOf(page)).toBeCloseTo(start + 0.005, 6)
  await expect.poll(version).toBe(before)
  await page.keyboard.press('Enter')
  await expect.poll(step(page)).toContain('No message has caused it')
})

it('opens at a broken invariant, with the messages that led to it', async ({ page, folder, serveWith }) => {
  await page.goto(await serveWith(writes(folder, '', ['length >= majority', 'length >= majority && confirmed < 50'])))
  await page.getByRole('img', { name: /^Latest messages: .*reply to write/ }).waitFor()
  await button(page, 'Previous message').click()
  await expect.poll(step(page)).toMatch(/^“reply to write” from leader to client/)
})

const network = { latency: '5ms' }
const system = {
  clients: { part: 'open-clients', rate: '20/s', calls: 'web' },
  web: { part: 'station', work: '10ms' },
}

it.for([
  { system, network },
  { model: 'rpc/retries', network },
  { model: 'coordination/raft-election', network },
])('steps to a message of a study without nodes: %#', async (study, { page, address }) => {
  const run = study.model?.includes('raft') ? { replications: 2 } : { warmUp: '1s', horizon: '4s', replications: 2 }
  await page.goto(address + linkTo({ title: 'On a network', ...study, run }))
  await page.getByRole('img', { name: /^Map of the hosts/ }).waitFor()
  await button(page, 'Next message').click()
  await expect.poll(step(page)).toMatch(/: arrived at .*, after 5\sms/)
})
