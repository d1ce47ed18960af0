import type { RunRecord } from '../../analysis/record.ts'
import type { RunSpec } from '../../experiments/design/plan.ts'
import { failedRun, runSpec } from '../../experiments/executor/run-spec.ts'
import { watched } from '../../experiments/executor/run-watch.ts'
import type { Model } from '../../models/definition.ts'
import { EndedEarly } from '../../models/simulate.ts'
import type { Content } from '../catalogue.ts'
import { studyOf } from './library.ts'

/** What a worker is asked to do. */
export interface Task {
  /** The study that the run belongs to, as text: it tells the model. */
  readonly study: string
  readonly spec: RunSpec
}

let known: { readonly study: string; readonly model: Promise<Model> } | undefined

function modelOf(study: string): Promise<Model> {
  if (known?.study !== study) {
    const content = JSON.parse(study) as Content
    known = { study, model: studyOf(content).then(({ model }) => model) }
  }
  return known.model
}

/** How far the run of a task has come. */
export interface Report {
  /** Share of its simulated time that is done. */
  readonly share: number
  /** Which queue keeps growing, and since when; empty if none does. */
  readonly notice: string
}

/** So many wait in one queue at most: the workers of a page share some gigabytes, and who takes more ends the page. */
const mostWaiting = 500_000

const exceeds = (waiting: number): string | undefined =>
  waiting > mostWaiting ? `more than ${mostWaiting} are waiting, the limit in a browser.` : undefined

async function run({ study, spec }: Task): Promise<RunRecord> {
  const listener = { share: 0, notice: '', isStopped: false, exceeds }
  const report = (): void => {
    const { share, notice } = listener
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- as below
    postMessage({ share, notice } satisfies Report)
  }
  try {
    const model = await modelOf(study)
    return runSpec(model, spec, undefined, watched(model, spec, listener, report))
  } catch (error) {
    if (error instanceof EndedEarly) return failedRun(spec, error)
    return failedRun(spec, error instanceof Error ? error.message : String(error))
  }
}

// oxlint-disable-next-line unicorn/require-post-message-target-origin -- who employs it is the only one to hear
addEventListener('message', ({ data }: MessageEvent<Task>) => void run(data).then((record) => postMessage(record)))
