import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

/** For a listener to a run: says when this thread keeps more than a run may, typed arrays included. @param limit MiB */
export function memoryLimit(limit: number): () => string | undefined {
  const bytes = limit * 1_048_576
  /** Bytes in use from which on it is worth to find out how many of them are garbage. */
  let suspicious = bytes
  return () => {
    if (bytesInUse() < suspicious) return undefined
    collectGarbage()
    const kept = bytesInUse()
    // Each collection takes time: the next one is due after as many bytes as would be worth one, not at the next look.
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
