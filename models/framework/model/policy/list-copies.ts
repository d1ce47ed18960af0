/**
 * A policy may change the list that it is given, so each call gets a copy. Among hundreds of servers that takes longer than
 * the rest of a job. So a function that has only read its copies is given the same ones again. The methods of such a copy note a change,
 * and it is compared with the list now and then. If the function has changed it after all, the run begins again without
 * sharing: see `models/framework/model/checking-run.ts`. An assignment could be undone between two comparisons, so a program
 * that assigns to any item shares nothing.
 */

/** A shorter list is always copied. */
const longList = 200
/** The copies in a row that a function must leave unchanged. */
const trustedAfter = 16
/** The items that are compared for each call, on average. */
const comparedItems = 8
const changingMethods = 'copyWithin fill pop push reverse shift sort splice unshift'.split(' ')

/**
 * The copies for one function, of lists that never change themselves. Two take turns, so that a function which
 * remembers its last list gets another one in each call, as it does without sharing.
 */
export class ListCopies {
  private readonly both = [new ReusedCopy(), new ReusedCopy()] as const
  private turn: 0 | 1 = 0

  copyOf(list: readonly unknown[]): unknown[] {
    if (list.length < longList) return list.slice()
    this.turn = this.turn === 0 ? 1 : 0
    return this.both[this.turn].copyOf(list)
  }

  /** Whether some call may have seen what another one has done to its list. */
  wasMutated(): boolean {
    return this.both.some((copy) => copy.wasMutated())
  }
}

class ReusedCopy {
  private list: readonly unknown[] = []
  private copy: unknown[] = []
  /** The calls with the present list. */
  private calls = 0
  private hasChangedOne = false
  private hasChangedShared = false

  copyOf(list: readonly unknown[]): unknown[] {
    if (this.hasChangedOne) return list.slice()
    const isShared = list === this.list && this.calls >= trustedAfter
    const isDue = this.calls === trustedAfter || this.calls % Math.floor(list.length / comparedItems) === 0
    if (!isShared) this.lookForFields()
    if (!isShared || isDue) this.compare()
    if (isShared && this.calls === trustedAfter && !this.hasChangedOne) this.watch()
    this.calls = list === this.list ? this.calls + 1 : 1
    if (isShared && !this.hasChangedOne) return this.copy
    this.list = list
    return (this.copy = list.slice())
  }

  wasMutated(): boolean {
    this.lookForFields()
    this.compare()
    return this.hasChangedShared
  }

  /** A function may keep its state in a field of the list. Listing the fields is slow, so it is done only when a shared copy is given up. */
  private lookForFields(): void {
    if (!this.hasChangedOne && this.calls > trustedAfter && Object.keys(this.copy).length !== this.list.length)
      this.hasChangedOne = this.hasChangedShared = true
  }

  private watch(): void {
    const { copy } = this
    for (const name of changingMethods) {
      const value = (...given: unknown[]): unknown => {
        this.hasChangedOne = this.hasChangedShared = true
        return Reflect.apply(Reflect.get(Array.prototype, name) as () => unknown, copy, given)
      }
      Object.defineProperty(copy, name, { value })
    }
  }

  private compare(): void {
    const { list, copy } = this
    if (this.hasChangedOne || (list.length === copy.length && list.every((one, i) => one === copy[i]))) return
    this.hasChangedOne = true
    this.hasChangedShared = this.calls > trustedAfter
  }
}
