import type { Command } from '../../options/command.ts'

/** Adds `--trust` to a command that may load the code of a pack. Without it, the command asks at a terminal. */
export function withTrust(command: Command): Command {
  return command.option('--trust', 'run the code of a received pack without asking').hook('preAction', async () => {
    const { askForConsent } = await import('../../../analysis/pack/consent.ts')
    askForConsent(command.opts<{ trust?: true }>().trust ? async () => true : askAtTerminal)
  })
}

async function askAtTerminal(notice: string): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) return false
  const { createInterface } = await import('node:readline')
  process.stderr.write(`${notice}\nRun it? [y/N] `)
  // The terminal edits the line, so that Ctrl-C ends the command as usual.
  for await (const line of createInterface({ input: process.stdin, terminal: false })) {
    process.stdin.pause()
    return /^\s*y(es)?\s*$/i.test(line)
  }
  return false
}
