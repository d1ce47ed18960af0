/**
 * A part that counts the jobs inside it and can say when one has left. Recovery from a fault can be measured on a plain number too, but that
 * takes an accessor on the object itself, which makes V8 look up all its fields in a hash table from then on.
 */
export class Occupied {
  /** Called after the number of jobs has fallen. */
  onFall: (() => void) | undefined = undefined
  private jobsInside = 0

  /** Jobs inside it: what balancers compare. */
  get inside(): number {
    return this.jobsInside
  }

  set inside(jobs: number) {
    const falls = jobs < this.jobsInside
    this.jobsInside = jobs
    if (falls) this.onFall?.()
  }
}
