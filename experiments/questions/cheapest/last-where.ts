/** The last integer from `first` to `last` for which something is true, by bisection. It is taken to be true for `first`. */
export function lastWhere(first: number, last: number, isTrue: (value: number) => boolean): number {
  let [low, high] = [first, last]
  while (low < high) {
    const middle = Math.ceil((low + high) / 2)
    if (isTrue(middle)) low = middle
    else high = middle - 1
  }
  return low
}
