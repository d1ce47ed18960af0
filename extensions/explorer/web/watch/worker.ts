// The web worker for watching one run. An `Order` moves the run to a time or an event, and is answered with a snapshot
// to draw. A `HistoryOrder` simulates the whole run, and is answered with its time series, repeatedly as they grow.
// A `NetworkOrder` is answered with the network at a time.

import { replicationOf } from '../../../../experiments/study/design/plan.ts'
import { brokenFrame, type HistoryOrder, type HistoryReply, type Order } from '../../workers/protocol.ts'
import type { NetworkWatcher } from '../../workers/network/network-watcher.ts'
import type { NetworkOrder } from '../../workers/network/types.ts'
import { overflowOf } from '../../workers/run-task.ts'
import { historyOf } from '../../workers/watch/history.ts'
import { Watcher } from '../../workers/watcher.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import type { Content } from '../catalogue.ts'
import { studyOf } from '../runs/library.ts'

const watcher = new Watcher()
let network: NetworkWatcher | undefined
/** The study of the last order, kept so that it is not parsed again for each snapshot. */
let known: { readonly text: string; readonly study: Study } | undefined

/** Milliseconds between two reports of a history that is not complete. */
const pace = 700

// oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has none
const send = (reply: object): void => postMessage(reply)

async function answer(order: Order | HistoryOrder | NetworkOrder): Promise<object> {
  if (known?.text !== order.study)
    known = { text: order.study, study: await studyOf(JSON.parse(order.study) as Content) }
  const { study } = known
  if ('view' in order) {
    network ??= new (await import('../../workers/network/network-watcher.ts')).NetworkWatcher()
    return network.follow(study, order)
  }
  if (!('wantsHistory' in order)) return watcher.follow(study, order)
  let sentAt = performance.now()
  return historyOf(study.model, replicationOf(study, order.replication), (soFar) => {
    if (performance.now() - sentAt < pace) return
    send(soFar() satisfies HistoryReply)
    sentAt = performance.now()
  })
}

addEventListener('message', ({ data }: MessageEvent<Order | HistoryOrder | NetworkOrder>) => {
  void answer(data)
    .catch((error: unknown) => ({ ...brokenFrame(error), ...overflowOf(error) }))
    .then(send)
})
