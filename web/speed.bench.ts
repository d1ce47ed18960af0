import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { brotliCompressSync, gzipSync } from 'node:zlib'
import type { Page } from 'playwright-core'
import { median } from '../analysis/statistics/sample-quantile.ts'
import { it } from './in-chromium.ts'

// npm run bench:web: how soon the explorer has numbers, how fast runs are there, and what is loaded for them.

const rounds = 7

/** Resolves with the time of the page, ms, at which its first estimate has another text than before. */
const changed = (page: Page, before: string): Promise<number> =>
  page
    .waitForFunction((old) => {
      const text = document.querySelector('tbody td')?.textContent ?? ''
      return /\d/.test(text) && text !== old && performance.now()
    }, before)
    .then((handle) => handle.jsonValue() as Promise<number>)

it('tells its figures', async ({ browser, address, page }) => {
  const first: number[] = []
  const loaded = new Map<string, Buffer>()
  const sum = (pack: (body: Buffer) => Buffer): string =>
    `${(Array.from(loaded.values()).reduce((total, body) => total + pack(body).length, 0) / 1000).toFixed(0)} kB`
  const tellLoaded = (what: string): void =>
    console.log(
      `loaded ${what}: ${loaded.size} files, ${sum((body) => body)}, ${sum(gzipSync)} with gzip, ${sum(brotliCompressSync)} with Brotli`,
    )
  for (let i = 0; i < rounds; i++) {
    // A browser that has seen nothing of the page yet.
    const context = await browser.newContext()
    const fresh = await context.newPage()
    fresh.on('response', (response) => {
      const { pathname } = new URL(response.url())
      if (!response.url().startsWith(address)) return
      void response.body().then(
        (body) => loaded.set(pathname, body),
        () => undefined,
      )
    })
    await fresh.goto(`${address}#queueing/mmc`)
    first.push(await changed(fresh, ''))
    await fresh.waitForSelector('[data-done=true]')
    if (i === rounds - 1) {
      tellLoaded('for M/M/c')
      await fresh.waitForSelector('.chart svg', { timeout: 120_000 })
      tellLoaded('with its charts (gzip: at most 500 kB)')
    }
    await context.close()
  }
  console.log(`first figure after opening: ${(median(first) / 1000).toFixed(2)} s (at most 2)`)

  await page.goto(`${address}#queueing/mmc`)
  await page.waitForSelector('[data-done=true]')
  const moved: number[] = []
  for (let i = 0; i < rounds; i++) {
    const before = await page
      .locator('tbody td')
      .first()
      .evaluate(({ textContent }) => textContent ?? '')
    const began = await page.evaluate(() => performance.now())
    await page.locator('#parameter-servers').fill(String(11 + (i % 2)))
    moved.push((await changed(page, before)) - began)
    await page.waitForSelector('[data-done=true]')
  }
  console.log(`figures after a change: ${(median(moved) / 1000).toFixed(2)} s (at most 1)`)

  // The same run in a worker of the browser and in Node, in turn.
  const engine = 'engine.js'
  const work = `async (address) => {
    const { Simulation } = await import(address)
    const began = performance.now()
    for (let i = 0; i < 5; i++) {
      const sim = new Simulation({ seed: 'speed' })
      const stream = sim.stream('gaps')
      let left = 1e6
      const event = () => { if (--left > 0) sim.schedule(stream.exponential(1), event) }
      for (let n = 0; n < 100; n++) event()
      sim.run()
    }
    return performance.now() - began
  }`
  const worker = `(address) => new Promise((resolve) => {
    const text = 'self.onmessage = async ({ data }) => self.postMessage(await (' + ${JSON.stringify(work)} + ')(data))'
    const worker = new Worker(URL.createObjectURL(new Blob([text], { type: 'text/javascript' })), { type: 'module' })
    worker.onmessage = ({ data }) => resolve(data)
    worker.postMessage(address)
  })`
  const ratios: number[] = []
  for (let i = 0; i < rounds; i++) {
    const there = (await page.evaluate(`(${worker})(${JSON.stringify(new URL(engine, address).href)})`)) as number
    const file = `file://${join(import.meta.dirname, '..', 'dist', 'engine', 'index.js')}`
    const program = `(${work})(${JSON.stringify(file)}).then(console.log)`
    ratios.push(Number(execFileSync(process.execPath, ['-e', program], { encoding: 'utf8' })) / there)
  }
  console.log(`speed of a run in the browser over that in Node: ${median(ratios).toFixed(2)} (at least 0.8)`)
})
