import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { largestArray, scancel } from './commands.ts'

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'meanwhile-slurm-'))
  vi.stubEnv('PATH', folder)
})

afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true })
})

/** Puts a command of Slurm in the way that says and does this. */
function standIn(name: string, script: string): void {
  writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`)
  chmodSync(join(folder, name), 0o755)
}

/** The stand-ins are shell scripts, and Slurm does not run on Windows. */
const onWindows = process.platform === 'win32'

it.skipIf(onWindows).each([
  ['MaxArraySize            = 501', 500],
  ['MaxArraySize            = 501\nSchedulerParameters     = bf_continue,max_array_tasks=40,defer', 40],
  ['MaxArraySize            = 21\nSchedulerParameters     = max_array_tasks=40', 20],
  ['MaxArraySize            = 501\nSchedulerParameters     = (null)', 500],
])('takes the smaller limit of an array: %s', async (config, most) => {
  standIn('scontrol', `echo '${config}'`)
  expect(await largestArray()).toBe(most)
})

it('knows no limit on a machine without scontrol', async () => {
  expect(await largestArray()).toBe(Infinity)
})

it.skipIf(onWindows)('cancels a job whatever the user has set for looks at the queue', async () => {
  standIn('scancel', `/usr/bin/env > '${join(folder, 'seen')}'`)
  vi.stubEnv('SCANCEL_STATE', 'PENDING')
  vi.stubEnv('SCANCEL_INTERACTIVE', '1')
  vi.stubEnv('SLURM_CONF', '/etc/slurm.conf')
  expect(await scancel('12')).toBe(true)
  const seen = readFileSync(join(folder, 'seen'), 'utf8')
  expect(seen).toContain('SLURM_CONF=')
  expect(seen).not.toContain('SCANCEL_')
})
