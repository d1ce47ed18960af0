import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, readFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { installedCopy } from './testing/installed-copy.ts'
import { proposalFiles, proposals } from './testing/proposals.ts'

const copy = installedCopy()
afterAll(() => copy.remove())
// A pack holds the files of the package, which take seconds to compress.
const manifest = JSON.parse(readFileSync(join(copy.folder, '../package.json'), 'utf8')) as object
copy.write('../package.json', JSON.stringify({ ...manifest, files: [] }))
copy.write('../dist/web/index.html', '<p>Explorer</p>')
const main = join(copy.folder, '../dist/cli/main.js')
const bin = copy.write('bin/meanwhile', `#!/bin/sh\nexec '${process.execPath}' '${main}' "$@"\n`)
chmodSync(bin, 0o755)
const env = { ...process.env, NO_COLOR: '1', PATH: dirname(bin) + delimiter + process.env['PATH'] }

/** Runs a script to its end, or until it says that it serves, which counts as success. */
async function shell(script: string, cwd: string): Promise<{ code: number; said: string }> {
  const child = spawn('sh', ['-c', script], { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] })
  let said = ''
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (text) => {
      said += String(text)
      if (/\^C to stop the server/.test(String(text))) child.kill()
    })
  const [code] = (await once(child, 'close')) as [number]
  return { code: child.killed ? 0 : code, said }
}

it.for(proposals.map((one, i) => [one.of.join(' '), one, `my work ${i}`] as const))(
  'proposes commands that work, where names have spaces: %s',
  { timeout: 180_000 },
  async ([, { script, message, fill = {} }, folder]) => {
    for (const [name, text] of Object.entries(proposalFiles)) copy.write(join(folder, name), text)
    const cwd = join(copy.folder, folder)
    const { said } = await shell(script, cwd)
    expect(said).toMatch(message)
    for (const proposed of message.exec(said)!.slice(1)) {
      const line = Object.entries(fill).reduce((text, [from, to]) => text.replaceAll(from, to), proposed)
      const ended = await shell(`exec ${line}${line.startsWith('meanwhile explore') ? ' --no-open --port 0' : ''}`, cwd)
      // The others are verdicts: undecided, or a difference between real and simulated runs.
      expect(line.startsWith('meanwhile compare') ? [0, 3, 4] : [0, 2], `${line}\n${ended.said}`).toContain(ended.code)
    }
  },
)
