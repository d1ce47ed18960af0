import { type ChildProcess, fork } from 'node:child_process'
import { join } from 'node:path'
import type { RunSpec } from '../../../experiments/study/design/plan.ts'
import { failedRun } from '../../../experiments/run/executor/run-spec.ts'
import { compiledRoot } from '../../../models/framework/package-root.ts'
import type { ObservedRun, Wanted } from './observed-run.ts'

const main = join(compiledRoot, 'extensions', 'code', 'api', 'run-process-main.js')

/**
 * Executes runs one after the other in a child process, which neither the fake timers nor the mocks of a test runner reach, and whose built-in objects the
 * code may change. Not a thread, for that has the time zone of its process. It uses no timer here, and keeps nobody alive while it is idle.
 */
export class RunProcess {
  private readonly env: Readonly<Record<string, string>>
  private child: ChildProcess | undefined = undefined
  /** Files that the child has: a bundle has megabytes. */
  private readonly sent = new Set<string>()
  private turn: Promise<unknown> = Promise.resolve()
  /** The end of what the child has written to its standard error. */
  private said = ''

  /** @param env variables that differ from those of this process */
  constructor(env: Readonly<Record<string, string>> = {}) {
    this.env = env
  }

  /** Starts the child unless it runs, so that it can load while the code is bundled. */
  start(): ChildProcess {
    if (this.child !== undefined) return this.child
    const child = fork(main, {
      env: { ...process.env, ...this.env },
      execArgv: [],
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    })
    this.sent.clear()
    this.said = ''
    child.stderr?.on('data', (bytes: Buffer) => (this.said = (this.said + bytes.toString()).slice(-4000)))
    const forget = (): void => void (this.child === child && (this.child = undefined))
    child.on('exit', forget).on('error', forget)
    keepAlive(child, false)
    return (this.child = child)
  }

  /**
   * A run during which the child dies has failed; the next gets a new one.
   * @throws if no child can be started
   */
  run(spec: RunSpec, wanted: Wanted): Promise<ObservedRun> {
    const done = this.turn.then(() => this.order(spec, wanted))
    this.turn = done.catch(() => {})
    return done
  }

  private async order(spec: RunSpec, wanted: Wanted): Promise<ObservedRun> {
    const child = this.start()
    const files = Object.keys(spec.files ?? {})
      .filter((name) => !this.sent.has(name))
      .map((name) => [name, spec.files![name]!] as const)
    for (const [name] of files) this.sent.add(name)
    const { promise, resolve, reject } = Promise.withResolvers<ObservedRun>()
    const died = (code: number | null, signal: string | null): void => {
      const why = /^(?:FATAL ERROR|\w*Error)\b.*/m.exec(this.said)?.[0] ?? signal ?? `exit code ${code}`
      resolve({
        record: failedRun(spec, `The process of the run has died: ${why}`),
        events: [],
        story: '',
        escapes: [],
      })
    }
    child.on('message', resolve).on('close', died).on('error', reject)
    keepAlive(child, true)
    try {
      // If it cannot be sent, the child has died.
      child.send([{ ...spec, files: Object.fromEntries(files) }, wanted], () => {})
      return await promise
    } finally {
      child.off('message', resolve).off('close', died).off('error', reject)
      keepAlive(child, false)
    }
  }

  close(): void {
    this.child?.kill()
    this.child = undefined
  }
}

function keepAlive(child: ChildProcess, keeps: boolean): void {
  for (const one of [child, child.channel, child.stderr as unknown as ChildProcess['channel']])
    one?.[keeps ? 'ref' : 'unref']()
}
