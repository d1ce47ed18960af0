import { planOf, type RunSpec } from '../../experiments/design/plan.ts'
import type { Model } from '../../models/definition.ts'
import type { Content } from '../catalogue.ts'
import { studyOf } from '../runs/library.ts'
import type { Frame, Goal, Order } from './protocol.ts'
import { WatchedRun } from './run/watched-run.ts'

/** Milliseconds of work between two frames: few for a picture that moves, more on the way to another time. */
const shortest = 25
const longest = 250

let known: { readonly study: string; readonly model: Model; readonly specs: readonly RunSpec[] } | undefined
let watched: { readonly study: string; readonly replication: number; readonly run: WatchedRun } | undefined

async function know(study: string): Promise<NonNullable<typeof known>> {
  if (known?.study === study) return known
  const content = await studyOf(JSON.parse(study) as Content)
  known = { study, model: content.model, specs: planOf(content).specs }
  return known
}

const isBefore = (goal: Goal, { events, time }: WatchedRun): boolean =>
  'event' in goal ? goal.event < events : goal.time < time

/** Does what is asked for. To go back is to run again: a run is a pure function of its seed. */
async function follow({ study, replication, goal, until, ...shown }: Order): Promise<Frame> {
  const { model, specs } = await know(study)
  const isOther = watched?.study !== study || watched.replication !== replication
  if (watched === undefined || isOther || isBefore(goal, watched.run))
    watched = { study, replication, run: new WatchedRun(model, specs[replication]!) }
  const { run } = watched
  return run.frame(run.go(goal, until, shown.isPlaying ? shortest : longest, shown.from), shown)
}

/** What there is to draw when there is no run. */
const broken = (error: unknown): Frame => ({
  isThere: true,
  time: 0,
  next: Infinity,
  events: 0,
  latest: '',
  isStopped: false,
  monitors: [],
  curves: {},
  rows: [],
  isCrowded: false,
  processes: [],
  problem: error instanceof Error ? error.message : String(error),
})

addEventListener('message', ({ data }: MessageEvent<Order>) => {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- who employs it is the only one to hear
  void follow(data)
    .catch(broken)
    .then((frame) => postMessage(frame))
})
