/**
 * Lets an observer ask where the user's code is, without importing the run-time, which replaces this function when it
 * is loaded.
 */
export const runningCode = {
  /** The copy and the place of the present call, `checkout.2 (checkout.ts:12)`; undefined while no such code runs. */
  placeHere: (): string | undefined => undefined,
}
