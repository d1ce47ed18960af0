import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { largest } from '../../../../models/framework/values/extremes.ts'
import type { RunRecord } from '../../../../analysis/record.ts'
import type { TaskRecord } from '../../workers/run-task.ts'
import { NeedsNode } from '../runs/node-worker.ts'
import { debounceMs, webWorkers } from '../runs/pool.ts'
import type { Baseline, Setting } from '../setting/setting.ts'
import { problemInWords, type Run, runOf, type Series, seriesSpecs } from './run.ts'

/** The runs of a setting, as far as they have come. */
export interface Runs {
  /** The first replication, then the others that have succeeded, in their order. */
  readonly series: readonly Series[]
  /** The index of each of them in `seriesSpecs`. */
  readonly indexes: readonly number[]
  readonly done: number
  readonly total: number
  /** Why the first run that failed has no result, and what to do about it. */
  readonly problem: string | undefined
}

/** The cached runs of one setting, shared by all components that show it. */
interface Entry {
  /** By the index of a run in `seriesSpecs`: its series, or why it has none. */
  readonly results: Map<number, Series | string>
  /** The callback of each subscriber, and how many replications it wants. */
  readonly subscribers: Map<() => void, number>
  work?: { readonly stop: AbortController; readonly upTo: number } | undefined
}

/** Settings whose runs are kept; one takes some hundred kilobytes. */
const mostKept = 30

/** By the key of the setting, the least recently wanted first. */
const entries = new Map<string, Entry>()

/** The rollouts of each run, by its series. */
const rolloutsOf = new WeakMap<Series, RunRecord['rollouts']>()

function entryOf(key: string): Entry {
  const entry = entries.get(key) ?? { results: new Map(), subscribers: new Map() }
  entries.delete(key)
  entries.set(key, entry)
  for (const [old, { subscribers }] of entries)
    if (entries.size > mostKept && subscribers.size === 0) entries.delete(old)
  return entry
}

/** Supplies the first replication of a setting, which then needs no worker. */
export function keepFirstRun({ key }: Setting, series: Series): void {
  entryOf(key).results.set(0, series)
}

/** Starts the runs that are wanted and missing, and stops those that nobody wants any more. */
function reconcile(setting: Setting, entry: Entry): void {
  const { results, subscribers, work } = entry
  const wanted = largest([0, ...subscribers.values()])
  if (work !== undefined && work.upTo <= wanted) return
  work?.stop.abort()
  entry.work = undefined
  // The first replication runs alone, so that its curve appears sooner. If it fails, the others are not started.
  const upTo = typeof results.get(0) === 'object' ? wanted : Math.min(1, wanted)
  const all = seriesSpecs(setting.study, setting.replication)
  const indexOf = (replication: number): number => all.findIndex((spec) => spec.replication === replication)
  const specs = all.filter((_, index) => index < upTo && !results.has(index))
  if (specs.length === 0) return
  const stop = new AbortController()
  entry.work = { stop, upTo }
  const take = (replication: number, result: Series | string): void => {
    results.set(indexOf(replication), result)
    for (const notify of subscribers.keys()) notify()
  }
  const run = async (): Promise<void> => {
    try {
      const executor = webWorkers(JSON.stringify(setting.study.content), upTo === 1 ? 'picture' : 'further curves')
      const records: AsyncIterable<TaskRecord> = executor.execute(specs, stop.signal)
      for await (const { replication, series, rollouts, error, overflow } of records) {
        if (series !== undefined) rolloutsOf.set(series, rollouts)
        take(replication, series ?? problemInWords(error!, overflow))
      }
    } catch (error) {
      const problem = error instanceof NeedsNode ? error.message : problemInWords((error as Error).message)
      for (const { replication } of specs)
        if (!stop.signal.aborted && !results.has(indexOf(replication))) take(replication, problem)
    }
    if (stop.signal.aborted) return
    entry.work = undefined
    reconcile(setting, entry)
  }
  void run()
}

/** Runs the first replications of a setting as time series. Those of recent settings are there at once. */
export function useRuns(setting: Setting | undefined, most: number): Runs {
  const [, setChanges] = useState(0)
  const total = Math.min(most, setting?.study.description.replications ?? 0)
  useLayoutEffect(() => {
    if (setting === undefined) return
    const entry = entryOf(setting.key)
    const notify = (): void => setChanges((count) => count + 1)
    entry.subscribers.set(notify, total)
    const timer = setTimeout(() => reconcile(setting, entry), debounceMs)
    // The first setting of a visit comes from no slider.
    if (entries.size === 1) reconcile(setting, entry)
    return () => {
      clearTimeout(timer)
      entry.subscribers.delete(notify)
      reconcile(setting, entry)
      // A failure may be that of a worker or of the server: coming back tries again.
      if (entry.subscribers.size === 0)
        for (const [replication, result] of entry.results)
          if (typeof result === 'string') entry.results.delete(replication)
    }
  }, [setting?.key, total])
  const results = Array.from({ length: total }, (_, i) => entries.get(setting!.key)?.results.get(i))
  return {
    series: typeof results[0] === 'object' ? results.filter((result) => typeof result === 'object') : [],
    indexes: results.flatMap((result, i) => (typeof result === 'object' ? i : [])),
    done: results.filter((result) => result !== undefined).length,
    total,
    problem: results.find((result) => typeof result === 'string'),
  }
}

/** The runs that are drawn: those of a setting, and one of the baseline, the setting that it is compared with. */
export interface Shown {
  readonly setting: Setting
  /** The first replication, then the others. */
  readonly runs: readonly Run[]
  /** The first replication of the baseline. */
  readonly before: (Pick<Baseline, 'label' | 'otherLabel'> & { readonly run: Run }) | undefined
  /** Whether another setting was drawn before this one. */
  readonly isChanged: boolean
}

/** Adds the disturbances and symptoms to the time series of each run. */
function useExplained(setting: Setting | undefined, { series, indexes }: Runs): Run[] {
  return useMemo(() => {
    const specs = series.length === 0 ? [] : seriesSpecs(setting!.study, setting!.replication)
    return series.map((one, i) => runOf(setting!.study.model, specs[indexes[i]!]!, one, rolloutsOf.get(one)))
  }, [setting?.key, series.length])
}

/** The runs of a setting as soon as its first is there; until then those of the setting before. */
export function useShown(setting: Setting, baseline: Baseline | undefined, most: number): [Shown | undefined, Runs] {
  const progress = useRuns(setting, most)
  const runs = useExplained(setting, progress)
  const [run] = useExplained(baseline, useRuns(baseline, 1))
  const last = useRef<Shown | undefined>(undefined)
  last.current = useMemo(() => {
    const old = last.current
    if (runs.length === 0) return old
    const before = baseline && run && { label: baseline.label, otherLabel: baseline.otherLabel, run }
    return { setting, runs, before, isChanged: old !== undefined && (old.isChanged || old.setting.key !== setting.key) }
  }, [runs, run, baseline?.label, baseline?.otherLabel])
  return [last.current, progress]
}
