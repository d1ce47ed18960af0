import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { distRoot } from '../../models/framework/package-root.ts'

it('writes no colours into a log, even under FORCE_COLOR', () => {
  const env = { ...process.env, FORCE_COLOR: '1', NO_COLOR: undefined }
  const { stderr } = spawnSync(process.execPath, [join(distRoot, 'cli/main.js'), 'run', 'none'], { env })
  expect(String(stderr)).toMatch(/^error: /)
})
