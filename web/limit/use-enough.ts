import { useEffect, useRef, useState } from 'preact/hooks'
import type { Executor } from '../../experiments/run/executor/executor.ts'
import { webWorkers } from '../runs/web-workers.ts'
import { type Enough, findEnough, type Shortfall } from './enough.ts'

/** The remedies of a setting, as far as they have been tried. */
export interface Remedies {
  readonly found: readonly Enough[]
  readonly isDone: boolean
  readonly problem?: string
}

const none: Remedies = { found: [], isDone: false }

/** Milliseconds between two looks at whether a pause is over. */
const pace = 200

/**
 * Tries remedies in the background, and stops when it is given another shortfall or none.
 * @param isPaused while the reader waits for other runs, which then have the processors to themselves
 */
export function useEnough(shortfall: Shortfall | undefined, isPaused: boolean): Remedies {
  const paused = useRef(isPaused)
  paused.current = isPaused
  const [latest, setLatest] = useState<Remedies & { readonly of?: Shortfall }>(none)
  useEffect(() => {
    if (shortfall === undefined) return
    const stop = new AbortController()
    const found: Enough[] = []
    const show = (state: Omit<Remedies, 'found'>): void =>
      void (stop.signal.aborted || setLatest({ of: shortfall, found: [...found], ...state }))
    const search = async (): Promise<void> => {
      const workers = webWorkers(JSON.stringify(shortfall.setting.study.content), 'background')
      const patient: Executor = {
        async *execute(specs, signal) {
          while (paused.current && !stop.signal.aborted) await new Promise((resolve) => setTimeout(resolve, pace))
          yield* workers.execute(specs, signal)
        },
      }
      for await (const enough of findEnough(shortfall, patient, stop.signal)) {
        found.push(enough)
        show({ isDone: false })
      }
      show({ isDone: true })
    }
    search().catch((error: Error) => show({ isDone: true, problem: error.message }))
    return () => stop.abort()
  }, [shortfall])
  return latest.of === shortfall ? latest : none
}
