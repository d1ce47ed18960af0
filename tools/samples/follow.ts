import { spawn } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { started } from '../../cli/testing/fleet.ts'
import { scriptOf } from '../../cli/testing/installed-copy.ts'
import { commandsOf, type Sample } from './pages.ts'

/**
 * Does what a page says, from top to bottom: writes the files that it shows, runs its commands, and checks their output.
 * @param folder working folder of the reader, which exists
 * @param main the command line that `meanwhile` calls
 * @returns what went wrong first, with page and line; undefined when nothing did
 */
export async function follow(samples: readonly Sample[], folder: string, main: string): Promise<string | undefined> {
  const bin = join(folder, '.bin')
  mkdirSync(bin)
  writeFileSync(join(bin, 'meanwhile'), scriptOf(main), { mode: 0o755 })
  const env = { ...process.env, PATH: `${bin}${delimiter}${process.env['PATH']}`, NO_COLOR: '1' }
  let printed = ''
  for (const sample of samples) {
    const missing = sample.isOutput
      ? sample.text.split(/^\.{3}\n/m).find((lines) => !printed.includes(lines))
      : undefined
    if (missing !== undefined) return `${sample.page}:${sample.line}: expected\n${missing}in\n${printed}`
    if (sample.file !== undefined) {
      mkdirSync(dirname(join(folder, sample.file)), { recursive: true })
      writeFileSync(join(folder, sample.file), sample.text)
    }
    if (sample.language !== 'sh' || sample.notRun !== undefined) continue
    printed = ''
    for (const { page, line, text } of commandsOf(sample)) {
      const { said, ended } = started(
        spawn('sh', ['-c', text], { cwd: folder, env, stdio: ['ignore', 'pipe', 'pipe'] }),
      )
      const code = await ended
      printed += said()
      if (code !== 0) return `${page}:${line}: ${text}\nended with code ${code}:\n${said().slice(-2000)}`
    }
  }
  return undefined
}
