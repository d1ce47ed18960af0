import { useEffect, useState } from 'preact/hooks'
import { webWorkers } from '../runs/web-workers.ts'
import { type Enough, findEnough, type Shortfall } from './enough.ts'

/** The remedies of a setting, as far as they have been tried. */
export interface Remedies {
  readonly found: readonly Enough[]
  readonly isDone: boolean
  readonly problem?: string
}

const none: Remedies = { found: [], isDone: false }

/** Tries remedies in the background, and stops when it is given another shortfall or none. */
export function useEnough(shortfall: Shortfall | undefined): Remedies {
  const [latest, setLatest] = useState<Remedies & { readonly of?: Shortfall }>(none)
  useEffect(() => {
    if (shortfall === undefined) return
    const stop = new AbortController()
    const found: Enough[] = []
    const show = (state: Omit<Remedies, 'found'>): void =>
      void (stop.signal.aborted || setLatest({ of: shortfall, found: [...found], ...state }))
    const search = async (): Promise<void> => {
      const workers = webWorkers(JSON.stringify(shortfall.setting.study.content), () => {})
      for await (const enough of findEnough(shortfall, workers, stop.signal)) {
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
