import { expect, it } from 'vitest'
import { sampleVariants } from '../testing/sample-variants.ts'
import type { ChartSpec } from './chart-spec.ts'
import { drawChart } from './draw-chart.ts'
import { spansOf } from './formula.ts'
import { prefixedTexts } from './scales.ts'
import { inLines } from './wrap.ts'

const { study, summary } = sampleVariants(['A', 1e6, 1], ['A', 2e6, 2], ['A', 3e6, 3])
const drawn = (keys: Partial<ChartSpec>) =>
  drawChart(study, { id: 'c', kind: 'line', x: 'k', y: 'wait', ...keys }, summary)

it.each([
  ['$\\lambda_{max}$', 'λ _max'],
  ['$\\lambda_\\mathrm{max}$', 'λ _max'],
  ['$C_s^2/2$', 'C _s ^2 /2'],
  ['m$^{-1}$', 'm ^−1'],
  ['$\\Delta t$', 'Δt'],
  ['$\\bar{x}$', 'x\u0304'],
])('reads the formula %s', (label, spans) => {
  expect(
    spansOf(label)
      .map(({ text, script = '' }) => script + text)
      .join(' '),
  ).toBe(spans)
})

it.each(['cost in $', '$5 to $10', '$5-$10', 'a_b', 'US$ or CA$', 'CPU ($/h) and disk ($/GB)', '$5 or 10$', '$$'])(
  'keeps %s as text',
  (text) => {
    expect(spansOf(text)).toEqual([{ text }])
  },
)

it('sets formulas in titles of one or two lines, and warns of one that it cannot set', async () => {
  const { svg } = await drawn({
    xLabel: '$x^2$ <b>',
    yLabel: 'A title that is much too long for one line, with $\\rho_1$',
  })
  expect(svg).toMatch(/>x<tspan[^>]* dy="-3.24"[^>]*>2<\/tspan><tspan[^>]* dy="3.24"[^>]*>.&lt;b&gt;/)
  expect(svg).toMatch(/ρ<tspan[^>]*>1</)
  expect((await drawn({ xLabel: '$\\frac{a}{b}$' })).warnings).toEqual([expect.stringContaining('printed as typed')])
})

it('breaks no line within a formula', () => {
  expect(inLines('Size $a + b + c$', 40, 9)).toEqual(['Size', '$a + b + c$'])
})

it('writes millions with a prefix, at even distances', async () => {
  const ticks = async (keys: Partial<ChartSpec>) => (await drawn(keys)).svg.match(/(?<=>)[\d.]+M(?=<)/g)
  for (const keys of [{ kind: 'bar' }, { xScale: 'log' }, { xTicks: [1e6, 2e6, 3e6] }] as const)
    expect(await ticks(keys)).toEqual(['1M', '2M', '3M'])
  expect(await ticks({})).toEqual(['1M', '1.5M', '2M', '2.5M', '3M'])
  expect(prefixedTexts(['500000', '1000000', '∞'])).toEqual(['500k', '1M', '∞'])
  expect(prefixedTexts(['1024', '1048576'])).toEqual(['1024', '1048576'])
})

it('draws the line of a published curve below the simulated one, and its crosses above', async () => {
  const { svg } = await drawn({
    labels: 'none',
    published: [
      {
        label: 'Paper',
        points: [
          [1e6, 1],
          [2e6, 2],
        ],
      },
    ],
  })
  expect(svg).toMatch(/stroke-width="0.5".*stroke-width="1.3".*stroke-width="0.25"/s)
})
