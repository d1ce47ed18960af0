// Estimates the rare event of every claim many times, as `meanwhile rare` does by default, and counts how often the interval holds the truth.
import { parseArgs } from 'node:util'
import { average, moments } from '../../analysis/statistics/moments.ts'
import { questionOf } from '../../extensions/rare/levels/question-of.ts'
import { split, type SplitOptions } from '../../extensions/rare/splitting/split.ts'
import type { Claim, RareEvent } from '../../models/framework/model/claims/claim.ts'
import { isRare } from '../../models/framework/model/claims/check-claim.ts'
import { listModels, loadClaims, loadModel } from '../../models/framework/catalogue/registry.ts'
import type { Model } from '../../models/framework/model/definition.ts'
import { requireCoverage } from '../program.ts'
import { fixedPercent } from '../../models/framework/values/numbers.ts'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    estimates: { type: 'string', default: '200' },
    first: { type: 'string', default: '1' },
    only: { type: 'string', default: '' },
    method: { type: 'string' },
    effort: { type: 'string' },
  },
})
const seeds = Array.from({ length: Number(values.estimates) }, (_, i) => String(Number(values.first) + i))
const options = {
  ...(values.method !== undefined && { method: values.method }),
  ...(values.effort !== undefined && { effort: Number(values.effort) }),
} as SplitOptions

/** One row of the table. `plainEvents` is the cost of plain runs with the relative error that splitting achieved. */
function measure(model: Model, { rare, parameters, expected }: Claim & { readonly rare: RareEvent }): string[] {
  const truth = expected['probability']!
  const question = questionOf(model, { ...rare, parameters })
  const before = process.cpuUsage()
  const estimates = seeds.map((seed) => split(question, { ...options, seed }))
  const { user, system } = process.cpuUsage(before)
  const { mean, variance } = moments(estimates.map(({ probability }) => probability / truth))
  const below = estimates.filter(({ interval }) => interval === undefined || interval[1] < truth).length
  const above = estimates.filter(({ interval }) => interval !== undefined && interval[0] > truth).length
  requireCoverage(`${model.name}, ${rare.level}`, seeds.length - below - above, seeds.length)
  const events = average(estimates.map((one) => one.events))
  const plainEvents = (average(estimates.map(({ eventsPerRun }) => eventsPerRun)) * (1 - truth)) / (truth * variance)
  return [
    `\`${model.name}\`, \`${rare.level}\` to ${rare.to}`,
    truth.toExponential(2),
    fixedPercent((seeds.length - below - above) / seeds.length),
    `${below}, ${above}`,
    `${mean.toFixed(3)} ± ${(1.96 * Math.sqrt(variance / seeds.length)).toFixed(3)}`,
    fixedPercent(Math.sqrt(variance), 0),
    String(estimates.filter(({ warnings }) => warnings.length > 0).length),
    events.toExponential(1),
    (events / plainEvents).toExponential(0),
    `${((user + system) / 1e6 / seeds.length).toFixed(2)} s`,
  ]
}

const print = (cells: readonly string[]): void => console.log(`| ${cells.join(' | ')} |`)
const header = [
  'claim',
  'truth',
  'covered',
  'too low, too high',
  'mean / truth',
  'relative error',
  'warned',
  'events',
  'of plain runs',
  'CPU',
]
print(header)
print(header.map(() => '---'))
for (const name of positionals.length > 0 ? positionals : (await listModels()).map((model) => model.name))
  for (const claim of await loadClaims(name))
    if (isRare(claim) && claim.claim.includes(values.only)) print(measure(await loadModel(name), claim))
