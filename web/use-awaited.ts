import { useEffect, useState } from 'preact/hooks'

/** What some work comes to, done again when its inputs change. The last result stays until the next; outdated ones are dropped. */
export function useAwaited<T>(work: () => Promise<T>, inputs: readonly unknown[]): T | undefined {
  const [result, setResult] = useState<T | undefined>()
  useEffect(() => {
    let isCurrent = true
    void work().then((found) => isCurrent && setResult(found))
    return () => void (isCurrent = false)
  }, inputs)
  return result
}
