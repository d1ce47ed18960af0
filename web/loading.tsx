import { useEffect, useState } from 'preact/hooks'

/** How long a setting must stay unchanged before it is run, so that a moving slider starts no runs. */
export const debounceMs = 60

/** The result of async work, redone when its inputs change. The last result stays; outdated ones are dropped. */
export function useAwaited<T>(work: () => Promise<T>, inputs: readonly unknown[]): T | undefined {
  const [result, setResult] = useState<T | undefined>()
  useEffect(() => {
    let isCurrent = true
    void work().then((found) => isCurrent && setResult(found))
    return () => void (isCurrent = false)
  }, inputs)
  return result
}

/** Stands in for a part of the page that could not be fetched. */
export const NotLoaded = () => (
  <p role="alert">This could not be loaded. Check that the server is running, and reload the page.</p>
)
