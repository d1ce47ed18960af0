/**
 * Watches the state that freezing does not protect: `#fields`, what they hold, and the time of a `Date`. An instance that
 * changes while its message is under way fails the run, since its receiver would see the future. One that changes later
 * gets a warning, since its sender may have given it away. Reading such state is slow, so only a sample is watched.
 */
import type { Simulation } from '../../../engine/index.ts'
import type { Remark } from '../metrics/remarks.ts'
import { atLineOf } from '../model/running-code.ts'
import { mayHavePrivateFields } from './private-fields.ts'
import { classNameOf, isOfSimulator, Snapshot } from './snapshot.ts'

/** The first so many instances of a class are watched until the run ends. */
const firstWatched = 64
/** One in this many later instances is watched until it arrives. A prime avoids keeping step with a protocol. */
const samplingInterval = 499

/** An instance in a message, and its state when that was sent. */
export interface SentInstance {
  readonly instance: object
  /** The name of the message. */
  readonly message: string
  readonly snapshot: Snapshot
  /** Has the stack of the line that sent it. */
  readonly origin: Error
  /** How often it had arrived before. */
  readonly arrivals: number
}

const describe = ({ instance, message }: SentInstance): string =>
  `the message "${message}" holds an instance of ${classNameOf(instance)}`

export class HiddenState {
  private readonly sim: Simulation
  /** The number of instances that have been sent, by their prototype. */
  private readonly counts = new Map<unknown, number>()
  private readonly watched: SentInstance[] = []
  /** How often each watched instance has arrived. */
  private readonly arrivals = new WeakMap<object, number>()
  private sealed: SentInstance[] | undefined = undefined
  /** The name of a class whose `#fields` could not be read. */
  private unread: string | undefined = undefined

  constructor(sim: Simulation) {
    this.sim = sim
  }

  /**
   * Is given each instance of a class in a message.
   * @param message its name
   */
  noteSealed(instance: object, message: string): void {
    if (!(mayHavePrivateFields(instance) || instance instanceof Date)) return
    const prototype: unknown = Object.getPrototypeOf(instance)
    const count = (this.counts.get(prototype) ?? 0) + 1
    this.counts.set(prototype, count)
    if ((count > firstWatched && count % samplingInterval !== 0) || isOfSimulator(instance, this.sim)) return
    const sent = {
      instance,
      message,
      snapshot: this.snapshot(instance),
      origin: new Error(),
      arrivals: this.arrivalsOf(instance),
    }
    // The first snapshot shows whether the class has any.
    if (!(mayHavePrivateFields(instance) || instance instanceof Date)) return
    ;(this.sealed ??= []).push(sent)
    if (count <= firstWatched) this.watched.push(sent)
  }

  /** The watched instances of the message that has just been sealed. */
  takeSealed(): SentInstance[] | undefined {
    const { sealed } = this
    this.sealed = undefined
    return sealed
  }

  /** The error of a message that arrives, if an instance has changed. A receiver that got it meanwhile may only have cached a value. */
  changeOf(instances: readonly SentInstance[]): string | undefined {
    const changed = instances.find(
      ({ instance, arrivals, snapshot }) => this.arrivalsOf(instance) === arrivals && snapshot.hasChanged(),
    )
    for (const { instance } of instances) this.arrivals.set(instance, this.arrivalsOf(instance) + 1)
    return (
      changed &&
      `${describe(changed)}, whose private state has changed after it was sent. The receiver gets the same object, so send a copy or plain data.`
    )
  }

  private arrivalsOf(instance: object): number {
    return this.arrivals.get(instance) ?? 0
  }

  snapshot(value: object): Snapshot {
    const snapshot = new Snapshot(value, this.sim)
    if (snapshot.unread !== undefined) this.unread ??= classNameOf(snapshot.unread)
    return snapshot
  }

  remarks(): Remark[] {
    const remarks: Remark[] = []
    const changed = this.watched.find(({ snapshot }) => snapshot.hasChanged())
    if (changed !== undefined) {
      const text = `The private state of an object has changed after it was sent: ${describe(changed)}. Sender and receiver share that object. Unless only one of them still uses it, send a copy or plain data.`
      const remark = { kind: 'unrealistic', subject: `${classNameOf(changed.instance)}: shared`, text } as const
      for (const one of atLineOf(changed.origin, remark)) remarks.push(one)
    }
    if (this.unread !== undefined) {
      const text = `Instances of ${this.unread} are sent or durable, and could not all be checked for #fields. If they have any, change none after sending, or in a finally block.`
      remarks.push({ kind: 'unrealistic', subject: `${this.unread}: unchecked`, text })
    }
    return remarks
  }
}
