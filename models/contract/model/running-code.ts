/**
 * Lets an observer ask where the user's code is, without importing what runs it, which replaces these functions when it
 * is loaded.
 */
export const runningCode = {
  /** The copy and the place of the present call, `checkout.2 (checkout.ts:12)`; undefined while no such code runs. */
  placeHere: (): string | undefined => undefined,
  /** Whether the caller is a package that a user's program imports, while that is being evaluated. */
  isPackageLoading: (): boolean => false,
}
