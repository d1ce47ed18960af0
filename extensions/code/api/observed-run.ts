import type { RunRecord } from '../../../analysis/record.ts'
import type { Simulation } from '../../../engine/index.ts'
import type { RunSpec } from '../../../experiments/study/design/plan.ts'
import { recordsOf } from '../../../experiments/run/executor/executor.ts'
import { serialExecutor } from '../../../experiments/run/executor/serial.ts'
import { type CodeEvent, type Detail, traceCode } from '../node/trace.ts'
import { type Escape, watchEscapes } from './escapes.ts'
import { type Interest, Requests } from './requests.ts'
import { interestIn, storyOf } from './story.ts'

/** What to find out about a run, beyond its record. */
export interface Wanted {
  readonly detail: Detail
  /** The most events to return, from the first on. */
  readonly events: number
  /** Which request to describe in `story`. If an error ends the run, the error decides instead. */
  readonly story?: Interest
  /** Whether to detect what the user's code does that the seed does not control. */
  readonly escapes?: boolean
}

export interface ObservedRun {
  readonly record: RunRecord
  readonly events: readonly CodeEvent[]
  /** A timeline of what one request waited for, as text; empty unless it was asked for. */
  readonly story: string
  readonly escapes: readonly Escape[]
}

/** Executes a run in this thread. Never rejects for an error of the run: that is in the record. */
export async function observeRun(spec: RunSpec, wanted: Wanted): Promise<ObservedRun> {
  const events: CodeEvent[] = []
  const requests = wanted.story && new Requests(spec.warmUp)
  const observer = (event: CodeEvent): void => {
    if (events.length < wanted.events) events.push(event)
    requests?.add(event)
  }
  let sim: Simulation | undefined
  const begins = (begun: Simulation): void => traceCode((sim = begun), observer, wanted.detail)
  const endWatch = wanted.escapes === true ? watchEscapes() : undefined
  const record = (await recordsOf(serialExecutor({ observer: { begins } }), [spec]))[0]!
  const interest = record.error === undefined ? wanted.story : interestIn(record.error)
  const story = requests === undefined || sim === undefined ? '' : storyOf(requests, interest!, sim.now)
  return { record, events, story, escapes: endWatch?.() ?? [] }
}
