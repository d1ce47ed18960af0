// The two views of a study: one run with a record of each request, and the answers that a user gets.
import { flagsWith } from '../../../analysis/flag-table.ts'
import { hasFlag } from '../../../analysis/flags.ts'
import { Quantiles, type Simulation } from '../../../engine/index.ts'
import { type StudyObject, type SummaryRow, sweep } from '../../../experiments/api/index.ts'
import { replicationOf } from '../../../experiments/study/design/plan.ts'
import { onDisk } from '../../../experiments/study/files/library.ts'
import { studyOfObject } from '../../../experiments/study/study-object.ts'
import { accountWith } from '../../../models/framework/metrics/account.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { type RunResult, simulate, warmUpOf } from '../../../models/framework/model/simulate.ts'
import { caught } from '../../../models/framework/values/value-problem.ts'
import type { Study } from './subjects.ts'

/** Times are in seconds. */
export interface Seen extends RunResult {
  readonly model: Model
  readonly warmUp: number
  readonly horizon: number
  readonly isScenario: boolean
  /** The time at which the run has ended. */
  readonly end: number
  /** When each request of the account began, and how each has ended. */
  readonly began: readonly number[]
  readonly ended: readonly { readonly since: number; readonly at: number; readonly by: (typeof ends)[number] }[]
}

const ends = ['succeed', 'fail', 'withdraw'] as const

export interface Additions {
  /** The account whose requests are recorded. */
  readonly account?: string
  /** The period of a timer that does nothing, s. */
  readonly timer?: number
  /** The metrics are read after each so many events. */
  readonly readsEvery?: number
}

/** The first replication of a study, in the window that the study chooses. */
export async function runOnce(
  study: Study,
  seed: string,
  { account, timer, readsEvery }: Additions = {},
): Promise<Seen> {
  const planned = await studyOfObject({ ...study, run: { seed } } as Study, onDisk('.'))
  const run = replicationOf(planned, 0)
  let requests: Pick<Seen, 'began' | 'ended'> = { began: [], ended: [] }
  let clock = { now: 0 }
  let read: () => unknown
  let events = 0
  const build: Model['build'] = (sim, p) => {
    const readMetrics = (read = planned.model.build(sim, p))
    const tick = (): void => void sim.schedule(timer!, tick)
    if (timer !== undefined) tick()
    requests = recordRequests(sim, account)
    clock = sim
    return readMetrics
  }
  // A model may give its metrics only at the end of a run.
  const trace = { event: (): void => void (++events % readsEvery! === 0 && caught(Error, read)) }
  const model = { ...planned.model, build }
  const result = simulate(model, run, readsEvery === undefined ? {} : { trace })
  const window = { warmUp: warmUpOf(model, run), horizon: run.horizon, isScenario: run.terminating === true }
  return { ...result, ...window, ...requests, model, end: clock.now }
}

function recordRequests(sim: Simulation, name: string | undefined): Pick<Seen, 'began' | 'ended'> {
  const accounts = sim.monitors.filter((monitor) => monitor instanceof Quantiles).map(accountWith)
  const account = accounts.find((candidate) => candidate?.name === name)
  const began = Array.from({ length: account?.open ?? 0 }, () => 0)
  const ended: Seen['ended'][number][] = []
  if (account === undefined) return { began, ended }
  const begin = account.begin.bind(account)
  account.begin = (since = sim.now) => {
    began.push(since)
    return begin(since)
  }
  for (const by of ends) {
    const end: (since: number, latency?: number) => void = account[by].bind(account)
    account[by] = (since: number, latency?: number) => {
      ended.push({ since, at: sim.now, by })
      end(since, latency)
    }
  }
  return { began, ended }
}

/**
 * A first look finds the suspects, and a second look with other random numbers must confirm them. A difference must
 * exceed `widths` half-widths of its 95 % interval, which by chance happens to about one comparison in 100 000.
 */
const looks = [
  { replications: 4, widths: 1 },
  { replications: 30, widths: 2 },
]

type Answers = ReadonlyMap<string, SummaryRow>

async function answersOf(study: Study, seed: string, replications: number): Promise<Answers> {
  const { runs, summary } = await sweep({ ...study, run: { ...study.run, seed, replications } } as StudyObject)
  const failed = runs.find(({ error }) => error !== undefined)
  if (failed !== undefined) throw new Error(failed.error)
  const rows = summary.filter(({ method, flags }) => method !== 'theory' && !hasFlag(flags, ...flagsWith('bias')))
  return new Map(rows.map((row) => [row.metric, row]))
}

/**
 * The metrics in which the answers of some studies break a relation by more than chance allows. An answer whose
 * flag warns of a bias is not compared.
 * @param excess by how much the estimates of a metric break the relation
 */
export async function beyondChance(
  studies: readonly Study[],
  seed: string,
  metrics: readonly string[],
  excess: (metric: string, ...estimates: number[]) => number,
): Promise<string[]> {
  let found = metrics.map((metric) => ({ metric, text: '' }))
  for (const { replications, widths } of looks) {
    if (found.length === 0) break
    const sides: Answers[] = []
    for (const study of studies) sides.push(await answersOf(study, `${seed}-${replications}`, replications))
    found = found.flatMap(({ metric }) => {
      const rows = sides.flatMap((answers) => answers.get(metric) ?? [])
      const halfWidths = rows.map(({ low, high }) => (high - low) / 2)
      const estimates = rows.map(({ estimate }) => estimate)
      const isBroken =
        rows.length === sides.length &&
        excess(metric, ...estimates) > widths * Math.sqrt(halfWidths.reduce((sum, width) => sum + width * width, 0))
      const shown = estimates.map((estimate, i) => `${estimate.toPrecision(4)} ± ${halfWidths[i]!.toPrecision(2)}`)
      return isBroken ? [{ metric, text: `${metric} ${shown.join(' against ')}` }] : []
    })
  }
  return found.map(({ text }) => text)
}
