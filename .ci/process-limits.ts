// Gives every process that a test starts a time limit. Vitest's own limit ends no process, and cannot interrupt a
// synchronous wait for one.
import childProcess, { type ChildProcess } from 'node:child_process'
import { subscribe } from 'node:diagnostics_channel'
import { syncBuiltinESMExports } from 'node:module'

/** The longest time limit of a test. */
const timeout = 1000 * Number(process.env['MEANWHILE_PROCESS_SECONDS'] ?? 600)

/** Changes a synchronous function so that its options have a time limit by default. */
function limit(name: 'spawnSync' | 'execFileSync' | 'execSync'): void {
  const run = childProcess[name] as (...all: unknown[]) => unknown
  const limited = (command: string, ...rest: unknown[]): unknown => {
    const words = rest.filter((one) => Array.isArray(one))
    const options = rest.find((one) => one !== undefined && !Array.isArray(one)) as { timeout?: number } | undefined
    return run(
      command,
      ...words,
      options?.timeout === undefined ? { ...options, timeout, killSignal: 'SIGKILL' } : options,
    )
  }
  Object.assign(childProcess, { [name]: limited })
}

// Vitest loads this file again for each file of tests.
const isDone = Symbol.for('meanwhile.processLimits')
if (!(isDone in globalThis)) {
  Object.assign(globalThis, { [isDone]: true })
  for (const name of ['spawnSync', 'execFileSync', 'execSync'] as const) limit(name)
  syncBuiltinESMExports()

  subscribe('child_process', (message) => {
    const child = (message as { process: ChildProcess }).process
    // A server or a browser serves many tests.
    const timer = setTimeout(() => child.kill('SIGKILL'), 3 * timeout).unref()
    child.once('exit', () => clearTimeout(timer))
  })
}
