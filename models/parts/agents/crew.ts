import type { ProcessBody, RandomStream } from '../../../engine/index.ts'
import type { Remark } from '../../contract/metrics/remarks.ts'
import { onRunEnd } from '../../contract/metrics/run-end.ts'
import { Task, type Workplace } from './task.ts'

/** An agent that ends so many tasks in a row at one instant would never let the clock advance. */
const mostAtOnce = 1000

/** A fixed number of agents, each of which does one task after the other. */
export class Crew {
  private readonly name: string
  private readonly at: Workplace
  private readonly pauses: RandomStream
  private readonly onDone: () => void
  /** The agents that have not stopped, by their numbers from 0. */
  private readonly working = new Set<number>()
  /** Agents with this number or a higher one begin no further task. */
  private size = 0
  private factor = 1

  /** @param onDone called when the last agent has stopped */
  constructor(name: string, at: Workplace, onDone: () => void) {
    this.name = name
    this.at = at
    this.onDone = onDone
    this.pauses = at.sim.stream(`${name}.think`)
    this.pace = 1
    if (at.p.tasks < Infinity) onRunEnd(at.sim, { remarks: () => this.cutOff() })
  }

  /** Multiplies the number of agents. Those that are too many finish their tasks first. */
  get pace(): number {
    return this.factor
  }

  set pace(factor: number) {
    const { sim, p } = this.at
    const size = Math.round(factor * p.agents)
    for (let number = this.size; number < size; number++) {
      if (this.working.has(number)) continue
      this.working.add(number)
      sim.scheduleAt(Math.max(sim.now, (number * p.rampUp) / size), () => void sim.spawn(this.work(number)))
    }
    this.factor = factor
    this.size = size
  }

  private *work(number: number): ProcessBody<void> {
    const { sim, p } = this.at
    for (let left = p.tasks, atOnce = 0; number < this.size;) {
      const since = sim.now
      yield* new Task(this.at).run()
      if (--left === 0) break
      yield* sim.delay(p.think.sample(this.pauses))
      atOnce = sim.now === since ? atOnce + 1 : 0
      if (atOnce > mostAtOnce && left === Infinity)
        throw new RangeError(
          `${this.name}.think is 0 and tasks end at once, so time stands still: set think, such as 1s.`,
        )
    }
    this.working.delete(number)
    if (this.working.size === 0) this.onDone()
  }

  /** Warns if the end of the run cuts off some of a fixed number of tasks. */
  private cutOff(): Remark[] {
    const { size } = this.working
    if (size === 0) return []
    const who = size === 1 ? '1 agent is' : `${size} agents are`
    const text = `${this.name}: ${who} still working when the run ends, so the metrics leave out the longest tasks. Use a longer horizon.`
    return [{ kind: 'censored', subject: this.name, text }]
  }
}
