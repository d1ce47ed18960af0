/** The requests of peers to their uploaders, for whole pieces or for blocks. */
export interface Orders {
  /** Starts requesting on a half that has just been unchoked. There must be something to request. */
  begin(half: number): void
  /**
   * What was in flight has arrived.
   * @returns the piece that is complete by it, -1 when none is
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
  /** Halves that have nothing left to wait for, because others sent it: `stop` them. Emptied by the reader. */
  readonly done: number[]
  /** Whether an unchoked half may be idle because requests take a round trip. */
  readonly pauses: boolean
}
