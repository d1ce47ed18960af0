import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { tarGzip } from './archive.ts'

it('is unpacked by tar as it was packed, names of more than 100 letters and rights included', () => {
  const folder = mkdtempSync(join(tmpdir(), 'meanwhile-tar-'))
  try {
    const long = `package/${'deep/'.repeat(25)}${'n'.repeat(60)}.js`
    const files = { 'package/bin.js': 'run', 'package/empty': '', [long]: 'x'.repeat(513), 'package/ä.txt': 'ü' }
    const encoded = Object.entries(files).map(([path, text]) => [path, new TextEncoder().encode(text)] as const)
    writeFileSync(
      join(folder, 'a.tgz'),
      tarGzip(new Map(encoded), (path) => path.endsWith('bin.js')),
    )
    execFileSync('tar', ['-xzf', 'a.tgz'], { cwd: folder })
    for (const [path, text] of Object.entries(files)) expect(readFileSync(join(folder, path), 'utf8')).toBe(text)
    if (process.platform !== 'win32') expect(statSync(join(folder, 'package/bin.js')).mode & 0o777).toBe(0o755)
  } finally {
    rmSync(folder, { recursive: true })
  }
})
