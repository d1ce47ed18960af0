/**
 * Executes the runs of a system with the user's code for the explorer, in threads of the server.
 * It does not use the `WorkerPool` of experiments/run/executor, which gives one answer to a message, reuses the thread
 * that has been idle longest, and ends a thread after a minute without work. Here a message has a stream of replies,
 * and a thread keeps the state of a watched run: the next order must reach the same thread, however long the reader
 * pauses. The page limits the number of its requests, so there is no queue either.
 * @module
 */
import { on } from 'node:events'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { join } from 'node:path'
import { text as textOfStream } from 'node:stream/consumers'
import { Worker } from 'node:worker_threads'
import type { OwnFile } from '../workers/own-file.ts'
import type { ThreadModel, ThreadReply } from '../workers/thread.ts'
import { compiledRoot } from '../../../models/framework/package-root.ts'
import type { Study } from '../../../experiments/study/study.ts'
import { filesOfRun } from '../../../models/framework/parameters/programs.ts'
import { textOfValue } from '../../../models/framework/parameters/data/input-texts.ts'
import { hiddenIn } from '../../../experiments/inputs/hidden-values.ts'
import { hasLocalHost } from './serve-page.ts'

type Handler = (request: IncomingMessage, response: ServerResponse) => void
type Subject = Pick<Study['content'], 'system' | 'faults' | 'defaults' | 'zones'>

/** The longest message, in bytes. */
const longest = 2 ** 20

const subjectText = ({ system, faults, defaults, zones }: Subject): string =>
  JSON.stringify([system, faults, defaults, zones])

/**
 * Answers the messages that a page would send to a worker, in threads of this process: each message is a POST, and each line of the
 * response a reply. The threads have the model and the policies of this study, and no others.
 */
export function runForPage({ model, content, file }: Study, own: readonly OwnFile[] = []): Handler {
  const program = model.program!
  const policies = own.filter(({ kind }) => kind === 'policy')
  const hidden = hiddenIn(textOfValue(program)!).map((value) => [value, value])
  const files = filesOfRun(Object.fromEntries([...policies.map((one) => [one.name, one.file]), ...hidden]), program)!
  const workerData: ThreadModel = { name: model.name, program, policies, files }
  // The last one in is the first out, so that the orders for a watched run come to the thread that has it.
  const idle: Worker[] = []
  const answer = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const message = await textOfStream(request)
    const asked = JSON.parse((JSON.parse(message) as { study: string }).study) as Subject
    if (subjectText(asked) !== subjectText(content))
      return void response
        .writeHead(409)
        .end(`This server runs code only in the system of ${file} as it was when the server started.`)
    const thread =
      idle.pop() ??
      new Worker(join(compiledRoot, 'extensions', 'explorer', 'workers', 'thread.js'), { workerData, execArgv: [] })
    // A run that the page no longer waits for would hold up the next ones.
    const gone = new AbortController()
    response.on('close', () => gone.abort())
    thread.postMessage(message, [])
    try {
      for await (const [reply] of on(thread, 'message', gone) as AsyncIterable<[ThreadReply]>) {
        response.write(`${reply.text}\n`)
        if (reply.isLast) break
      }
    } catch (error) {
      void thread.on('error', () => {}).terminate()
      throw error
    }
    // The server, not an idle thread, keeps the process alive.
    thread.unref()
    idle.push(thread)
    response.end()
  }
  return (request, response) => {
    response.setHeader('content-type', 'text/plain; charset=utf-8')
    if (!isFromPage(request)) return void response.writeHead(403).end()
    if (!(Number(request.headers['content-length']) <= longest)) return void response.writeHead(413).end()
    answer(request, response).catch((error: Error) => {
      if (response.headersSent) response.destroy()
      else response.writeHead(500).end(`The run has stopped: ${error.message}`)
    })
  }
}

/** Guards against cross-site requests: other sites can send requests to this machine too. */
function isFromPage(request: IncomingMessage): boolean {
  return (
    request.method === 'POST' && hasLocalHost(request) && request.headers.origin === `http://${request.headers.host}`
  )
}
