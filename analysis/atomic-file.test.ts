import { spawn, spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { writeWholeFile } from './atomic-file.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-busy-'))
const file = join(folder, 'runs.csv')
const mount = (): boolean => spawnSync('mount', ['--bind', file, file]).status === 0

writeWholeFile(file, 'old')
/** A file that something is mounted on cannot be replaced, as on Windows one that a program has open. */
const mayMount = mount()
if (mayMount) spawnSync('umount', [file])

describe.skipIf(!mayMount)(`a file that is busy${mayMount ? '' : ' (skipped: this user may not mount)'}`, () => {
  beforeAll(() => void mount())
  afterAll(() => {
    spawnSync('umount', [file])
    rmSync(folder, { recursive: true })
  })

  it('is replaced as soon as it is free; when it stays busy, the message says so and nothing is left behind', () => {
    // The second of patience passes in three attempts.
    let now = performance.now()
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 400))
    onTestFinished(() => clock.mockRestore())
    expect(() => writeWholeFile(file, 'new')).toThrow(
      `Cannot write ${file}: another program has the file open. Close it`,
    )
    clock.mockRestore()
    expect(readdirSync(folder)).toEqual(['runs.csv'])
    spawn('sh', ['-c', 'sleep 0.2; umount "$0"', file])
    writeWholeFile(file, 'new')
    expect(readFileSync(file, 'utf8')).toBe('new')
  })
})
