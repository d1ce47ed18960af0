/** Lets what watches a run ask for the place in the user's code, without loading what runs such code. That replaces the function when it is loaded. */
export const runningCode = {
  /** The copy and the place of the present call, `checkout.2 (checkout.ts:12)`; undefined while no such code runs. */
  placeHere: (): string | undefined => undefined,
}
