import { useEffect, useState } from 'preact/hooks'
import type { HistoryOrder, HistoryReply } from '../../experiments/explorer/protocol.ts'
import { newWorker } from '../runs/node-worker.ts'
import type { Setting } from '../setting/setting.ts'

/** Milliseconds of rest after which a change counts: a slider that moves asks for nothing. */
export const rest = 60
/** Complete histories that are kept. */
const most = 20

const kept = new Map<string, HistoryReply>()

/** The statistics of a setting's run as far as they are known, or why it has none. Never those of another setting. */
export function useHistory(setting: Setting | undefined): HistoryReply | undefined {
  const [latest, setLatest] = useState<{ readonly key: string; readonly reply: HistoryReply } | undefined>()
  const key = setting?.key
  useEffect(() => {
    if (key === undefined || kept.has(key)) return
    let worker: ReturnType<typeof newWorker> | undefined
    const take = (reply: HistoryReply): void => {
      setLatest({ key, reply })
      if ('problem' in reply || reply.done === reply.intervals) worker!.terminate()
      if ('problem' in reply || reply.done < reply.intervals) return
      kept.set(key, reply)
      if (kept.size > most) kept.delete(kept.keys().next().value!)
    }
    const timer = setTimeout(() => {
      const { study, replication = 0 } = setting!
      worker = newWorker('watch', false)
      worker.addEventListener('message', ({ data }: MessageEvent<HistoryReply>) => take(data))
      worker.addEventListener('error', () => take({ problem: 'A web worker has stopped.' }))
      const order: HistoryOrder = { study: JSON.stringify(study.content), replication, wantsHistory: true }
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has none
      worker.postMessage(order)
    }, rest)
    return () => {
      clearTimeout(timer)
      worker?.terminate()
    }
  }, [key])
  return key === undefined ? undefined : (kept.get(key) ?? (latest?.key === key ? latest.reply : undefined))
}
