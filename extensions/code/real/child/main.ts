/**
 * The process of one copy of a box in a real run. It runs the bundle with Node's own timers, clocks and sockets.
 * `modules.ts` unpacks the bundle's files, and `sockets.ts` redirects connections to the simulated parts. If its parent
 * dies, it kills itself and its process group.
 * @module
 */
import { subscribe } from 'node:diagnostics_channel'
import { realpathSync, rmSync } from 'node:fs'
import { Script } from 'node:vm'
import type { Job } from '../../../../models/framework/systems/calls/job.ts'
import { type Handler, needsListen, ofExport, servedBy } from '../../box/handlers.ts'
import type { Exports } from '../../box/start-code.ts'
import { hooks } from '../../bundle/bundle.ts'
import { scriptName, stackHere } from '../../bundle/places.ts'
import { responseOf } from '../../network/message.ts'
import { scriptOf } from '../../node/loader.ts'
import { type Cycle, type FromChild, packed, type ChildCall, type CallResult, type ToChild } from '../messages.ts'
import { unpack } from './modules.ts'
import { redirectConnections, redirectServers } from './sockets.ts'

/** Between two reports of the utilisation, ms. */
const interval = 100

/** Reports again and again for what fraction of the time the event loop has been busy. */
function reportUtilisation(send: (level: number) => void): void {
  let before = performance.eventLoopUtilization()
  setInterval(() => {
    const now = performance.eventLoopUtilization()
    send(performance.eventLoopUtilization(now, before).utilization)
    before = now
  }, interval)
}

/** Notes the work of this process from the start of each request to the start of the next. */
class CycleMeter {
  readonly cycles: Cycle[] = []
  /** Both clocks at the start of this request, and the second at the start of this turn, s. */
  private processor = NaN
  private active = NaN
  private turnBegan = NaN
  private turns: number[] | undefined = undefined

  /** Called when bytes come from a part; ends a turn. */
  readonly endTurn = (): void => {
    const now = performance.eventLoopUtilization().active / 1000
    this.turns?.push(now - this.turnBegan)
    this.turnBegan = now
  }

  /** Called at the start of each request; ends the cycle of the previous one. */
  readonly begin = (): void => {
    const { user, system } = process.cpuUsage()
    const processor = (user + system) / 1e6
    this.endTurn()
    if (this.turns !== undefined)
      this.cycles.push([processor - this.processor, this.turnBegan - this.active, this.turns])
    this.processor = processor
    this.active = this.turnBegan
    this.turns = []
  }
}

/** What the code gets of real time for its start before the first request, ms: in a simulated run it takes none. */
const settling = 30

const sendToParent = process.send!.bind(process)
const send = (message: FromChild): void => void sendToParent(message, () => {})
// Code that finds `process.send` would assume that it runs under a process manager.
delete process.send

const parent = process.ppid
const [temporary = ''] = process.argv.splice(2)
/** Called when the parent is gone: removes the temporary folder, and kills this process and its group. */
function endAll(): void {
  try {
    rmSync(temporary, { recursive: true, force: true })
  } finally {
    process.kill(process.platform === 'win32' ? process.pid : -process.pid, 'SIGKILL')
  }
}
process.on('disconnect', endAll)

let steps = 0
/**
 * A hook that the bundled code calls as it runs. Code in an endless loop never gets the `disconnect` event, so every
 * 2^24 calls this checks whether the parent is gone.
 */
function step(): void {
  if ((++steps & 0xffffff) === 0 && process.ppid !== parent) endAll()
}

function refuse(what: string, remedy: string): never {
  send({ kind: 'refused', what, remedy, stack: stackHere() })
  throw new Error(`The code ${what}.`)
}

let served: Exports = {}
let responders: Exports = {}
let meter: CycleMeter | undefined
const handlers = new Map<string, Handler>()

/** Receives the exports of the user's code, and tells the parent which of them can serve requests. */
function handOver(exports: Exports): void {
  served = servedBy(exports)
  const kinds = Object.entries(served).map(([name, one]) => [name, needsListen(one)])
  // After the news of any server that is about to listen.
  setImmediate(() => send({ kind: 'exports', needsListen: Object.fromEntries(kinds) }))
}

/** Receives the user's functions that supply the responses of simulated parts, and tells the parent their names. */
function respond(exports: Exports): void {
  responders = { ...(exports['default'] as object), ...exports }
  send({ kind: 'responders', names: Object.keys(responders).filter((name) => typeof responders[name] === 'function') })
}

function start({ bundle, port, isMetered }: Extract<ToChild, { kind: 'start' }>): void {
  if (isMetered) subscribe('http.server.request.start', (meter = new CycleMeter()).begin)
  redirectConnections(port, meter?.endTurn)
  redirectServers(send)
  // Node loads its `fetch` when it is first used, which would delay the first requests.
  void new Response()
  const given = {
    ...unpack(bundle, realpathSync(temporary), refuse).names,
    [hooks.step]: step,
    [hooks.bind]: (callback: unknown) => callback,
    [hooks.handOver]: handOver,
    [hooks.respond]: respond,
  }
  const script = new Script(scriptOf(bundle, Object.keys(given)), { filename: scriptName(bundle), lineOffset: -1 })
  const run = (script.runInThisContext() as (...all: unknown[]) => () => Promise<void>)(...Object.values(given))
  run().catch((error: unknown) => send({ kind: 'failed', how: 'start', thrown: packed(error) }))
  setTimeout(() => {
    send({ kind: 'ready' })
    if (!isMetered) reportUtilisation((level) => send({ kind: 'utilisation', level }))
  }, settling)
}

async function answer(question: ChildCall): Promise<CallResult> {
  if (question.kind === 'cycles') return { value: meter!.cycles }
  const { name } = question
  if (question.kind === 'listen') {
    await (served[name] as { listen(port: number): unknown }).listen(3000)
    return {}
  }
  if (question.kind === 'respond') {
    const value = await (responders[name] as (request: object) => unknown)(question.request)
    if (value instanceof Response) return { response: await responseOf(value) }
    return value instanceof Error ? { value: new Error(value.message) } : { value }
  }
  meter?.begin()
  const { request, isSent } = question
  const job = { ...question.job, payload: isSent ? { request } : undefined } as Job
  if (!handlers.has(name)) handlers.set(name, ofExport(served[name]))
  return await new Promise((resolve, fail) =>
    handlers.get(name)!(job, () => request, { answer: (response) => resolve({ response }), fail }),
  )
}

process.on('message', (message: ToChild) => {
  if (message.kind === 'start') return start(message)
  const reply = (result: CallResult): void => send({ kind: 'result', id: message.id, ...result })
  answer(message)
    .then(reply)
    .catch((error: unknown) => reply({ thrown: packed(error) }))
})

process.on('uncaughtException', (error, how) => {
  if (process.listenerCount('uncaughtException') === 1) send({ kind: 'failed', how, thrown: packed(error) })
})
