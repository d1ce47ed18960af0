/**
 * How the code of a box is started. By default, `startCode` runs the code in a simulated Node process. A simulation
 * that has an entry in `runners` uses that `Runner` instead.
 */
import type { Simulation } from '../../../engine/index.ts'
import type { Job } from '../../../models/framework/systems/calls/job.ts'
import type { EndpointStation } from '../../../models/parts/station/endpoint-station.ts'
import type { Station } from '../../../models/parts/station/station.ts'
import type { CodeBundle } from '../bundle/bundle.ts'
import type { CodeProcess } from '../node/code-process.ts'
import type { SqlSetting } from '../protocols/postgres/pglite/snapshot.ts'
import type { Serving } from './handlers.ts'
import type { Behaviour } from './clients.ts'
import type { CodeSetting, Exports } from './start-code.ts'

/** What one copy of a box (a part that runs the user's code) runs, and how. */
export interface BoxSetting extends CodeSetting {
  readonly bundle: CodeBundle
  /** The export that serves requests. By default: a listening server, else the default or only export. */
  readonly run: string | undefined
  /** The databases of the box. The caller that builds the box must add these databases to its simulation. */
  readonly databases: Readonly<Record<string, SqlSetting>>
  /** What the client of a job sends to the box, and which response the client expects. */
  readonly behaviourOf: (job: Job) => Behaviour
}

/** Replaces the simulated Node process for all boxes of a run, so that their code can run in real time. */
export interface Runner {
  /** Starts the code of one copy, in place of `startCode`. */
  readonly start: (host: CodeProcess, setting: BoxSetting, started: (exports?: Exports) => void) => Serving
  /** Receives the station that stands for the event loop of a copy, before the copy's code starts. */
  adopt?(copy: Station & Pick<EndpointStation, 'cpu'>): void
  /** If present, replaces `BoxSetting.behaviourOf` for every job of every box. */
  readonly behaviour?: Behaviour
}

/** The runner of each run that has one. Set the runner before the model is built. */
export const runners = new WeakMap<Simulation, Runner>()
