/** The thread of `interrupt-watchdog.ts`. */
import { writeSync } from 'node:fs'
import { isatty } from 'node:tty'
import { runInNewContext } from 'node:vm'
import { parentPort, workerData } from 'node:worker_threads'
import { phases } from './interrupt-watchdog-phases.ts'

const phase = workerData as Int32Array<SharedArrayBuffer>

/** Milliseconds that the main thread gets to exit in order after the second ^C. */
const grace = 500
/** Shows the cursor and wraps lines again, which a progress bar has turned off. */
const resetTerminal = '\u001B[?25h\u001B[?7h'

/**
 * Does some work until ^C, which ends only the innermost of these calls.
 * @returns whether ^C has ended it
 */
function isInterrupted(work: () => void): boolean {
  try {
    runInNewContext('work()', { work }, { breakOnSigint: true })
    return false
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_INTERRUPTED') throw error
    return true
  }
}

function waitForEnd(milliseconds = Infinity): void {
  Atomics.wait(phase, 0, phases.watching, milliseconds)
}

function passOn(): void {
  parentPort!.postMessage('SIGINT', [])
}

function watch(): void {
  // The calls are nested, so that the signal is never left to its default between the first ^C and the second.
  const isSecond = isInterrupted(() => {
    if (!isInterrupted(waitForEnd)) return
    passOn()
    waitForEnd()
  })
  if (!isSecond) return
  passOn()
  waitForEnd(grace)
  if (isatty(2)) writeSync(2, `${resetTerminal}\n`)
  // Outside of the scripts the signal has its default effect.
  process.kill(process.pid, 'SIGINT')
}

if (Atomics.compareExchange(phase, 0, phases.starting, phases.watching) === phases.starting) {
  try {
    watch()
  } finally {
    Atomics.store(phase, 0, phases.ended)
    Atomics.notify(phase, 0)
  }
}
