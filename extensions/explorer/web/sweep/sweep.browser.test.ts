import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { chartKinds } from '../../../../analysis/chart/chart-spec.ts'
import { linkTo } from '../../../../experiments/study/study-link.ts'
import { commandIn, it, saved } from '../in-chromium.ts'

const kinds = chartKinds.filter((kind) => kind !== 'map')
const of: Readonly<Record<(typeof kinds)[number], object>> = {
  line: { x: 'arrivalRate', y: ['meanWait', 'p99Wait'], by: 'servers', xScale: 'log', yScale: 'log' },
  bar: { x: 'servers', y: 'meanWait', by: 'arrivalRate' },
  scatter: { x: 'utilisation', y: 'meanWait', by: 'servers' },
  ecdf: { x: 'meanWait', by: 'servers', where: { arrivalRate: 9 } },
  histogram: { x: 'meanWait', where: { arrivalRate: 9, servers: 10 } },
  box: { x: 'servers', y: 'meanWait', by: 'arrivalRate', theme: 'print' },
  heatmap: { x: 'servers', y: 'arrivalRate', z: 'meanWait' },
  timeseries: { x: 'time', y: 'meanWait', by: 'servers', facet: 'arrivalRate' },
  cdf: { x: 'wait', by: ['servers', 'arrivalRate'], yScale: 'nines', font: 'sans' },
  ccdf: { x: 'wait', by: 'servers', where: { arrivalRate: 9 }, xLimits: [0, '2s'], annotations: [{ y: '1%' }] },
  table: { x: 'arrivalRate', y: 'meanWait', by: 'servers' },
}

const savedText = async (page: Page, folder: string, button: string): Promise<string> =>
  readFileSync(await saved(page, folder, button, { among: '.sweep' }), 'utf8')

it('shows each kind of chart, and saves it as the command line draws it', async ({ page, address, folder }) => {
  const study = {
    title: 'Charts',
    model: 'queueing/mmc',
    vary: { servers: [10, 12], arrivalRate: [7, 8, 9] },
    run: { warmUp: '5s', horizon: '65s', replications: 5, series: { intervals: 6, replications: 2 } },
    charts: kinds.map((kind) => ({ id: kind, kind, ...of[kind] })),
  }
  writeFileSync(join(folder, 'study.yaml'), JSON.stringify(study))
  commandIn(folder, 'sweep', 'study.yaml', '--out', 'out')
  await page.goto(address + linkTo(study))
  await page.waitForSelector('[data-swept=true]')
  for (const kind of kinds) {
    await page.getByRole('radio', { name: kind, exact: true }).check()
    await page.locator('.sweep :is(.chart :is(.line, td), img.on-paper)').first().waitFor({ state: 'attached' })
    const [extension, button] = kind === 'table' ? ['tex', 'Save table'] : ['svg', 'Save chart']
    const text = readFileSync(join(folder, 'out', 'charts', `${kind}.${extension}`), 'utf8')
    expect({ kind, text: await savedText(page, folder, button) }).toEqual({ kind, text })
  }
})

it('draws a new sweep over the published one, which its link and its files bring back', async ({
  page,
  address,
  folder,
}) => {
  await page.goto(`${address}#queueing/mmc`)
  const sweep = page.locator('.sweep')
  await sweep.getByText('Published results').waitFor()
  await sweep.getByRole('button', { name: 'Sweep another setting' }).click()
  await sweep.getByLabel('Levels', { exact: true }).fill('1..2')
  await sweep.getByRole('button', { name: 'Sweep', exact: true }).click()
  expect(await sweep.getByRole('alert').innerText()).toContain('needs a "step"')
  await sweep.getByLabel('Levels', { exact: true }).fill('5..6 step 1')
  await sweep.getByRole('button', { name: 'Sweep', exact: true }).click()
  await sweep.getByLabel('Log scale').uncheck()
  await page.waitForSelector('[data-swept=true]')
  expect(await sweep.locator('.panel .line.earlier').count()).toBe(3)

  await sweep.getByText('Values and files').click()
  await savedText(page, folder, 'study.yaml')
  commandIn(folder, 'sweep', 'study.yaml', '--out', 'out')
  const results = readFileSync(await saved(page, folder, 'Results (CSV)'), 'utf8')
  expect(results).toBe(readFileSync(join(folder, 'out', 'summary.csv'), 'utf8'))
  for (const [button, file] of [['summary.csv'], ['runs.csv'], ['Save chart', 'charts/chart.svg']] as const)
    expect(await savedText(page, folder, button)).toBe(readFileSync(join(folder, 'out', file ?? button), 'utf8'))

  const drawn = await sweep.locator('.marks').innerHTML()
  await page.reload()
  await page.waitForSelector('[data-swept=true]')
  expect(await sweep.locator('.marks').innerHTML()).toBe(drawn)
  for (const key of ['Home', 'ArrowRight']) await sweep.getByRole('application').press(key)
  expect(await sweep.locator('.tip').innerText()).toMatch(/6\/s\s+[\d.]+\s±\s[\d.]+ ms\s+closed form/)
  await sweep.getByText('A saved chart has this sweep alone').waitFor()

  // Without runs of this sweep, the published chart is not taken for it.
  await page.goto(page.url().replace('5..6', '5..x'))
  await sweep.getByText(/cannot be run/).waitFor()
  await sweep.locator('figure.other-setting').waitFor()
  expect(await sweep.getByRole('button', { name: 'Save chart' }).isDisabled()).toBe(true)
})

it('has the same marks as its saved chart, and states failed requests in both captions', async ({
  page,
  address,
  folder,
}) => {
  const study = {
    title: 'Time-outs',
    system: {
      clients: { part: 'open-clients', rate: '50/s', calls: 'retry' },
      retry: { part: 'retry', attempts: 1, timeout: '200ms', calls: 'web' },
      web: { part: 'station', work: 'exponential(10ms)' },
    },
    // The server handles 100/s. At 85/s the runs are short and some requests fail, and at 110/s most fail.
    vary: { 'clients.rate': ['20/s', '85/s', '110/s'] },
    run: { warmUp: '2s', horizon: '22s', replications: 5 },
    charts: [{ id: 'latency', kind: 'line', x: 'clients.rate', y: 'clients.meanLatency' }],
  }
  writeFileSync(join(folder, 'study.yaml'), JSON.stringify(study))
  commandIn(folder, 'sweep', 'study.yaml', '--out', 'out')
  await page.goto(address + linkTo(study))
  await page.waitForSelector('[data-swept=true]')
  const sweep = page.locator('.sweep')
  const marks = await sweep.locator('.panel .line > :not(.curve, .spread)').all()
  const classes = await Promise.all(marks.map((mark) => mark.getAttribute('class')))
  expect(classes).toEqual(['dot', 'dot hollow', 'dot', 'state overloaded'])
  expect(await sweep.locator('.legend li').allInnerTexts()).toContain('overloaded')
  expect(await savedText(page, folder, 'Save chart')).toContain('>overloaded</text>')

  const caption = await savedText(page, folder, 'Save caption')
  expect(caption).toBe(readFileSync(join(folder, 'out', 'charts', 'latency.txt'), 'utf8'))
  for (const text of [caption, await sweep.locator('figcaption').innerText()]) {
    expect(text).toContain('1 of 3 values is rough (hollow markers) and 1 is overloaded.')
    expect(text).toMatch(/leave out .*fail.*up to \d/)
  }
})
