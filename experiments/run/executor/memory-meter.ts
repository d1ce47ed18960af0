import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

/**
 * Makes a check that returns an error message if this thread retains more memory than a run may, typed arrays included.
 * @param limit MiB
 */
export function memoryLimit(limit: number): () => string | undefined {
  const bytes = limit * 1_048_576
  /** Bytes in use at which the check forces a garbage collection, to see how many are really retained. */
  let suspicious = bytes
  return () => {
    if (bytesInUse() < suspicious) return undefined
    collectGarbage()
    const kept = bytesInUse()
    // Collections are slow, so the next one waits until usage has grown by a tenth of the limit.
    suspicious = Math.max(bytes, kept + bytes / 10)
    return kept > bytes ? `the run exceeds its memory limit of ${limit} MiB (see --memory).` : undefined
  }
}

function bytesInUse(): number {
  const { used_heap_size: heap, external_memory: external } = getHeapStatistics()
  return heap + external
}

let collect: (() => void) | undefined

function collectGarbage(): void {
  if (collect === undefined) {
    setFlagsFromString('--expose-gc')
    collect = runInNewContext('gc') as () => void
  }
  collect()
}
