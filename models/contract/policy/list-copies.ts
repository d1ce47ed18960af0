/**
 * A policy may change the list that it is given, so each call gets a copy. Among hundreds of servers that takes longer than
 * the rest of a job. So a function that has only read its copies is given the same one again, which is compared with the
 * list now and then. If the function has changed it after all, the run begins again without sharing: see `models/trial.ts`.
 */

/** A shorter list is always copied. */
const longList = 50
/** The copies in a row that a function must leave unchanged. */
const trustedAfter = 16
/** The calls between two comparisons of a shared copy. */
const comparedEvery = 256

/** The copies for one function, of lists that never change themselves. */
export class ListCopies {
  private list: readonly unknown[] = []
  private copy: unknown[] = []
  /** The calls with the present list. */
  private calls = 0
  private hasChangedOne = false
  private hasChangedShared = false

  copyOf(list: readonly unknown[]): unknown[] {
    if (list.length < longList || this.hasChangedOne) return list.slice()
    const isShared = list === this.list && this.calls >= trustedAfter
    if (!isShared || this.calls % comparedEvery === 0) this.compare()
    this.calls = list === this.list ? this.calls + 1 : 1
    if (isShared && !this.hasChangedOne) return this.copy
    this.list = list
    return (this.copy = list.slice())
  }

  /** Whether some call may have seen what another one has done to its list. */
  isSpoilt(): boolean {
    this.compare()
    return this.hasChangedShared
  }

  private compare(): void {
    const { list, copy } = this
    if (this.hasChangedOne || (list.length === copy.length && list.every((one, i) => one === copy[i]))) return
    this.hasChangedOne = true
    this.hasChangedShared = this.calls > trustedAfter
  }
}
