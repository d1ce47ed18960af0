import type { RunRecord } from '../../analysis/record.ts'
import { exitCodes, note } from './terminal.ts'

/** What ends a command whose runs the user has stopped, unless it has something to say of those that are there. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted'
  /** Partial results of the runs that were in progress. */
  readonly unfinished: readonly RunRecord[]

  constructor(done: number, total: number, unfinished: readonly RunRecord[]) {
    super(`Stopped after ${done} of ${total} runs.`)
    this.unfinished = unfinished
  }
}

/**
 * Runs a task that the first ^C (or SIGTERM) aborts gracefully; a second one exits at once.
 * @param what the message printed at the first
 */
export async function interruptible<T>(task: (signal: AbortSignal) => Promise<T>, what?: string): Promise<T> {
  const { signal, forget } = interruption(what)
  try {
    return await task(signal)
  } finally {
    forget()
  }
}

/** A signal that ^C aborts, and what has ^C end the command again. */
export function interruption(what = 'Stopping'): { readonly signal: AbortSignal; readonly forget: () => void } {
  const controller = new AbortController()
  const listener = (): void => {
    if (controller.signal.aborted) process.exit(exitCodes.interrupted)
    note(`\n${what}; ^C again to stop at once.`)
    controller.abort()
  }
  process.on('SIGINT', listener)
  process.on('SIGTERM', listener)
  const forget = (): void => {
    process.off('SIGINT', listener)
    process.off('SIGTERM', listener)
  }
  return { signal: controller.signal, forget }
}

/** For a command that was stopped or has failed: it is over, though the client of a service that is away may still wait. */
export function endSoon(): void {
  setTimeout(() => process.exit(), 100).unref()
}
