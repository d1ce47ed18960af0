import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Page } from 'playwright-core'
import { describe, expect, onTestFinished } from 'vitest'
import { linkTo, textInLink } from '../../../experiments/study/study-link.ts'
import { barriers, commandIn, estimateOf, expectSameTables, it, saved, settled } from './in-chromium.ts'

function write(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
}

const swept = (page: Page): Promise<unknown> => page.waitForSelector('[data-swept=true]', { timeout: 90_000 })

/** Compares the tables of the page's sweep, and some of its charts, with those of `meanwhile sweep study.yaml`. */
async function expectSameSweep(page: Page, folder: string, chart?: string): Promise<void> {
  await swept(page)
  await page.getByText('Values and files').click()
  commandIn(folder, 'sweep', 'study.yaml', '--out', 'whole')
  const charts = chart === undefined ? [] : [['Save chart', `charts/${chart}.svg`]]
  for (const [button, file = button] of [['summary.csv'], ['runs.csv'], ...charts])
    expect(readFileSync(await saved(page, folder, button!, { among: '.sweep' }), 'utf8')).toBe(
      readFileSync(join(folder, 'whole', file!), 'utf8'),
    )
}

/** Sends every call to one copy, and draws a random number, which must come from the run's stream. */
const always = (copy: number): string => `import { balancing, count, definePolicy } from 'meanwhile/policies'
export default definePolicy(balancing, {
  parameters: { copy: count(${copy}, 'copies', 'The copy that gets all calls.') },
  metrics: { drawn: { unit: '1', doc: 'Mean of some random numbers.' } },
  start: ({ p, record }) => ({
    choose(servers) {
      record('drawn', Math.random())
      return servers[p.copy - 1]!
    },
  }),
})`

/** The first copy takes 10 ms, and the second 30 ms. Nothing waits. */
const twoCopies = `system:
  clients: { part: open-clients, rate: 20/s, calls: pick }
  pick: { part: balancer, calls: [fast, slow] }
  fast: { part: station, servers: unlimited, work: 10ms }
  slow: { part: station, servers: unlimited, work: 30ms }
run: { warmUp: 1s, horizon: 6s, replications: 2 }
`
const meanLatency = (page: Page): Promise<string> => estimateOf(page, 'Mean latency, ms')

