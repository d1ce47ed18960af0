import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { commandIn, it } from './in-chromium.ts'

it('exports the explorer, but not over other files', ({ folder }) => {
  for (const site of ['https://example.org/old/', 'https://example.org/new/'])
    commandIn(folder, 'explore', '--export', 'site', '--site', site)
  expect(readFileSync(join(folder, 'site', 'systems.retry-storm.html'), 'utf8')).toContain(
    'content="https://example.org/new/preview.png"',
  )
  writeFileSync(join(folder, 'index.html'), 'mine')
  expect(() => commandIn(folder, 'explore', '--export', '.')).toThrow('Command failed')
  expect(readFileSync(join(folder, 'index.html'), 'utf8')).toBe('mine')
})
