import { average } from '../../analysis/statistics/moments.ts'
import { math, parseLaw, Simulation } from '../../engine/index.ts'
import { calibrate } from '../../extensions/import/calibrate/calibrate.ts'
import { planOf } from '../../experiments/study/design/plan.ts'
import { executeRun } from '../../experiments/run/executor/execute-run.ts'
import { type Executor, recordsOf } from '../../experiments/run/executor/executor.ts'
import type { MeasuredLoad } from '../../experiments/inputs/measurements/measured-load.ts'
import { parseStudy } from '../../experiments/study/files/load-study.ts'
import type { Study } from '../../experiments/study/study.ts'
import { requireCoverage } from '../program.ts'
import { cpuClock } from '../usage.ts'
import { fixedPercent } from '../../models/framework/values/numbers.ts'

/**
 * `npm run bench -- calibrate [REPETITIONS] [FIRST]`: how closely `meanwhile calibrate` finds three known values, and how often its
 * intervals hold them. Each repetition simulates a load test with its own seed, disturbs every value by 2 %, and calibrates from
 * values up to ten times off. The calibration is told neither the length of the test nor the size of the disturbance.
 */

const repetitions = Number(process.argv[2] ?? 200)
const first = Number(process.argv[3] ?? 0)
const truth = { 'web.work': 0.03, 'database.work': 0.02, 'database.servers': 3 }
const metrics = ['throughput', 'meanLatency', 'p50Latency', 'p99Latency']
const disturbance = parseLaw('normal(0, 0.02)', Number)
/** Per load and setting: a quarter of the default, so that the noise of the simulation matters, and 200 repetitions are quick. */
const requests = 12_000

const executor: Pick<Executor, 'execute'> = {
  async *execute(specs) {
    for (const spec of specs) yield await executeRun(spec)
  },
}

/** @param length the run length of a load test; the study to calibrate has none */
function shop(seed: string, [web, database, servers]: readonly number[], length = ''): Promise<Study> {
  const text = `title: A shop
system:
  clients: { part: open-clients, calls: web }
  web: { part: station, servers: 64, work: ${web}s, calls: database }
  database: { part: station, servers: ${servers}, work: exponential(${database}s) }
vary: { clients.rate: [30, 60, 90, 120] }
measure: [${metrics.map((name) => `clients.${name}`).join(', ')}]
run: { ${length} replications: 1, seed: "${seed}" }`
  return parseStudy({ name: 'shop', file: 'shop.yaml' }, text)
}

async function loadTest(repetition: number): Promise<MeasuredLoad[]> {
  const stream = new Simulation({ seed: `disturbance ${repetition}` }).stream('values')
  const loads: MeasuredLoad[] = []
  for (let i = 0; i < 4; i++) {
    const { specs } = planOf(await shop(`test ${repetition} ${i}`, Object.values(truth), 'warmUp: 20s, horizon: 420s,'))
    const { parameters, responses } = (await recordsOf(executor, [specs[i]!]))[0]!
    const value = (name: string): number => responses[`clients.${name}`]! * math.exp(disturbance.sample(stream))
    const measured = Object.fromEntries(metrics.map((name) => [name, { value: value(name) }]))
    loads.push({ rate: Number(parameters['clients.rate']), metrics: measured, place: `load ${i + 1}` })
  }
  return loads
}

const clock = cpuClock()
const results = Object.keys(truth).map(() => ({ errors: [] as number[], held: 0 }))
const leftOut: number[] = []
let warned = 0
for (let repetition = first; repetition < first + repetitions; repetition++) {
  const stream = new Simulation({ seed: `start ${repetition}` }).stream('values')
  const off = parseLaw(`uniform(${-Math.LN10}, ${Math.LN10})`, Number)
  const [web, database, servers] = Object.values(truth).map((value) => value * math.exp(off.sample(stream)))
  const study = await shop(`calibration ${repetition}`, [web!, database!, Math.ceil(servers!)])
  const found = await calibrate(study, await loadTest(repetition), { unknowns: Object.keys(truth), executor, requests })
  for (const [i, known] of Object.values(truth).entries()) {
    const { value, low, high } = found.estimates[i]!
    results[i]!.errors.push(Math.abs(value / known - 1))
    if ((low ?? 0) <= known && known <= (high ?? Infinity)) results[i]!.held++
  }
  leftOut.push(found.leftOut!.meanError)
  if (found.warnings.length > 0) warned++
  const line = found.estimates.map(({ value, low, high }) => `${value} (${low} to ${high})`).join(', ')
  console.error(`${repetition + 1}: ${line}; ${found.runs} runs`)
}

console.log('| unknown | mean error | within 5 % | interval holds the truth |\n|---|---|---|---|')
for (const [i, name] of Object.keys(truth).entries()) {
  const { errors, held } = results[i]!
  requireCoverage(name, held, repetitions)
  const near = errors.filter((error) => error <= 0.05).length
  console.log(
    `| ${name} | ${fixedPercent(average(errors))} | ${fixedPercent(near / repetitions)} | ${fixedPercent(held / repetitions)} |`,
  )
}
console.log(
  `\n${repetitions} repetitions in ${clock().toFixed(0)} s of processor time. Error at loads left out: ${fixedPercent(average(leftOut))}. Warnings of a misfit: ${warned}.`,
)
