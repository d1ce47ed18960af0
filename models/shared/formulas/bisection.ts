/**
 * Where a condition stops holding, between a number at which it holds and a larger one at which it does not.
 * @returns the last numbers on either side; halving 60 times leaves nothing but rounding between them
 */
export function bisect(low: number, high: number, holds: (x: number) => boolean): { low: number; high: number } {
  for (let i = 0; i < 60; i++) {
    const middle = (low + high) / 2
    if (holds(middle)) low = middle
    else high = middle
  }
  return { low, high }
}
