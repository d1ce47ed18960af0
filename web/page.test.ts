import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect } from 'vitest'
import { readLink } from '../experiments/study/study-link.ts'
import { barriers, estimateOf, expectSameTables, it, serve, settled } from './in-chromium.ts'

describe('the explorer', () => {
  it('shows a percentile that a study names in a chart alone', async ({ page, folder, faults }) => {
    const charts = '[{ id: tail, kind: line, x: servers, y: p99.9Wait }]'
    const study = `model: queueing/mmc\ntitle: Tail\nvary: { servers: [10, 12] }\ncharts: ${charts}\n`
    writeFileSync(join(folder, 'tail.yaml'), study)
    const [server, address] = await serve(['tail.yaml'], folder)
    try {
      await page.goto(address)
      await expect.poll(() => estimateOf(page, 'p99.9 wait'), { timeout: 60_000 }).toMatch(/^\d.* ± /)
      await page.getByRole('button', { name: 'Run the study’s sweep' }).click()
      await page.waitForSelector('[data-swept=true]')
      await page.getByRole('application', { name: /^99\.9th percentile of wait.* against servers/ }).waitFor()
    } finally {
      server.kill()
      // Its requests went to a server of its own.
      faults.splice(0, Infinity, ...faults.filter((fault) => !fault.startsWith(new URL(address).origin)))
    }
  })

  it('runs again when a slider or a field changes, and keeps the setting in the address', async ({ page, address }) => {
    await page.goto(`${address}#queueing/mmc`)
    await settled(page)
    const before = await estimateOf(page, 'Mean wait')
    await page.getByLabel('servers', { exact: true }).first().press('End')
    await expect.poll(() => estimateOf(page, 'Mean wait'), { timeout: 60_000 }).not.toBe(before)
    await page.locator('#parameter-servers').fill('12')
    await settled(page)
    await expect
      .poll(() => page.getByRole('row', { name: 'Utilisation' }).innerText(), { timeout: 60_000 })
      .toContain('0.6667')
    // The address follows at most twice a second.
    await expect
      .poll(() => readLink(new URL(page.url()).hash), { timeout: 60_000 })
      .toMatchObject({ fix: { servers: expect.toSatisfy((value) => Number(value) === 12) } })
    const link = page.url()
    await page.goto('about:blank')
    await page.goto(link)
    await settled(page)
    expect(await page.locator('#parameter-servers').inputValue()).toBe('12')
  })

  it('says what is wrong with a value, in the words of the command line', async ({ page, address }) => {
    await page.goto(`${address}#queueing/mmc`)
    await settled(page)
    await page.locator('#parameter-servers').fill('many')
    expect(await page.getByRole('alert').innerText()).toContain('expected an integer >= 1')
  })

  it('compares two settings that met the same random numbers', async ({ page, address }) => {
    await page.goto(`${address}#queueing/mmc`)
    await settled(page)
    await page.getByRole('button', { name: 'Keep as baseline' }).click()
    expect(await page.getByRole('row', { name: 'Mean wait' }).locator('td').last().innerText()).toBe('0 ms')
    await page.locator('#parameter-servers').fill('11')
    await expect
      .poll(() => page.getByRole('row', { name: 'Mean wait' }).locator('td').last().innerText(), { timeout: 60_000 })
      .toMatch(/^−1\d\d(\.\d)? ± \d/)
  })

  it('runs a system of parts, with the same bytes as the command line', async ({ page, address, folder }) => {
    await page.goto(`${address}#systems/retry-storm`)
    await settled(page)
    await page.locator('.drawing').getByText('database').waitFor()
    await page.getByText('database is overloaded from 10s to 20s').waitFor()
    await expectSameTables(page, folder)
  })

  it('runs a model of the user, with the same bytes as the command line', async ({ page, folder, faults }) => {
    const model = `
      import { Resource } from 'meanwhile'
      import { defineModel, real } from 'meanwhile/models'
      export default defineModel({
        name: 'shop/tills', title: 'Tills of a shop', source: 'our own',
        parameters: { rate: real({ default: 1, unit: '1/s', above: 0, doc: 'Customers who come.' }) },
        metrics: { busy: { unit: '1', doc: 'Tills that are busy.' } },
        run: { horizon: 100, replications: 3 },
        build(sim, p) {
          const [till, stream] = [new Resource(sim, { name: 'till', capacity: 1 }), sim.stream('customers')]
          const come = () => {
            till.request((lease) => sim.schedule(0.5, () => lease.release()))
            sim.schedule(stream.exponential(1 / p.rate), come)
          }
          come()
          return () => ({ busy: till.busy.mean })
        },
      })`
    mkdirSync(join(folder, 'models', 'shop', 'tills'), { recursive: true })
    writeFileSync(join(folder, 'models', 'shop', 'tills', 'model.js'), model)
    writeFileSync(join(folder, 'package.json'), '{ "type": "module" }')
    const [own, shown] = await serve(['shop/tills'], folder)
    try {
      await page.goto(shown)
      await settled(page)
      expect(await estimateOf(page, 'Busy')).toMatch(/^0\.[45]/)
      await expectSameTables(page, folder)
    } finally {
      own.kill()
      // Its requests went to a server of its own.
      faults.splice(0, Infinity, ...faults.filter((fault) => !fault.startsWith(new URL(shown).origin)))
    }
  })

  it.for(['', '#queueing/mmc'])('has no serious fault of accessibility at "%s"', async (place, { page, address }) => {
    await page.goto(address + place)
    await page.waitForSelector(place === '' ? '.home [data-ran=true]' : '[data-done=true]')
    expect(await barriers(page)).toEqual([])
  })
})
