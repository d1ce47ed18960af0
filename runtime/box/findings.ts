import type { Simulation } from '../../engine/index.ts'
import type { Remark } from '../../models/contract/metrics/remarks.ts'
import { onRunEnd } from '../../models/contract/metrics/run-end.ts'
import type { CodeBundle } from '../bundle/bundle.ts'
import { placeIn } from '../bundle/places.ts'
import { thrownText } from '../node/code-error.ts'

type Problem = number | { readonly error: unknown }

/** Failures that point to a mistake in the code or the study, and not to load or faults. */
function isMistake(problem: Problem): boolean {
  if (typeof problem === 'number') return problem === 400 || problem === 404 || problem === 405
  const { error } = problem
  if (error instanceof TypeError) return error.message !== 'fetch failed'
  return error instanceof ReferenceError || error instanceof SyntaxError
}

/** @param thrown the text of an error */
function adviceOn(thrown: string): string {
  if (/parse URL|Invalid URL/.test(thrown))
    return 'If the address comes from an environment variable, give it under "env" of the box'
  if (/Class constructor|returns an application|reading '(end|writeHead|setHeader|send)'/.test(thrown))
    return 'A function of a box gets one request, and returns its result: export such a function, or start a server with listen()'
  return 'If the code reads a response, declare its body under "respond"'
}

/**
 * Counts how the requests to all copies of a box (a part that runs the user's code) have ended. Failures are normal
 * results: the run ends with a remark on them only if some look like a mistake in the code, or if all requests failed.
 */
export class Findings {
  /** The longest time that the code has taken for a request, s. */
  longest = 0
  /** When the latest of the requests that have ended began, s. */
  latestStart = -Infinity
  /** When a server first began to listen in a copy that had given requests to an export, s. */
  lateServer: number | undefined = undefined
  private all = 0
  private failures = 0
  private mistakes = 0
  private first: Problem | undefined = undefined

  constructor(sim: Simulation, name: string, bundle: CodeBundle) {
    onRunEnd(sim, { remarks: () => [...this.ofLateServer(name), ...this.remarks(name, bundle)] })
  }

  /** @param problem the status of the response, or what was thrown; undefined for a success */
  count(start: number, end: number, problem: Problem | undefined): void {
    this.all++
    this.longest = Math.max(this.longest, end - start)
    this.latestStart = Math.max(this.latestStart, start)
    if (problem === undefined) return
    const isFirstMistake = isMistake(problem) && ++this.mistakes === 1
    if (++this.failures === 1 || isFirstMistake) this.first = problem
  }

  private ofLateServer(name: string): Remark[] {
    if (this.lateServer === undefined) return []
    const text = `The server of ${name} began to listen at t=${Number(this.lateServer.toPrecision(4))} s, and earlier requests went to a function that its file exports. If that function is to serve all requests, name it with "run"; otherwise await the start of the server at the top level, or do not export the function.`
    return [{ kind: 'code', subject: name, text }]
  }

  private remarks(name: string, bundle: CodeBundle): Remark[] {
    const { all, failures, mistakes, first } = this
    if (first === undefined || (mistakes === 0 && failures < all)) return []
    const count = mistakes === 0 ? `All ${all}` : `${mistakes} of ${all}`
    const place = typeof first === 'number' ? undefined : placeIn(bundle, (first.error as Error | undefined)?.stack)
    const how =
      typeof first === 'number'
        ? `the status ${first}. ${first < 500 ? 'Check "request" of the box, which is the request that its server gets' : 'If the code reads a response, declare its body under "respond". "meanwhile run --trace-code -" shows what it logs'}`
        : `${thrownText(first.error)} (${place ?? bundle.entry}). ${adviceOn(thrownText(first.error))}`
    return [{ kind: 'code', subject: name, text: `${count} requests to ${name} failed, the first with ${how}.` }]
  }
}
