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
    `import { spawnSync } from 'node:child_process'\nit('waits', () => void spawnSync('sleep', ['12']))`,
  )
  const [vitest, watchdog] = ['node_modules/vitest/vitest.mjs', '.ci/watchdog.js'].map((one) => join(packageRoot, one))
  const { status, stderr } = spawnSync(process.execPath, [vitest!, 'run', '--globals', `--reporter=${watchdog}`], {
    cwd: folder.path,
    env: { ...process.env, MEANWHILE_FILE_SECONDS: '8' },
    encoding: 'utf8',
  })
  expect(stderr).toContain('stuck.test.mjs has not ended after 8 s')
  expect(stderr).toContain('sleep 12')
  expect(status).toBe(124)
})
