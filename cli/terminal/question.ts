import { createInterface } from 'node:readline'
import { printable } from './terminal.ts'

/** The line that the user types after a question; undefined without a terminal. */
export async function askAtTerminal(question: string): Promise<string | undefined> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) return undefined
  process.stderr.write(printable(question))
  // The terminal edits the line, so that Ctrl-C ends the command as usual.
  const lines = createInterface({ input: process.stdin, terminal: false })
  const { value } = await lines[Symbol.asyncIterator]().next()
  lines.close()
  return value as string | undefined
}
