/** Is told what a process returned, by a call: quicker than a process that joins it. */
export interface EndListener<T> {
  /** Called when it has ended. @param value undefined when it was cancelled */
  ended(value: T | undefined): void
}

/** Something that was begun by `sim.begin` and goes on. */
export interface Begun<T> {
  /** Who is told of its end: a call that is quicker than a process which joins it. */
  listener: EndListener<T> | undefined
  /** Whether it is over, and what it returned. */
  readonly done: boolean
  readonly value: unknown
  /** Gives it up; its listener is told of undefined. */
  cancel(): void
  /** Is told that its listener has no use for it any more but to count its end: one who waits may be kept in fewer bytes from then on. */
  orphan?(): void
}
