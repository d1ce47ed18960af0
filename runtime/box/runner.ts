import type { Simulation } from '../../engine/index.ts'
import type { Job } from '../../models/systems/calls/job.ts'
import type { Station } from '../../models/parts/station/part.ts'
import type { CodeBundle } from '../bundle/bundle.ts'
import type { CodeProcess } from '../node/code-process.ts'
import type { Serving } from './handlers.ts'
import type { RequestLine } from './code-kind.ts'
import type { CodeSetting, Exports } from './start-code.ts'

/** What one copy of a box runs, and how. */
export interface BoxSetting extends CodeSetting {
  readonly bundle: CodeBundle
  /** The export that serves requests; undefined: whatever there is. */
  readonly run: string | undefined
  readonly requestOf: (job: Job) => RequestLine
}

/** Runs the code of all boxes of a run elsewhere than in simulated time. */
export interface Runner {
  /** In place of `startCode`. */
  readonly start: (host: CodeProcess, setting: BoxSetting, started: (exports?: Exports) => void) => Serving
  /** Receives the station that stands for the event loop of a copy, before its code starts. */
  adopt?(copy: Station): void
}

/** To be set before the model of a run is built. */
export const runners = new WeakMap<Simulation, Runner>()
