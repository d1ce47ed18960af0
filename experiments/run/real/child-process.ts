import { type ChildProcess, fork } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { largest } from '../../../analysis/extremes.ts'
import type { CodeBundle } from '../../../runtime/bundle/bundle.ts'
import { compiledRoot } from '../../../models/catalogue/package-root.ts'

/** A running process of a copy. */
export interface Child {
  readonly process: ChildProcess
  /** Ends it, with all that it has started, and removes its files. */
  readonly kill: () => void
  /** Settles when it is gone. */
  readonly gone: Promise<void>
}

/**
 * Starts a process for a bundle in an empty temporary folder, with no other environment than that given. It leads a process group of its
 * own, which ^C at the terminal does not reach.
 */
export function startChild({ files }: CodeBundle, env: Readonly<Record<string, string>>): Child {
  const root = mkdtempSync(join(tmpdir(), 'meanwhile-real-'))
  // The code may read files above the folder of its study.
  const depth = largest([0, ...Object.keys(files).map((path) => /^(\.\.\/)*/.exec(path)![0].length / 3)])
  const cwd = join(root, 'app/'.repeat(depth + 1))
  mkdirSync(cwd, { recursive: true })
  const { TZ } = process.env
  const hasGroups = process.platform !== 'win32'
  const child = fork(join(compiledRoot, 'experiments', 'run', 'real', 'child', 'main.js'), [root], {
    cwd,
    env: { ...(TZ !== undefined && { TZ }), ...env },
    execArgv: [],
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    serialization: 'advanced',
    detached: hasGroups,
  })
  const remove = (): void => rmSync(root, { recursive: true, force: true, maxRetries: 3 })
  let isKilled = false
  const kill = (): void => {
    if (isKilled || child.pid === undefined) return
    isKilled = true
    try {
      process.kill(hasGroups ? -child.pid : child.pid, 'SIGKILL')
    } catch {
      // It has ended by itself.
    }
  }
  const leave = (): void => (kill(), remove())
  living.add(leave)
  if (!process.listeners('exit').includes(leaveAll)) process.on('exit', leaveAll)
  const ended = new Promise((resolve) => child.once('exit', resolve).once('error', resolve))
  return { process: child, kill, gone: ended.then(() => (living.delete(leave), leave())) }
}

/** For a command that exits at once, as after a second ^C. */
const living = new Set<() => void>()
const leaveAll = (): void => living.forEach((leave) => leave())
