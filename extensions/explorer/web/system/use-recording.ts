import { useEffect, useReducer, useRef } from 'preact/hooks'
import { replicationOf } from '../../../../experiments/study/design/plan.ts'
import type { Recording, RecordingReply, RecordingTask } from '../../workers/recording/recording.ts'
import { needsNode } from '../runs/node-worker.ts'
import { debounceMs, poolOf } from '../runs/pool.ts'
import type { Setting } from '../setting/setting.ts'

/**
 * The recording of a setting: time series of the load on each part and call in one replication. Until it is complete,
 * that of an earlier setting.
 */
export interface Recorded {
  /** The recording of a whole run. */
  readonly recording: Recording | undefined
  /** Whether it belongs to an earlier setting. */
  readonly isOld: boolean
  /** The start of the present setting's run, while that is under way or if it has broken off. */
  readonly soFar?: Recording | undefined
}

/** A recording that is under way, or done. */
interface Entry extends RecordingReply {
  readonly listeners: Set<() => void>
  readonly stop?: () => void
}

/** Recordings that are kept, so that going back to a setting takes no run. */
const most = 8

const entries = new Map<string, Entry>()

/**
 * Hands over a recording that was made elsewhere, by `record`.
 * @param key of its setting
 */
export function seedRecording(key: string, recording: Recording): void {
  entries.get(key)?.stop?.()
  update(key, { recording, isLast: true })
}

function update(key: string, reply: RecordingReply): void {
  const { listeners = new Set<() => void>(), stop } = entries.get(key) ?? {}
  entries.set(key, { ...reply, listeners, ...(stop && !reply.isLast && { stop }) })
  for (const notify of listeners) notify()
}

/**
 * Records in a worker.
 * @returns what stops it
 */
function start({ study, key, replication = 0 }: Setting): () => void {
  const text = JSON.stringify(study.content)
  const over = new AbortController()
  const take = (reply: RecordingReply): boolean => {
    update(key, reply)
    return reply.isLast
  }
  const timer = setTimeout(() => {
    const task: RecordingTask = { study: text, spec: replicationOf(study, replication), records: true }
    poolOf(needsNode(text))
      .ask(task, 'picture', take, over.signal)
      // The study's own runs meet the same problem, and say what it is.
      .catch(() => update(key, { isLast: true }))
  }, debounceMs)
  return () => {
    clearTimeout(timer)
    over.abort()
  }
}

/** @returns what ends the listening, and with the last listener a run that is under way */
function listen(setting: Setting, notify: () => void): () => void {
  const { key } = setting
  if (!entries.has(key)) entries.set(key, { isLast: false, listeners: new Set(), stop: start(setting) })
  const { listeners } = entries.get(key)!
  listeners.add(notify)
  for (const [other, entry] of entries) if (entries.size > most && entry.listeners.size === 0) entries.delete(other)
  return () => {
    listeners.delete(notify)
    const { stop, isLast, recording } = entries.get(key)!
    if (listeners.size > 0 || (isLast && recording !== undefined)) return
    stop?.()
    entries.delete(key)
  }
}

/** Records a setting once, however many components ask for it. */
export function useRecording(setting: Setting | undefined): Recorded {
  const [, refresh] = useReducer<number, void>((count) => count + 1, 0)
  const last = useRef<Recording | undefined>(undefined)
  const entry = setting && entries.get(setting.key)
  useEffect(() => {
    if (setting?.study.model.system === undefined) return
    if (entries.get(setting.key) !== entry) refresh()
    return listen(setting, () => refresh())
  }, [setting?.key])
  const { recording, isLast = false } = entry ?? {}
  const isWhole = recording !== undefined && recording.isPartial !== true
  if (isLast) last.current = isWhole ? recording : undefined
  return {
    recording: last.current,
    isOld: !isLast && last.current !== undefined,
    soFar: isWhole ? undefined : recording,
  }
}
