import { existsSync, realpathSync } from 'node:fs'
import { dirname } from 'node:path'
import type { Finding } from '../../experiments/checks/lint/lint.ts'
import { exitCodes, note, warn } from './terminal.ts'

/** Milliseconds after the last run: when the user is told of the wait, and when it is given up. */
const wait = { noted: 1000, longest: 30_000 }

/** More errors than this are counted, not listed. */
const listedErrors = 10

/**
 * The type errors in the files of a study, as findings of lint; or a warning that says why they were not checked.
 * @param given the model or study, as the command line names it
 * @param read the files that loading it has read
 */
export async function typeFindings(
  given: string,
  read: ReadonlySet<string>,
  signal?: AbortSignal,
): Promise<Finding[] | string> {
  const sources = [...read].filter((file) => /\.[cm]?tsx?$/.test(file))
  if (sources.length === 0 || process.env['MEANWHILE_TYPE_CHECK'] === '0') return []
  const { typeErrors } = await import('../../experiments/inputs/user-model/type-errors.ts')
  const why =
    'Code with a type error still runs, and may give wrong numbers. To accept it, write // @ts-expect-error above its line.'
  try {
    const folder = realpathSync(existsSync(given) ? dirname(given) : '.')
    const errors = await typeErrors(
      folder,
      sources.map((file) => realpathSync(file)),
      signal,
    )
    return errors.map((error) => ({ code: 'type-error', severity: 'warning', ...error, why, accepted: undefined }))
  } catch (error) {
    return `the types were not checked. ${(error as Error).message}`
  }
}

/**
 * Checks types beside the runs, and warns after their results. If the runs end first, it waits: otherwise a user who
 * edits and runs in turn would never see an error. ^C ends the check.
 */
export async function withTypeCheck(
  given: string,
  read: ReadonlySet<string>,
  runs: () => Promise<void>,
): Promise<void> {
  const controller = new AbortController()
  const cancel = (): void => controller.abort()
  const checked = typeFindings(given, read, controller.signal)
  const timers: NodeJS.Timeout[] = []
  try {
    await runs()
    if (process.exitCode === exitCodes.interrupted) return
    process.once('SIGINT', cancel)
    timers.push(
      setTimeout(() => note('Waiting for the type check; ^C skips it.'), wait.noted),
      setTimeout(() => {
        note('The type check takes too long, and is skipped. The command lint waits for it.')
        cancel()
      }, wait.longest),
    )
    const found = await checked
    if (controller.signal.aborted) return
    if (typeof found === 'string') return warn(found)
    for (const { file, line, column, text } of found.slice(0, listedErrors)) warn(`${file}:${line}:${column}: ${text}`)
    if (found.length > listedErrors) note(`... and ${found.length - listedErrors} more type errors.`)
  } finally {
    timers.forEach(clearTimeout)
    process.off('SIGINT', cancel)
    cancel()
    await checked
  }
}