describe('the whole study of a user', () => {
  it('has its policies among the choices, and opens on its chart', async ({ page, folder, serveWith }) => {
    const study = `title: Policies\n${twoCopies}network: { latency: 1ms }
vary: { pick.policy: [round-robin, ./always.ts] }
fix: { pick.policy.copy: 2 }
charts:
  - { id: mean, kind: bar, x: pick.policy, y: clients.meanLatency }
  - { id: tail, kind: bar, x: pick.policy, y: clients.p90Latency }
figures: [{ id: both, charts: [mean, tail] }]`
    write(folder, { 'study.yaml': study, 'always.ts': always(1) })
    await page.goto(await serveWith('study.yaml'))
    await expectSameSweep(page, folder, 'mean')
    expect(await page.locator('.sweep').getByRole('row', { name: 'always' }).innerText()).toMatch(/always\s+32\sms/)
    await page.getByText('The figure “both” is put together by meanwhile sweep.').waitFor()

    const policy = page.getByRole('combobox', { name: 'Balancing policy' })
    await policy.selectOption({ label: 'always.ts' })
    await expect.poll(() => meanLatency(page)).toBe('32')
    await page.getByText(/^\d+ more settings$/).click()
    expect(await page.locator('[id="parameter-network.latency"]').inputValue()).toBe('deterministic(1ms)')
    await page.locator('[id="parameter-pick.policy.copy"]').fill('1')
    await expect.poll(() => meanLatency(page)).toBe('12')
    await settled(page)
    await expectSameTables(page, folder)
    await page.getByText('Follow the run event by event').click()
    await page.getByRole('button', { name: 'To the end' }).click()
    await page.getByText('The run is over.').waitFor()

    // A built-in policy has no parameter "copy".
    await policy.selectOption('round-robin')
    await expect.poll(async () => Math.round(Number.parseFloat(await meanLatency(page)))).toBe(22)
    await page.getByRole('button', { name: 'Sweep another setting' }).click()
    expect(await page.getByLabel('Levels', { exact: true }).inputValue()).toBe('round-robin, ./always.ts')
    await swept(page)
    expect([await page.getByRole('alert').count(), await barriers(page)]).toEqual([0, []])
  })

  it('overlays variants, whose policies may have one name, on a network from a file', async ({
    page,
    folder,
    serveWith,
  }) => {
    const study = `title: Variants\n${twoCopies}network: { matrix: ./sites.csv }
variants:
  <b>first-copy: { fix: { pick.policy: ./first/always.ts } }
  second: { fix: { pick.policy: ./second/always.ts } }
vary: { clients.rate: [10, 20] }
measure: [clients.meanLatency, pick.policy.drawn]
charts: [{ id: mean, kind: line, x: clients.rate, y: clients.meanLatency, by: variant }]`
    const sites = 'one way (ms),A,B\nA,2,2\nB,2,2\n'
    write(folder, {
      'study.yaml': study,
      'first/always.ts': always(1),
      'second/always.ts': always(2),
      'sites.csv': sites,
    })
    await page.goto(await serveWith('study.yaml'))
    await expectSameSweep(page, folder, 'mean')
    const rows = async (): Promise<string[][]> =>
      (await page.locator('.sweep tr').allInnerTexts()).map((row) => row.replaceAll('\u00A0', ' ').split('\t').slice(1))
    // The balancer runs on the host of the clients, so one round trip of 4 ms comes on top of the work.
    const asWritten = ['14 ms', '34 ms']
    expect(await rows()).toEqual([['<b>first-copy', 'second'], asWritten, asWritten])

    await page.getByText(/^\d+ more settings$/).click()
    await page.locator('[id="parameter-fast.work"]').fill('15ms')
    await page.getByText('Your changes apply to the variant “<b>first-copy” alone.').waitFor()
    await expect.poll(async () => (await rows())[2]).toEqual(['19 ms', '34 ms'])
    await page.setViewportSize({ width: 390, height: 800 })
    await expect.poll(() => page.evaluate('document.documentElement.scrollWidth')).toBe(390)
  })

  it('runs parts that share a module, and chooses a chart if it has none', async ({ page, folder, serveWith }) => {
    const part = (name: string, calls: string, call: string): string => `import { definePart } from 'meanwhile/parts'
import { marked } from './marks.ts'
export default definePart({
  name: '${name}', title: 'A test', parameters: {}, metrics: {}, calls: '${calls}',
  make: (sim, { name, calls }) => ({ name, seen: {}, inside: 0, *call(job) { ${call} } }),
})`
    write(folder, {
      'marks.ts': 'export const marked = new WeakSet<object>()',
      'marker.ts': part('marker', 'choice', 'marked.add(job); return yield* [calls].flat()[0].call(job)'),
      'reader.ts': part('reader', 'nobody', 'yield* sim.delay(marked.has(job) ? 0.01 : 1)'),
      'study.yaml': `title: Parts
system:
  clients: { part: open-clients, calls: marker }
  marker: { part: ./marker.ts, calls: reader }
  reader: { part: ./reader.ts }
vary: { clients.rate: [5, 10] }
run: { warmUp: 2s, horizon: 6s, replications: 2 }`,
    })
    await page.goto(await serveWith('study.yaml'))
    await expectSameSweep(page, folder)
    expect(await meanLatency(page)).toBe('10')
  })

  it('lengthens default runs as the command line does', async ({ page, folder, serveWith }) => {
    const charts = '[{ id: wait, kind: line, x: arrivalRate, y: meanWait, yLabel: Our wait }]'
    const study = `title: Near full
model: queueing/mmc
vary: { arrivalRate: [5, 9.8] }
measure: [meanWait]
run: { replications: 2 }
charts: ${charts}`
    write(folder, { 'study.yaml': study })
    await page.goto(await serveWith('study.yaml'))
    await expectSameSweep(page, folder, 'wait')
    const { windows } = JSON.parse(readFileSync(join(folder, 'whole', 'manifest.json'), 'utf8')).study
    expect(Object.keys(windows)).toHaveLength(1)
    expect(decodeURIComponent((await page.locator('img.on-paper').getAttribute('src'))!)).toContain('Our wait')
  })

  it('has the server run a policy in front of a box of code', async ({ page, folder, serveWith }) => {
    const system = twoCopies
      .replace('part: balancer,', 'part: balancer, policy: ./always.ts,')
      .replace(/slow: .*/, 'slow: { code: ./slow.ts, work: 0s }')
    const code = 'export const slow = () => new Promise((done) => setTimeout(done, 50))'
    write(folder, { 'study.yaml': `title: Code\n${system}`, 'always.ts': always(2), 'slow.ts': code })
    await page.goto(await serveWith('study.yaml'))
    await settled(page)
    expect(await meanLatency(page)).toBe('50')
    await page.getByText('Follow the run event by event').click()
    await page.getByRole('button', { name: 'To the end' }).click()
    await page.getByText('The run is over.').waitFor()
  })

  it('shows and edits one setting with a policy from --set', async ({ page, folder, serveWith }) => {
    write(folder, { 'study.yaml': `title: Set\n${twoCopies}`, 'always.ts': always(1) })
    await page.goto(await serveWith('study.yaml', '--set', 'pick.policy=./always.ts', 'pick.policy.copy=2'))
    await settled(page)
    expect(await meanLatency(page)).toBe('30')
    await page.getByRole('button', { name: 'Edit this system' }).click()
    expect(await page.locator('textarea').inputValue()).toMatch(/pick\.policy\.copy: "?2/)
    await settled(page)
    expect(await meanLatency(page)).toBe('30')
  })

  it('names a map, which it leaves to the command line', async ({ page, address }) => {
    const network = 'network: { topology: ring(4), linkLatency: 1ms, linkBandwidth: 1Gbps }'
    const charts = `
  - { id: links, kind: map, where: { clients.rate: 20 } }
  - { id: mean, kind: line, x: clients.rate, y: clients.meanLatency }`
    const study = `title: Mapped\n${twoCopies}${network}\nvary: { clients.rate: [10, 20] }\ncharts: ${charts}`
    await page.goto(address + linkTo(study))
    await swept(page)
    await page.getByText('The map “links” is drawn by meanwhile sweep, and in the view of a run.').waitFor()
    await page.getByRole('application', { name: /^Mean latency/ }).waitFor()
  })

  it('sweeps a variant whose policy has been replaced', async ({ page, folder, serveWith }) => {
    const variants = 'variants:\n  mine: { fix: { pick.policy: ./always.ts, pick.policy.copy: 2 } }\n  usual:'
    write(folder, { 'study.yaml': `title: Variants\n${twoCopies}${variants}`, 'always.ts': always(1) })
    await page.goto(await serveWith('study.yaml'))
    await swept(page)
    await page.evaluate(() => (location.hash += '?pick.policy=round-robin'))
    await page.getByText('Your changes apply to the variant “mine” alone.').waitFor()
    await swept(page)
    expect(await page.getByText('The sweep cannot be run').count()).toBe(0)
  })

  it('does not start a sweep of which another variant is large', async ({ page, address }) => {
    const variants = 'variants: { a: null, b: { vary: { servers: 10..3000 } } }'
    await page.goto(address + linkTo(`title: Large\nmodel: queueing/mmc\n${variants}`))
    await page.locator('.sweep').getByRole('button', { name: /^Run/ }).first().waitFor()
    expect(await page.getByRole('button', { name: 'Stop' }).count()).toBe(0)
  })

  it('says why the runs of a policy fail', async ({ page, folder, serveWith }) => {
    const study = `title: Broken\n${twoCopies}vary: { pick.policy: [round-robin, ./broken.ts] }`
    write(folder, { 'study.yaml': study, 'broken.ts': "export default () => { throw new Error('no idea') }" })
    await page.goto(await serveWith('study.yaml'))
    await swept(page)
    expect(await page.locator('.sweep').getByRole('alert').innerText()).toMatch(/^2 of 4 runs failed\. .*no idea/s)
  })
})

it('neither carries code in a link, nor loads any that a link names', async ({ page, folder, serveWith, address }) => {
  const study = (path: string): string => `title: Linked\n${twoCopies}fix: { pick.policy: '${path}' }\n`
  write(folder, { 'study.yaml': study('./always.ts'), 'always.ts': always(1), 'other.ts': always(2) })
  const served = new URL(await serveWith('study.yaml'))
  expect(textInLink(served.hash)).toBe(study('./always.ts'))
  const asked: string[] = []
  page.context().on('request', (request) => asked.push(request.url()))
  onTestFinished(() => page.context().removeAllListeners('request', { behavior: 'wait' }))
  const inline = 'data:text/javascript,globalThis.hasRun=true//a.js'
  const links = [
    // Another server has none of the files.
    address + served.hash,
    ...['./other.ts', join(folder, 'always.ts'), inline, `${served.origin}/worker.js`]
      .flatMap((path) => [
        linkTo(study(path)),
        linkTo({ title: 'Model', model: path }),
        linkTo({ title: 'Part', system: { clients: { part: path } } }),
      ])
      .map((hash) => `${served.origin}/${hash}`),
    `${served.href}?pick.policy=./other.ts`,
  ]
  for (const link of links) {
    await page.goto('about:blank')
    await page.goto(link)
    expect(await page.getByRole('alert').first().innerText()).toContain('which a link or an opened file does not load')
    expect(await page.evaluate('globalThis.hasRun')).toBeUndefined()
  }
  expect(asked.filter((url) => /other|always|^data:text/.test(url.split('#')[0]!))).toEqual([])
})
