import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { median } from '../../analysis/statistics/sample-quantile.ts'
import { compilePolicy } from '../../experiments/inputs/user-model/policy-file.ts'
import { loadModel } from '../../models/framework/catalogue/registry.ts'
import { withPolicies } from '../../models/framework/model/with-policies.ts'
import type { Model, PlainValue } from '../../models/framework/model/definition.ts'
import { simulate } from '../../models/framework/model/simulate.ts'
import { cpuClock } from '../usage.ts'
import { scratchFolder } from '../../analysis/scratch-folder.ts'

/**
 * `npm run bench -- policies [ROUNDS]`: for each decision, the user CPU time of a run under a user's policy file over
 * that under the same built-in policy. Exits with 1 if a median is above its limit, or the results differ.
 */

const rounds = Number(process.argv[2] ?? 9)
if (!(Number.isInteger(rounds) && rounds > 0)) throw new RangeError('ROUNDS must be an integer >= 1.')
/** CPU time before the rounds that count, s. A new kind of policy makes V8 compile most of a model again. */
const warmUp = 3

interface Case {
  readonly model: string
  /** The parameter that takes the policy, and the name of the built-in one. */
  readonly parameter: string
  readonly builtIn: string
  /** The user's policy. Default: one that starts the built-in policy, which measures the interface alone. */
  readonly source?: string
  readonly set?: Readonly<Record<string, PlainValue>>
  readonly horizon: number
  /** Default: 1.5. */
  readonly limit?: number
}

const station = { model: 'parts/station', parameter: 'station.discipline', horizon: 3000 }
const swarm = { model: 'p2p/bittorrent', set: { leechers: 30 }, horizon: 20_000 }
const cases: readonly Case[] = [
  { ...station, builtIn: 'fifo', source: '(job) => job.arrived' },
  { ...station, builtIn: 'shortest-first', source: '(job) => job.work' },
  {
    model: 'parts/balancer',
    parameter: 'balancer.policy',
    builtIn: 'best-of-2',
    set: { 'web.copies': 8, 'clients.rate': 640 },
    horizon: 500,
  },
  {
    model: 'parts/retry',
    parameter: 'retry.backoff',
    builtIn: 'exponential',
    set: { 'retry.timeout': '20ms' },
    horizon: 1500,
  },
  { model: 'parts/autoscaler', parameter: 'autoscaler.sizing', builtIn: 'target', horizon: 1000 },
  { model: 'parts/cache', parameter: 'cache.policy', builtIn: 'lru', horizon: 1000 },
  { ...swarm, parameter: 'pieceSelection', builtIn: 'rarest', limit: 3 },
  { ...swarm, parameter: 'leecherChoking', builtIn: 'rate' },
  {
    model: 'p2p/chord',
    parameter: 'fingerChoice',
    builtIn: 'nearest',
    source: '(nodes) => nodes.reduce((a, b) => (b.latency < a.latency ? b : a))',
    set: { keys: 0 },
    horizon: Infinity,
  },
]

function policyText(model: Model, { parameter, builtIn, source }: Case): string {
  const { name } = model.parameters[parameter]!.decision!
  const policy = source ?? `{ start: (context) => ${name}.builtIn['${builtIn}'].start(context) }`
  return `import { definePolicy, ${name} } from 'meanwhile/policies'\nexport default definePolicy(${name}, ${policy})`
}

function timed(model: Model, { parameter, set, horizon }: Case, policy: string) {
  const clock = cpuClock()
  const parameters = { ...set, [parameter]: policy }
  const { responses } = simulate(model, { parameters, seed: '1', replication: 0, warmUp: 0, horizon })
  return { seconds: clock(), responses }
}

/**
 * Prints the row of a case.
 * @returns whether it passes
 */
async function measure(one: Case, folder: string): Promise<boolean> {
  const { parameter, builtIn, limit = 1.5 } = one
  const plain = await loadModel(one.model)
  writeFileSync(join(folder, 'own.ts'), policyText(plain, one))
  const extended = withPolicies(plain, new Map([[parameter, [await compilePolicy(join(folder, 'own.ts'))]]]))
  const pair = (round: number) => {
    // They take turns to go first.
    const early = round % 2 === 0 ? timed(extended, one, 'own') : undefined
    return { usual: timed(plain, one, builtIn), own: early ?? timed(extended, one, 'own') }
  }
  const clock = cpuClock()
  for (let round = 0; round < 2 || clock() < warmUp; round++) pair(round)
  const pairs = Array.from({ length: rounds }, (_, round) => pair(round))
  const ratio = median(pairs.map(({ usual, own }) => own.seconds / usual.seconds))
  const time = `${(1000 * median(pairs.map(({ usual }) => usual.seconds))).toFixed(0)} ms`
  const isEqual = pairs.every(({ usual, own }) => isDeepStrictEqual(usual.responses, own.responses))
  const verdict = !isEqual ? 'RESULTS DIFFER' : ratio <= limit ? 'met' : 'MISSED'
  const name = `${parameter}: ${builtIn}`
  console.log(`${name.padEnd(36)}${time.padStart(8)}  ${ratio.toFixed(2)} times (at most ${limit})  ${verdict}`)
  return verdict === 'met'
}

using scratch = scratchFolder('bench')
for (const one of cases) if (!(await measure(one, scratch.path))) process.exitCode = 1
