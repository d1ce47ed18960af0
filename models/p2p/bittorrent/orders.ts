/** Requests of peers to their uploaders, for whole pieces or blocks. A `half` is one direction of a connection. */
export interface Orders {
  /** Starts requesting on a half that has just been unchoked. There must be something to request. */
  begin(half: number): void
  /**
   * What was in flight has arrived.
   * @returns the piece that this completes, or -1
   */
  arrived(half: number): number
  /** Requests more after an arrival. False if there is nothing left; then `stop` the half. */
  proceed(half: number): boolean
  /** Cancels the requests on a half that are not yet in flight; returns as `stop` does. */
  refuse(half: number): boolean
  /**
   * Cancels all requests on a half, in flight or not.
   * @param arrived whether the data in flight has just arrived
   * @returns whether the receiver must request something again
   */
  stop(half: number, arrived: boolean): boolean
  /** Before `stop`: the receiver keeps what has arrived of the block in flight, as it always does of a whole piece. */
  keepPart(half: number): void
  /** Halves whose requests other uploaders have all satisfied. The caller stops or restarts them and clears this. */
  readonly done: number[]
  /** Whether an unchoked half may be idle because requests take a round trip. */
  readonly pauses: boolean
}
