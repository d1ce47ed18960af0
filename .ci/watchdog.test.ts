import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { scratchFolder } from '../analysis/scratch-folder.ts'
import { packageRoot } from '../models/catalogue/package-root.ts'

it('names a file that blocks its process, and ends the run', { tags: 'long' }, () => {
  using folder = scratchFolder('watchdog')
  writeFileSync(
    join(folder.path, 'stuck.test.mjs'),
    `import { spawnSync } from 'node:child_process'\nit('waits', () => void spawnSync('sleep', ['600']))`,
  )
  const [vitest, watchdog] = ['node_modules/vitest/vitest.mjs', '.ci/watchdog.js'].map((one) => join(packageRoot, one))
  const { status, stderr } = spawnSync(process.execPath, [vitest!, 'run', '--globals', `--reporter=${watchdog}`], {
    cwd: folder.path,
    env: { ...process.env, MEANWHILE_HANG_SECONDS: '10' },
    encoding: 'utf8',
    timeout: 50_000,
  })
  expect(stderr).toContain('stuck.test.mjs has ended for 10 s')
  expect(status).toBe(124)
  const id = /^ *(\d+) .* sleep 600$/m.exec(stderr)![1]!
  // A killed process is a zombie until it is reaped.
  expect(spawnSync('ps', ['-o', 'stat=', id], { encoding: 'utf8' }).stdout).toMatch(/^(Z|$)/)
})
