import { EventEmitter } from 'node:events'
import type { CodeProcess } from './code-process.ts'

/** Members of objects that all code of a thread shares, and that packages often set. */
const shared: readonly (readonly [object, string])[] = [
  [Error, 'stackTraceLimit'],
  [Error, 'prepareStackTrace'],
  [EventEmitter, 'defaultMaxListeners'],
  [Blob.prototype, 'stream'],
]

let processes = 0
let saved: unknown[] = []

/** From Node 24 on, the stream of a blob waits for the real event loop. `fetch` reads forms with files through it. */
function stream(this: Blob): ReadableStream {
  return new ReadableStream({
    type: 'bytes',
    start: async (controller) => {
      if (this.size > 0) controller.enqueue(new Uint8Array(await this.arrayBuffer()))
      controller.close()
      controller.byobRequest?.respond(0)
    },
  })
}

/** Lends what a thread shares to a process. When the last one has ended, it is as it was before the first. */
export function lendSharedState(host: CodeProcess): void {
  if (processes++ === 0) {
    saved = shared.map(([object, key]) => Reflect.get(object, key) as unknown)
    Blob.prototype.stream = stream
  }
  host.held.add({
    release() {
      if (--processes === 0) shared.forEach(([object, key], i) => Reflect.set(object, key, saved[i]))
    },
  })
}
