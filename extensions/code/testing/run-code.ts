import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { setSourceMapsSupport } from 'node:module'
import { dirname, join } from 'node:path'
import { setImmediate } from 'node:timers'
import type { System } from '../../../models/framework/model/description.ts'
import { system } from '../../../models/parts/index.ts'
import { type RunResult, simulate } from '../../../models/framework/model/simulate.ts'
import { packageRoot } from '../../../models/framework/package-root.ts'
import { type CodeBox, codePart } from '../box/code-part.ts'
import { buildBundle } from '../bundle/build-bundle.ts'
import type { CodeBundle } from '../bundle/bundle.ts'
import { type CodeEvent, traceCode } from '../node/trace.ts'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'

/** @param files texts by their paths from the folder */
export function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
}

/**
 * Bundles a source as the file `app.ts`, with the packages of this project unless it has its own.
 * @param others further files, by name
 */
export async function bundleOf(source: string, others: Readonly<Record<string, string>> = {}): Promise<CodeBundle> {
  using scratch = scratchFolder('code')
  if (!Object.keys(others).some((name) => name.startsWith('node_modules/')))
    symlinkSync(join(packageRoot, 'node_modules'), join(scratch.path, 'node_modules'), 'junction')
  writeFiles(scratch.path, { 'app.ts': source, ...others })
  return await buildBundle(scratch.path, { code: 'app.ts', respond: 'respond.ts' in others ? 'respond.ts' : undefined })
}

/** The system around a box `app`. */
export interface Around {
  /** Further keys of the box that are not parameters. */
  readonly box?: Omit<CodeBox, 'name' | 'bundle'>
  /** Its parameters and `calls`, under `app`, and the other parts. */
  readonly parts?: Readonly<Record<string, object>>
  /** Further boxes. */
  readonly others?: readonly CodeBox[]
  readonly faults?: System['faults']
  /** s; default 10. */
  readonly horizon?: number
  /** Number of intervals of a time series. */
  readonly intervals?: number
  readonly seed?: string
  /** Default true. */
  readonly isTraced?: boolean
}

export interface CodeRun extends RunResult {
  readonly trace: readonly CodeEvent[]
  /** What the code has written to the console, each line after its time in ms: `250 done`. */
  readonly log: readonly string[]
}

/** Runs some code as the box `app`. */
export async function runCode(code: string | CodeBundle, around: Around = {}): Promise<CodeRun> {
  const { box, parts: { app, ...parts } = {}, others = [], faults, horizon = 10, seed = '1', isTraced = true } = around
  const kind = codePart({ name: 'app', bundle: typeof code === 'string' ? await bundleOf(code) : code, ...box })
  const described = { app: { part: kind.name, ...app }, ...parts } as System['parts']
  const model = system({ name: 'test/code', title: 'Code', parts: described, ...(faults && { faults }) }, [
    kind,
    ...others.map(codePart),
  ])
  const trace: CodeEvent[] = []
  const begins = (sim: Parameters<typeof traceCode>[0]): void =>
    isTraced ? traceCode(sim, (event) => trace.push(event)) : undefined
  // After an `await` this is a promise job, inside which the promises of simulated code cannot be drained.
  const result = await new Promise<RunResult>((resolve, reject) =>
    setImmediate(() => {
      // Vitest turns source maps on, with which every stack that a trace takes is slow.
      const { sourceMapsEnabled } = process
      setSourceMapsSupport(false)
      try {
        resolve(
          simulate(
            model,
            {
              parameters: {},
              seed,
              replication: 0,
              warmUp: 0,
              horizon,
              ...(around.intervals && { intervals: around.intervals }),
            },
            { begins },
          ),
        )
      } catch (error) {
        reject(error)
      } finally {
        setSourceMapsSupport(sourceMapsEnabled)
      }
    }),
  )
  const lines = trace.filter((event) => event.kind === 'log')
  return { ...result, trace, log: lines.map(({ time, text }) => `${Number((1000 * time).toFixed(6))} ${text}`) }
}

/**
 * Runs some code that has to end its run.
 * @returns the message, without what it says of the model
 */
export async function failureOf(code: string | CodeBundle, around?: Around): Promise<string> {
  return await runCode(code, around).then(
    () => 'the run has not failed',
    (error: Error) => error.message.replace(/^Model .*? at t=\S+ s( failed)?: /, ''),
  )
}
