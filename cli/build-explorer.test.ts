import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { installedCopy } from './testing/installed-copy.ts'

it('builds the explorer once where there are its sources, and again after a failure', () => {
  const copy = installedCopy()
  onTestFinished(() => copy.remove())
  rmSync(join(copy.folder, '../dist/web'), { recursive: true, force: true })
  const explore = () => copy.run('explore', '--export', 'site')
  expect(explore().err).toContain('reinstall Meanwhile')
  copy.write('../extensions/explorer/web/vite.config.ts', "export default { root: 'extensions/explorer/web' }")
  expect(explore().err).toContain('The explorer could not be built')
  copy.write('../extensions/explorer/web/index.html', '<p>Explorer</p>')
  expect(explore()).toMatchObject({ code: 0, err: expect.stringContaining('Building the explorer') })
  expect(readFileSync(join(copy.folder, 'site/index.html'), 'utf8')).toContain('<p>Explorer</p>')
  expect(explore().err).not.toContain('Building')
})
