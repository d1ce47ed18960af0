import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { scratchFolder } from '../analysis/scratch-folder.ts'
import { distRoot } from '../models/framework/package-root.ts'

/** Runs a command under `ulimit -v`, beside a small study. */
function limited(gigabytes: number, words: string): { status: number | null; stderr: string } {
  using folder = scratchFolder('address-space')
  const study = 'model: queueing/mmc\nvary: { servers: [10, 12] }\nrun: { warmUp: 5s, horizon: 50s, replications: 3 }\n'
  writeFileSync(join(folder.path, 'small.yaml'), study)
  const script = `ulimit -c 0; ulimit -v ${gigabytes * 1e6}; exec "$0" "$1" ${words}`
  const main = join(distRoot, 'cli', 'main.js')
  return spawnSync('sh', ['-c', script, process.execPath, main], { cwd: folder.path, encoding: 'utf8' })
}

describe.skipIf(process.platform !== 'linux')('under a limit on address space', () => {
  it.each([
    [2, 'sweep small.yaml --jobs 8'],
    [3, 'sweep small.yaml --jobs 8 --memory 256MiB'],
    [8, 'sweep small.yaml --jobs 64 --time-limit 1min'],
    [4, 'sweep small.yaml --memory 8GiB'],
    [8, 'sweep small.yaml --jobs 1 --memory 4GiB'],
    [4, 'rare queueing/mmc --level servers.inside --to 14 --effort 50 --jobs 8'],
  ])('%d GB are enough for %s', (gigabytes, words) => {
    expect(limited(gigabytes, words)).toMatchObject({ status: 0 })
  })

  it.each([
    [2, 'sweep small.yaml --jobs 1 --memory 256MiB'],
    [2, 'rare queueing/mmc --level servers.inside --to 14'],
  ])('%d GB are too few for %s, and a message says so', (gigabytes, words) => {
    const { status, stderr } = limited(gigabytes, words)
    expect(stderr).toContain('No worker thread can start: the limit on address space (ulimit -v)')
    expect(status).toBe(1)
  })
})
