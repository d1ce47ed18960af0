import { spawn } from 'node:child_process'
import fs, { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { lockFolder } from './lock.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'meanwhile-lock-'))
})
afterEach(() => {
  rmSync(folder, { recursive: true, force: true })
})

/** A process that has ended but is not yet forgotten: its parent does not ask how it ended. */
async function zombie(): Promise<{ pid: number; forget: () => void }> {
  const parent = spawn('sh', ['-c', 'sleep 0 & echo $!; exec sleep 20'], { stdio: ['ignore', 'pipe', 'ignore'] })
  const pid = await new Promise<number>((resolve) => {
    parent.stdout.once('data', (text: Buffer) => resolve(Number(text.toString())))
  })
  await new Promise((resolve) => setTimeout(resolve, 200))
  return { pid, forget: () => parent.kill() }
}

describe('the lock of a results folder', () => {
  it('is refused, after a moment, while a living process holds it, and free when given back', () => {
    const release = lockFolder(folder)
    // The wait of 2000 ms passes in three attempts.
    let now = performance.now()
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 700))
    onTestFinished(() => clock.mockRestore())
    expect(() => lockFolder(folder)).toThrow(`is in use by another sweep (process ${process.pid} on ${hostname()})`)
    release()
    lockFolder(folder)()
  })

  it.each(['EISDIR', 'EPERM'])('works where a hard link fails with %s, as on exFAT', (code) => {
    const link = vi.spyOn(fs, 'linkSync').mockImplementation(() => {
      throw Object.assign(new Error('No links here.'), { code })
    })
    syncBuiltinESMExports()
    onTestFinished(() => {
      link.mockRestore()
      syncBuiltinESMExports()
    })
    const release = lockFolder(folder)
    expect([link.mock.calls.length, existsSync(join(folder, 'journal.lock'))]).toEqual([1, true])
    release()
  })

  it.runIf(existsSync('/proc/self/stat'))(
    'is taken over from a process that was killed but is not yet forgotten',
    async () => {
      const { pid, forget } = await zombie()
      try {
        writeFileSync(join(folder, 'journal.lock'), JSON.stringify({ pid, host: hostname(), started: null }))
        lockFolder(folder)()
      } finally {
        forget()
      }
    },
  )
})
