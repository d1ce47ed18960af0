/**
 * The rule for the stated errors: the relative error that each cause adds. The numbers minimise an interval score over the first 450
 * random systems of `bench/formulas` with the seed `fit`; those that the fit made small are raised, since few systems bear on them.
 * `inStep` and `closedCopies` are set from single systems.
 */
export const weights = {
  // Of a mean wait: see `doubtOf`.
  always: 0.025,
  service: 0.03,
  arrivals: 0.08,
  irregular: 0.4,
  constant: 0.23,
  inTurn: 0.17,
  compared: 0.2,
  misled: 0.5,
  holding: 0.26,
  heldCopies: 0.05,
  closedCopies: 0.3,
  limited: 0.06,
  shared: 0.17,
  mixed: 0.39,
  parallel: 0.5,
  inStep: 0.45,
  repeated: 0.035,
  rarity: 0.2,
  saturated: 0.12,
  /** Of a rare wait, in service times. */
  floor: 0.06,
  /** The part of the error of the calls that counts again in the wait for a held server. */
  held: 0.2,
  /** Of what a join adds to the slowest branch. */
  fork: 0.18,
  // Of what waits add to a percentile.
  tail: 0.26,
  repeatedTail: 0.14,
  meanInTail: 0.6,
} as const
