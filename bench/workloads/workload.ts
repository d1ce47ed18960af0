/** A benchmark: an untimed set-up, and a round of operations that is timed repeatedly. */
export interface Workload {
  /** `<group>/<what>[/<size>]`; the group is the file that declares it. */
  readonly name: string
  /** What is counted. */
  readonly unit: string
  /** Operations of one round. */
  readonly operations: number
  /** How many of the things it is about are alive at once: memory is then given in bytes each. */
  readonly alive?: number
  /**
   * Makes a fresh world; not timed. The function returned is one round: it goes on in that world for `operations`
   * operations, any number of times, and returns a number that must be finite: proof that it ran.
   */
  prepare(): () => number
}

/** Prepares a workload. @returns one round, which throws when it has no proof that it ran */
export function provenRound(workload: Workload): () => void {
  const round = workload.prepare()
  return () => {
    const proof = round()
    if (!Number.isFinite(proof)) throw new Error(`${workload.name} returned ${proof}: expected a finite number.`)
  }
}
