import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { tarGzip } from './archive.ts'

it('is unpacked by tar as it was packed, names of more than 100 letters and rights included', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'meanwhile-tar-'))
  try {
    const long = `package/${'deep/'.repeat(25)}${'n'.repeat(60)}.js`
    const files = { 'package/bin.js': 'run', 'package/empty': '', [long]: 'x'.repeat(513), 'package/ä.txt': 'ü' }
    const encoded = Object.entries(files).map(([path, text]) => [path, new TextEncoder().encode(text)] as const)
    writeFileSync(join(folder, 'a.tgz'), await tarGzip(new Map(encoded), (path) => path.endsWith('bin.js')))
    execFileSync('tar', ['-xzf', 'a.tgz'], { cwd: folder })
    for (const [path, text] of Object.entries(files)) expect(readFileSync(join(folder, path), 'utf8')).toBe(text)
    if (process.platform !== 'win32') expect(statSync(join(folder, 'package/bin.js')).mode & 0o777).toBe(0o755)
  } finally {
    rmSync(folder, { recursive: true })
  }
})

it('gives equal bytes for equal files, in any order and at any time', async () => {
  const files = ['a', `${'n'.repeat(200)}.js`].map((path) => [path, Uint8Array.of(1)] as const)
  const first = await tarGzip(new Map(files), () => false)
  vi.setSystemTime('2040-01-01')
  const later = await tarGzip(new Map(files.toReversed()), () => false).finally(() => vi.useRealTimers())
  expect(later).toEqual(first)
})

it('does not name the operating system in the header of the archive', async () => {
  expect((await tarGzip(new Map(), () => false))[9]).toBe(255)
})
