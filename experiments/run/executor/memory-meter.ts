import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { toDigits } from '../../../models/framework/values/numbers.ts'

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

/** Copies that take so many bytes together show what one of them takes. */
const sample = 16 * 1_048_576
/** A look at the heap takes about as long as making a small copy. */
const copiesPerLook = 16

/**
 * Makes a check that is called before each copy of a part is made. It returns an error message as soon as the first
 * copies show that all of them cannot fit.
 * @param limit MiB
 */
export function memoryForecast(limit: number): (part: string, made: number, all: number) => string | undefined {
  /** The first measurement without garbage. */
  let first: { readonly made: number; readonly kept: number } | undefined
  /** Bytes in use at which it measures next; Infinity once the forecast has been made. */
  let due = Infinity
  return (part, made, all) => {
    if (all <= copiesPerLook || made % copiesPerLook !== 0) return undefined
    if (made === 0) [first, due] = [undefined, bytesInUse() + sample]
    if (due === Infinity || bytesInUse() < due) return undefined
    collectGarbage()
    const kept = bytesInUse()
    first ??= { made, kept }
    const grown = kept - first.kept
    due = grown < sample ? kept + 2 * sample : Infinity
    const needed = (kept + (grown * (all - made)) / (made - first.made)) / 1_048_576
    // A system that nearly fits is left to the limit itself.
    if (grown < sample || needed < 1.1 * limit) return undefined
    return `The ${all} copies of ${part}, with what each has for itself, need about ${toDigits(needed, 2)} MiB, and the memory limit of a run is ${limit} MiB. Use fewer copies, or raise --memory.`
  }
}

function bytesInUse(): number {
  const { used_heap_size: heap, external_memory: external } = getHeapStatistics()
  return heap + external
}

let collect: (() => void) | undefined

/** Frees the unused memory of this thread at once. */
export function collectGarbage(): void {
  if (collect === undefined) {
    setFlagsFromString('--expose-gc')
    collect = runInNewContext('gc') as () => void
  }
  collect()
}
