/** A job in a `FinishHeap`. */
export interface Finishing {
  /** If two jobs finish at the same time, the job with the lower number is first. */
  number: number
}

/** A binary min-heap of jobs by finish time. The times are in an array of their own, so that sifting reads no job. */
export class FinishHeap<Job extends Finishing> {
  size = 0
  /** The first `size` entries. The arrays never shrink, because V8 would free their storage each time they are emptied. */
  private readonly jobs: Job[] = []
  private readonly times: number[] = [NaN]

  /** The job that finishes first; only while `size` > 0. */
  get first(): Job {
    return this.jobs[0]!
  }

  /** Its finish time. */
  get firstTime(): number {
    return this.times[0]!
  }

  /** The jobs, in no particular order. */
  toArray(): Job[] {
    return this.jobs.slice(0, this.size)
  }

  add(job: Job, time: number): void {
    const { jobs, times } = this
    let at = this.size++
    while (at > 0) {
      const parent = (at - 1) >> 1
      if (this.precedes(parent, job, time)) break
      jobs[at] = jobs[parent]!
      times[at] = times[parent]!
      at = parent
    }
    jobs[at] = job
    times[at] = time
  }

  removeFirst(): void {
    const { jobs, times } = this
    const size = --this.size
    const job = jobs[size]!
    const time = times[size]!
    let at = 0
    for (let child = 1; child < size; child = 2 * at + 1) {
      if (child + 1 < size && this.precedes(child + 1, jobs[child]!, times[child]!)) child++
      if (!this.precedes(child, job, time)) break
      jobs[at] = jobs[child]!
      times[at] = times[child]!
      at = child
    }
    jobs[at] = job
    times[at] = time
  }

  /** Whether the entry at a position comes before a job that finishes at `time`. */
  private precedes(at: number, job: Job, time: number): boolean {
    const own = this.times[at]!
    return own < time || (own === time && this.jobs[at]!.number < job.number)
  }
}
