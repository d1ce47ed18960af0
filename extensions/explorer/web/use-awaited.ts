import { useLayoutEffect, useState } from 'preact/hooks'

/** The result of async work, redone when its inputs change. The last result stays; outdated ones are dropped. */
export function useAwaited<T>(work: () => Promise<T>, inputs: readonly unknown[]): T | undefined {
  const [result, setResult] = useState<T | undefined>()
  // An ordinary effect would wait for the next frame, at each step of loading a page.
  useLayoutEffect(() => {
    let isCurrent = true
    void work().then((found) => isCurrent && setResult(found))
    return () => void (isCurrent = false)
  }, inputs)
  return result
}
