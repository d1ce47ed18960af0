import { CommanderError } from 'commander'
import { vi } from 'vitest'
import { makeProgram } from '../program.ts'
import { reportError } from '../terminal/terminal.ts'
import type { Ended } from './installed-copy.ts'

/** Runs a command in this process: to start one takes longer than most of them do. */
export async function runHere(...words: string[]): Promise<Ended> {
  const said = { out: '', err: '' }
  const listen = (stream: 'stdout' | 'stderr', to: 'out' | 'err') =>
    vi.spyOn(process[stream], 'write').mockImplementation((text) => {
      said[to] += String(text)
      return true
    })
  const spies = [listen('stdout', 'out'), listen('stderr', 'err')]
  process.exitCode = 0
  try {
    await makeProgram().parseAsync(words, { from: 'user' })
  } catch (error) {
    if (!(error instanceof CommanderError)) reportError(error)
    process.exitCode = error instanceof CommanderError ? error.exitCode : 1
  } finally {
    for (const spy of spies) spy.mockRestore()
  }
  const code = Number(process.exitCode)
  process.exitCode = 0
  return { code, ...said }
}
