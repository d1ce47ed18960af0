import { useEffect, useState } from 'preact/hooks'
import type { RunRecord } from '../../analysis/record.ts'
import { findingsOf } from '../../experiments/run/sweep/findings.ts'
import { runStudy } from '../../experiments/run/sweep/run-study.ts'
import type { Content } from '../catalogue.ts'
import { studyOf } from '../runs/library.ts'
import { webWorkers } from '../runs/pool.ts'
import type { Swept } from './published.ts'

/** A sweep on the page, as far as it has come. */
export interface Sweeping {
  readonly state: 'none' | 'running' | 'stopped' | 'done' | 'failed'
  /** What the runs so far have found; undefined before the first. */
  readonly swept?: Swept | undefined
  /** Runs that are done, and of how many; 0 until that is known. */
  readonly done: number
  readonly total: number
  /** Share of the simulated time that is done. Only long runs report it. */
  readonly share?: number
  readonly problem?: string
}

/** Milliseconds from a change to the start of its sweep, so that the runs of the setting itself start first. */
const rest = 250
/**
 * Least milliseconds between two updates of the results. The gap grows so that updates take at most a tenth of the
 * time.
 */
const pace = 200

async function sweep(content: Content, signal: AbortSignal, update: (news: Partial<Sweeping>) => void): Promise<void> {
  const study = await studyOf(content)
  if (signal.aborted) return
  const runs: RunRecord[] = []
  let nextLook = 0
  const look = (news: () => Partial<Sweeping>): void => {
    const start = performance.now()
    if (start < nextLook) return
    update(news())
    nextLook = start + Math.max(pace, 10 * (performance.now() - start))
  }
  let counts = { done: 0, total: 0 }
  const soFar = (): Partial<Sweeping> =>
    runs.length === 0 ? {} : { ...counts, swept: { content, study, findings: findingsOf(study, runs) } }
  const { findings } = await runStudy(study, {
    // Saved tables have no manifest that could hold another length.
    keepsLength: true,
    signal,
    executor: webWorkers(JSON.stringify(study.content), 'sweep', ({ share }) => look(() => ({ ...soFar(), share }))),
    onRun(run, done, total) {
      runs.push(run)
      counts = { done, total }
      look(soFar)
    },
  })
  update(findings === undefined ? soFar() : { ...counts, state: 'done', swept: { content, study, findings } })
}

/** Runs a study whenever its content changes. Nothing of an earlier content is returned. */
export function useSweep(content: Content | undefined): Sweeping & { stop(): void; restart(): void } {
  const [attempt, setAttempt] = useState(0)
  const key = content && `${attempt} ${JSON.stringify(content)}`
  const [known, setKnown] = useState<Sweeping & { readonly key: string; readonly stop: AbortController }>()
  useEffect(() => {
    if (key === undefined) return
    const stop = new AbortController()
    const update = (news: Partial<Sweeping>): void =>
      setKnown((now) => (now?.stop === stop ? { ...now, ...news } : now))
    const fail = ({ message }: Error): void =>
      void (stop.signal.aborted || update({ state: 'failed', problem: message }))
    setKnown({ key, stop, state: 'running', done: 0, total: 0 })
    const timer = setTimeout(() => void sweep(content!, stop.signal, update).catch(fail), rest)
    return () => {
      clearTimeout(timer)
      stop.abort()
    }
  }, [key])
  const isKnown = key !== undefined && known?.key === key
  return {
    ...(isKnown ? known : { state: key === undefined ? 'none' : 'running', done: 0, total: 0 }),
    stop() {
      known?.stop.abort()
      setKnown((now) => now && { ...now, state: 'stopped' })
    },
    restart: () => setAttempt(attempt + 1),
  }
}
