import type { Clock } from './clock.ts'
import { Tally } from './tally.ts'

/**
 * A tally of waiting times from which those of the current instant can be removed again. A grant is undone within its
 * instant when its process wins another wait of an `anyOf`, or is interrupted before it resumes; that wait must not
 * count. So the waits of the latest instant are kept apart from the earlier ones.
 */
export class WaitTally extends Tally {
  private readonly clock: Clock
  /** The waits of earlier instants. A separate plain `Tally`, because `record` is faster if it sees only one class. */
  private readonly settled: Tally
  /** Time of the latest waits, seconds. */
  private instant = NaN
  /** The last of them, NaN when there is none or it is forgotten. */
  private last = NaN
  /** The waits of that instant before `last`, in order. */
  private readonly others: number[] = []

  constructor(name: string, clock: Clock) {
    super(name)
    this.clock = clock
    this.settled = new Tally(name)
  }

  override record(x: number): void {
    const { now } = this.clock
    if (now === this.instant) this.others.push(this.last)
    else {
      if (this.others.length > 0) this.settleOthers()
      if (this.last === this.last) this.settled.record(this.last)
      this.instant = now
    }
    this.last = x
  }

  private settleOthers(): void {
    const { others } = this
    for (const each of others) if (each === each) this.settled.record(each)
    // With `length = 0`, V8 would free the storage of the array.
    while (others.length > 0) others.pop()
  }

  /** @internal The waits of the latest instant that have not been forgotten. */
  get latest(): number[] {
    return [...this.others, this.last].filter((x) => x === x)
  }

  /** Forgets a wait of this instant. */
  forget(x: number): void {
    const place = this.others.lastIndexOf(x)
    if (this.last === x) this.last = NaN
    else if (place >= 0) this.others[place] = NaN
  }

  /**
   * Like `forget`, but by position instead of by value.
   * @param later number of waits recorded after it
   */
  forgetBefore(later: number): void {
    const { others } = this
    if (later === 0) this.last = NaN
    else if (later <= others.length) others[others.length - later] = NaN
  }

  override reset(): void {
    this.settled.reset()
    this.instant = NaN
    this.last = NaN
    this.others.length = 0
  }

  override copy(): Tally {
    const copy = this.settled.copy()
    for (const x of this.latest) copy.record(x)
    return copy
  }

  override get count(): number {
    return this.others.length > 0 ? this.copy().count : this.settled.count + Number(this.last === this.last)
  }

  override get mean(): number {
    return this.copy().mean
  }

  override get variance(): number {
    return this.copy().variance
  }

  override get min(): number {
    return this.copy().min
  }

  override get max(): number {
    return this.copy().max
  }

  override get sum(): number {
    return this.others.length > 0 ? this.copy().sum : this.settled.sum + (this.last || 0)
  }
}
