import type { Simulation } from '../../../../engine/index.ts'
import { takeFiles } from '../../../../models/framework/parameters/data/input-texts.ts'
import type { MessageRecord, RecordListener } from '../../../../models/framework/network/record/record.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { recordMessages } from '../../../../models/framework/systems/record-messages.ts'
import { atFinalDetail, simulateInStretches } from '../../../../models/framework/model/simulate.ts'
import { watched } from '../../../../experiments/run/executor/run-watch.ts'
import type { RunSpec } from '../../../../experiments/study/design/plan.ts'
import { exceeds } from '../run-task.ts'

/** Work that yields every few thousand events, so that its caller can answer the page in between. */
export type Work<T = void> = Generator<void, T, void>

/** A run with the record of its messages. It only goes forward. */
export class RecordedRun {
  sim!: Simulation
  record!: MessageRecord
  /** No event after this time has run, s. */
  time = 0
  isOver = false
  hasFailed = false
  private readonly spec: RunSpec
  private readonly stretches: Work<unknown>
  private isWarm: boolean

  /** @throws when the model cannot be built */
  constructor(model: Model, spec: RunSpec, listener: RecordListener) {
    takeFiles(spec.files)
    const { look } = watched(model, spec, { share: 0, notice: '', isStopped: false, exceeds })
    this.spec = spec
    this.isWarm = spec.warmUp === 0
    this.stretches = simulateInStretches(
      model,
      { ...atFinalDetail(model, spec, { look: look! }), eventList: 'heap' },
      {
        begins: (sim) => {
          this.sim = sim
          this.record = recordMessages(sim, model, listener)
        },
        look: (sim, drowning) => {
          look!(sim, drowning)
          this.pause()
        },
      },
    )
    // Up to before the first event.
    this.stretches.next()
  }

  /** Yields after the present event. */
  pause(): void {
    if (!this.sim.ends) this.sim.pause()
  }

  /** Runs all events up to a time, s, and those at it. */
  *until(time: number): Work {
    const { sim } = this
    const { warmUp, horizon } = this.spec
    const end = Math.min(horizon, time + Math.max(Number.MIN_VALUE, time * Number.EPSILON))
    while (!this.isOver && sim.now < end) {
      const goal = this.isWarm ? end : Math.min(end, warmUp)
      try {
        const stop = sim.run(goal)
        this.isOver = stop === 'empty' || (stop === 'stopped' && !sim.isPaused) || sim.now >= horizon
      } catch {
        // The curve of the same run says what has gone wrong.
        this.isOver = this.hasFailed = true
      }
      if (!this.isWarm && sim.now >= warmUp) {
        this.isWarm = true
        sim.endWarmUp()
      }
      this.time = Math.min(time, sim.now)
      if (sim.isPaused) yield
    }
  }

  /** Gives the run up, so that its parts release what they hold. */
  close(): void {
    this.stretches.return(undefined)
  }
}
