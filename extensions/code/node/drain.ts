import { Socket } from 'node:net'
import { runningCode } from '../../../models/framework/model/running-code.ts'

/** Receives the process-wide events that the user's code causes, in place of the real Node process. */
export interface Surroundings {
  /** The constructor of all dates while the code runs. */
  readonly Date: DateConstructor
  /** Its `process.env`. */
  readonly env: Readonly<Record<string, string>>
  /** An exception that nothing has caught. */
  uncaught(error: unknown): void
  /** A promise was rejected and has no handler. */
  unhandled(reason: unknown, promise: Promise<unknown>): void
  /** Code has got hold of a real socket, and tries to connect it. */
  escaped(): never
  /** The copy and the place in its code of the present call: `checkout.2 (checkout.ts:12)`. */
  placeHere(): string
}

/** Runs the callbacks of `process.nextTick` and all promise jobs: see docs/decisions/0005. */
const { _tickCallback: runJobs } = process as unknown as { _tickCallback?: () => void }
const { nextTick } = process
/** Also the prototype of the dates of the code. */
const dates = Date.prototype

let current: Surroundings | undefined
runningCode.placeHere = () => current?.placeHere()

/** The environment of the code that is running; undefined outside of the user's code. */
export const runningEnvironment = (): Surroundings['env'] | undefined => current?.env

function catching(callback: (...given: unknown[]) => void, given: unknown[]): void {
  try {
    callback(...given)
  } catch (error) {
    current!.uncaught(error)
  }
}

/** An exception that left Node's own queue would corrupt its stack of asynchronous contexts, and end the process. */
function guardedNextTick(callback: (...given: unknown[]) => void, ...given: unknown[]): void {
  if (typeof callback !== 'function') nextTick(callback)
  nextTick(catching, callback, given)
}

/** Nothing of the user's code concerns the listeners of the real process, such as those of a test runner. */
function emitInside(event: string, reason: unknown, promise: Promise<unknown>): boolean {
  if (event === 'unhandledRejection') current!.unhandled(reason, promise)
  return true
}

const refuseConnection = (): never => current!.escaped()

/**
 * Runs an action of the user's code, and then synchronously drains the promise jobs and `process.nextTick` callbacks,
 * so that all of it happens within one simulation event. Meanwhile, uncaught errors and attempts to connect a real
 * socket go to `surroundings`.
 */
export function drained(surroundings: Surroundings, action: () => void): void {
  const { emit, nextTick: usual } = process
  const { connect } = Socket.prototype
  const { constructor } = dates
  current = surroundings
  process.nextTick = guardedNextTick as typeof nextTick
  process.emit = emitInside as typeof emit
  Socket.prototype.connect = refuseConnection
  dates.constructor = surroundings.Date
  try {
    try {
      action()
    } catch (error) {
      surroundings.uncaught(error)
    }
    runJobs!()
  } finally {
    Socket.prototype.connect = connect
    dates.constructor = constructor
    process.emit = emit
    process.nextTick = usual
    current = undefined
  }
}

/**
 * @throws unless promises can be settled here and now. V8 runs no promise job from inside another, which is where code is after an `await`.
 */
export function checkDraining(): void {
  if (runJobs === undefined)
    throw new Error(`code cannot be simulated on ${process.title} ${process.version}: it needs Node 26.`)
  let isSettled = false
  void Promise.resolve().then(() => (isSettled = true))
  runJobs()
  if (isSettled) return
  throw new Error(
    'a system with code cannot be simulated by a synchronous call from a module or an async function. Use "await simulateCode(...)" of meanwhile/code, or a study.',
  )
}
