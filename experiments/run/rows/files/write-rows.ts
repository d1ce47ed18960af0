import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { WholeFile } from '../../../../analysis/atomic-file.ts'
import { readRecords } from '../../../../analysis/csv/files/read-tables.ts'
import { hasManifest, readManifest, type Results } from '../../../../analysis/manifest.ts'
import { modelOfResults, privateInputsOfResults } from '../../store/input-files.ts'
import { requireInputs } from '../../store/private-inputs.ts'
import { recordedPoints, recordedRuns, runsOfRows } from '../../store/recorded-runs.ts'
import { detailsOf, type FinishedRun, finishedRuns, repeatRun } from '../repeat.ts'
import { observationLines, observationsHeader, requestLines, requestsHeader } from '../rows-text.ts'

/** The paths of the files to write. */
export interface RowFiles {
  readonly requests?: string | undefined
  readonly observations?: string | undefined
}

/** What a model without an account of requests offers instead. */
export const withoutAccount = '--observations writes every value that its statistics record.'

/**
 * Repeats runs, and streams their rows into files. A file gets its name only once it is complete.
 * @param onStretch called every so often, with the number of runs that are done; it may throw to stop
 * @returns the number of rows in each file
 */
export async function writeRows(
  runs: readonly FinishedRun[],
  paths: RowFiles,
  onStretch: (done: number) => void = () => {},
): Promise<Record<keyof RowFiles, number>> {
  const details = paths.requests === undefined ? [] : await detailsOf(runs, withoutAccount)
  const factors = Object.keys(runs[0]?.factors ?? {})
  using requests =
    paths.requests === undefined ? undefined : new RowFile(paths.requests, requestsHeader(factors, details))
  using observations =
    paths.observations === undefined ? undefined : new RowFile(paths.observations, observationsHeader(factors))
  for (const [done, run] of runs.entries()) {
    const onRequest = requests?.listener(requestLines(run, details))
    const onObservation = observations?.listener(observationLines(run))
    for await (const _ of repeatRun(run, { onRequest, onObservation })) {
      requests?.check()
      observations?.check()
      onStretch(done)
    }
  }
  return { requests: requests?.complete() ?? 0, observations: observations?.complete() ?? 0 }
}

/** Characters that are gathered for one write. */
const chunk = 32_768

class RowFile {
  readonly #file: WholeFile
  #pending: string
  #rows = 0
  /** A write fails within an event of the model, which must not see the error. */
  #error: unknown

  constructor(path: string, header: string) {
    this.#file = new WholeFile(path)
    this.#pending = header
  }

  listener<Row>(lineOf: (row: Row) => string): (row: Row) => void {
    return (row) => {
      this.#rows++
      this.#pending += lineOf(row)
      if (this.#pending.length >= chunk) this.#flush()
    }
  }

  /** @throws if a write has failed */
  check(): void {
    if (this.#error !== undefined) throw this.#error
  }

  /** @returns the number of rows */
  complete(): number {
    this.#flush()
    this.check()
    this.#file.complete()
    return this.#rows
  }

  [Symbol.dispose](): void {
    this.#file[Symbol.dispose]()
  }

  #flush(): void {
    try {
      if (this.#error === undefined) this.#file.write(this.#pending)
    } catch (error) {
      this.#error = error
    }
    this.#pending = ''
  }
}

/**
 * The runs of a results folder, in the order of its `runs.csv`, and how many it has in all.
 * @throws if they cannot be repeated
 */
export async function runsOfResults(results: Results): Promise<{ runs: FinishedRun[]; total: number }> {
  const { study } = results.manifest
  if (study.real)
    throw new Error(`${results.folder} was measured in real time (--real), so its runs cannot be repeated.`)
  const folders = study.variants?.map(({ folder }) => join(results.folder, folder)) ?? [results.folder]
  const each: FinishedRun[][] = []
  let total = 0
  for (const [variant, folder] of folders.entries()) {
    // Tables that were saved from the explorer have no manifest on disk.
    const manifest = hasManifest(folder) || study.variants ? readManifest(folder) : results.manifest
    const model = await modelOfResults(folder, manifest)
    requireInputs(privateInputsOfResults(manifest, model))
    const file = join(folder, 'runs.csv')
    const records = existsSync(file) ? readRecords(file, manifest.study) : undefined
    const specs =
      records === undefined
        ? recordedRuns(model, manifest, recordedPoints(folder, manifest))
        : runsOfRows(model, manifest, records, file).map((spec, i) => ({ ...records[i]!, ...spec }))
    total += specs.length
    each.push(finishedRuns(model, specs, study, variant))
  }
  return { runs: each.flat(), total }
}
