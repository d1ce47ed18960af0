/**
 * Output and exit codes of all commands. Data goes to standard output (`print`); progress, warnings and errors go to
 * standard error, so that a pipe gets the data alone. All text passes through `printable`, as it may quote user files.
 * `table.ts` aligns columns. `attended.ts` wraps an executor with a progress bar (`progress.ts`) and the handling of ^C
 * (`interrupt.ts`). `findings.ts` and `formulas.ts` format lint findings and answers by formula. `type-check.ts`
 * reports the type errors in a user's files.
 * @module
 */
import { styleText } from 'node:util'

export const exitCodes = {
  ok: 0,
  /** Wrong use, or a study, model or file that cannot be used. */
  usage: 1,
  /** Some runs failed, or a claim could not be decided. */
  incomplete: 2,
  /** A claim disagrees with the simulation, or a comparison found a change. */
  disagrees: 3,
  /** A comparison that neither finds a change nor excludes one. */
  inconclusive: 4,
  /** Stopped by the user; what was finished is saved. */
  interrupted: 130,
} as const

/** Colours for standard error, which may be a terminal when standard output is not. A log has none, even in CI. */
const coloured = (colour: 'yellow' | 'red', text: string): string =>
  process.stderr.isTTY ? styleText(colour, text, { stream: process.stderr }) : text

/** Replaces control characters, which a terminal would obey, with their escapes in JSON. Tabs and line ends stay. */
export function printable(text: string): string {
  return text.replaceAll(/(?![\t\n]|\r\n)\p{Cc}/gu, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

/** Writes data to standard output: what a pipe or a file should get. */
export function print(text: string): void {
  process.stdout.write(`${printable(text)}\n`)
}

/** Writes CSV to standard output. A pipe or a file gets it unchanged, since CSV has no escapes. */
export function printCsv(text: string): void {
  process.stdout.write(process.stdout.isTTY ? printable(text) : text)
}

/** Writes to standard error: progress and remarks. */
export function note(text: string): void {
  process.stderr.write(`${printable(text)}\n`)
}

/** Writes a remark that should not be overlooked. */
export function warn(text: string): void {
  process.stderr.write(`${coloured('yellow', 'warning:')} ${printable(text)}\n`)
}

/** Reports that the user stopped a command, and sets the exit code. */
export function stop(text: string): void {
  note(text)
  process.exitCode = exitCodes.interrupted
}

const mostErrors = 20

/** Tells of an error in words, and of the `others` that it has; with MEANWHILE_DEBUG=1 also where it happened. */
export function reportError(error: unknown): void {
  const message = error instanceof Error ? error.message : String(error)
  type Located = { readonly message: string; readonly line?: number | undefined }
  const { line, others = [] } = Object(error) as Located & { others?: readonly Located[] }
  const all = [{ message, line }, ...others].sort((a, b) => (a.line ?? 0) - (b.line ?? 0))
  for (const one of all.slice(0, mostErrors))
    process.stderr.write(`${coloured('red', 'error:')} ${printable(one.message)}\n`)
  if (all.length > mostErrors) note(`... and ${all.length - mostErrors} more errors.`)
  if (process.env['MEANWHILE_DEBUG'] === '1' && error instanceof Error) note(error.stack ?? '')
}
