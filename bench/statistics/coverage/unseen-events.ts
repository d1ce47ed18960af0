/** The bounds of shares whose event no run has seen: how often they hold, and how far they are from the binomial bound. */
import { numberIn } from '../../../analysis/flags.ts'
import { average } from '../../../analysis/statistics/moments.ts'
import { boundOfNone } from '../../../analysis/statistics/proportion.ts'
import { runSpec } from '../../../experiments/run/executor/run-spec.ts'
import { findingsOf } from '../../../experiments/run/sweep/findings.ts'
import { planOf } from '../../../experiments/study/design/plan.ts'
import { parseStudy } from '../../../experiments/study/files/load-study.ts'
import type { CoverageCase } from './cases.ts'

const replications = 5

interface UnseenCase {
  readonly data: string
  /** A study, without the end of its `run`. */
  readonly study: string
  readonly metric: string
  /** The mean number of trials in one run. */
  readonly trials: number
  readonly areIndependent: boolean
  /** The probability of the event. Undefined: its mean over all repetitions. */
  readonly truth?: number
}

const system = (clients: string, server: string, more = ''): string => `system:
  clients: { ${clients}, calls: server }
  server: { part: station, ${server} }
${more}
run: { warmUp: 2s, horizon: 42s`

const open = 'part: open-clients, rate: 20/s'
const closed = 'part: closed-clients, number: 20, think: exponential(1s)'
const errors = 'faults: [{ kind: fail, part: server, share: 0.1% }]'

/** Four events are expected of independent trials, and more of dependent ones: a bound that is too tight then fails most often. */
const cases: readonly UnseenCase[] = [
  {
    data: 'open clients, independent errors',
    study: system(open, 'work: exponential(30ms)', errors),
    metric: 'clients.success',
    trials: 800,
    areIndependent: true,
    truth: 0.001,
  },
  {
    data: 'closed clients, independent errors',
    study: system(closed, 'work: exponential(10ms)', errors),
    metric: 'clients.success',
    trials: 790,
    areIndependent: true,
    truth: 0.001,
  },
  {
    data: 'open calls of rpc/retries, two attempts over a lossy link',
    study: `model: rpc/retries
fix: { arrivalRate: 20, attempts: 2, requestLoss: 3.2%, replyLoss: 0 }
run: { warmUp: 2s, horizon: 42s`,
    metric: 'success',
    trials: 800,
    areIndependent: true,
    truth: 0.032 * 0.032,
  },
  {
    data: 'one serial client, a call in five minutes',
    study: `model: rpc/retries
network: { latency: 10ms }
fix: { errorShare: 20%, attempts: 2, load: closed, clients: 1, think: exponential(5min) }
run: { warmUp: 10s, horizon: 6010s`,
    metric: 'success',
    trials: 20,
    areIndependent: true,
    truth: 0.04,
  },
  {
    data: 'Chord lookups on a lossy network',
    study: `model: p2p/chord
network: { latency: 20ms, loss: 0.7% }
fix: { nodes: 32, keys: 0, lookups: 100, style: recursive }
run: { warmUp: 0s`,
    metric: 'failedShare',
    trials: 100,
    areIndependent: true,
  },
  {
    data: 'open clients, losses of M/M/1/20 at load 0.8',
    study: system(open, 'work: exponential(40ms), room: 20'),
    metric: 'clients.success',
    trials: 800,
    areIndependent: false,
    truth: (0.2 * 0.8 ** 20) / (1 - 0.8 ** 21),
  },
  {
    data: 'closed clients, losses of a full server',
    study: system(closed, 'work: exponential(40ms), room: 10'),
    metric: 'clients.success',
    trials: 730,
    areIndependent: false,
  },
  {
    data: 'one serial client, whose latency is drawn once and may exceed its time-out',
    study: `model: rpc/retries
network: { latency: exponential(20ms) }
fix: { attempts: 1, servers: unlimited, load: closed, clients: 1, think: 100ms }
run: { warmUp: 2s, horizon: 22s`,
    metric: 'success',
    trials: 140,
    areIndependent: false,
  },
]

/** A repetition that has seen the event gives no bound, and so no wrong one. */
export async function* unseenEventCases(repetitions: number): AsyncGenerator<CoverageCase> {
  for (const { data, study: text, metric, trials, areIndependent, truth } of cases) {
    const shares: number[] = []
    const bounds: number[] = []
    for (let i = 0; i < repetitions; i++) {
      const whole = `${text}, replications: ${replications}, seed: unseen/${i} }\ntitle: Unseen\nmeasure: [${metric}]\n`
      const study = await parseStudy({ name: 'unseen', file: 'unseen.yaml' }, whole)
      const runs = planOf(study).specs.map((spec) => runSpec(study.model, spec))
      const { estimate, flags } = findingsOf(study, runs).summary.find((row) => row.metric === metric)!
      const ofEvent = (share: number): number => (metric.endsWith('success') ? 1 - share : share)
      const bound = numberIn(flags, 'AT-LEAST') ?? numberIn(flags, 'AT-MOST')
      shares.push(ofEvent(estimate))
      bounds.push(bound === undefined ? NaN : ofEvent(Number(bound)))
    }
    const binomial = boundOfNone(replications * trials, 0.95)
    const given = bounds.filter((bound) => !Number.isNaN(bound))
    const ratio = average(given) / binomial
    const common = { nominal: 0.95, truth: truth ?? average(shares) }
    const upTo = (high: (bound: number) => number): CoverageCase['intervals'] =>
      bounds.map((bound) => ({ low: 0, high: Number.isNaN(bound) ? 1 : high(bound) }))
    yield {
      ...common,
      method: `bound of an unseen event, given ${given.length} times, ${ratio.toFixed(2)} times the binomial bound`,
      data,
      acceptedRange: [0.95, 1],
      isTooWide: areIndependent && ratio > 3,
      intervals: upTo((bound) => bound),
    }
    if (!areIndependent)
      yield { ...common, method: 'the binomial bound (wrong)', data, intervals: upTo(() => binomial) }
  }
}
