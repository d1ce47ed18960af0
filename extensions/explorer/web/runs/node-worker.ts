import { messageOf, messageText } from '../../workers/protocol.ts'
import { isCodeBox } from '../../../../experiments/study/system/code-box.ts'
import type { Content } from '../catalogue.ts'

/** What the page needs of a worker. */
export type AnyWorker = Pick<Worker, 'addEventListener' | 'terminate'> & { postMessage(message: unknown): void }

/**
 * Which worker: `worker` does whole runs, `watch` steps through one. It names both the script and the server's path.
 */
type Job = 'worker' | 'watch'

const remedy = 'Save the study file next to the code, and open it with: meanwhile explore study.yaml'

/** The code of a system cannot be run from this page. */
export class NeedsNode extends Error {
  constructor(reason = 'This system has a box of code, which runs in Node and not in a browser.') {
    super(`${reason} ${remedy}`)
  }
}

/** @param study its content, as text */
export const needsNode = (study: string): boolean =>
  Object.values((JSON.parse(study) as Content).system ?? {}).some(isCodeBox)

const start = (job: Job): Worker => new Worker(new URL(`${job}.js`, document.baseURI), { type: 'module' })

const spare: Record<Job, Worker[]> = { worker: [], watch: [] }

/** Whether the curve and the diagram of a system can each have a core, beside the page. */
export const hasCoresForBoth = globalThis.navigator?.hardwareConcurrency > 2

/** Starts the workers of a picture ahead of their tasks, so that they load while the study does. */
export function prepareWorkers(job: Job, content: Content): void {
  while (spare[job].length < (hasCoresForBoth || job === 'watch' ? 2 : 1)) {
    const worker = start(job)
    // One that has failed to load would never answer.
    worker.addEventListener('error', () => (spare[job] = spare[job].filter((other) => other !== worker)))
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker has none
    if (job === 'worker') worker.postMessage({ study: JSON.stringify(content) })
    spare[job].push(worker)
  }
}

export const newWorker = (job: Job, isInNode: boolean): AnyWorker =>
  isInNode ? (new NodeWorker(job) as AnyWorker) : (spare[job].shift() ?? start(job))

/** Stands in for a worker: the server of `meanwhile explore` answers its messages. */
class NodeWorker extends EventTarget {
  private readonly job: Job
  private readonly stop = new AbortController()

  constructor(job: Job) {
    super()
    this.job = job
  }

  /** Posts the message to the server. Each line of the response becomes a `message` event. */
  postMessage(message: unknown): void {
    this.ask(message).catch((error: Error) => {
      if (!this.stop.signal.aborted) this.dispatchEvent(new ErrorEvent('error', { error }))
    })
  }

  terminate(): void {
    this.stop.abort()
  }

  private async ask(message: unknown): Promise<void> {
    // A published page sends the study nowhere.
    if (!['127.0.0.1', 'localhost'].includes(location.hostname)) throw new NeedsNode()
    const options = { method: 'POST', body: messageText(message), signal: this.stop.signal }
    const response = await fetch(new URL(`node/${this.job}`, document.baseURI), options).catch(() => {
      throw new NeedsNode('The server that runs the code does not answer.')
    })
    if (response.status === 409) throw new NeedsNode(await response.text())
    if (response.status === 500) throw new Error(await response.text())
    if (!response.ok) throw new NeedsNode()
    const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader()
    let rest = ''
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
      const lines = (rest + piece.value).split('\n')
      rest = lines.pop()!
      for (const line of lines) this.dispatchEvent(new MessageEvent('message', { data: messageOf(line) }))
    }
  }
}
