import type { Simulation } from '../../../engine/index.ts'
import { onRunEnd } from '../../../models/framework/metrics/run-end.ts'
import type { Job } from '../../../models/framework/systems/calls/job.ts'
import type { CodeBundle } from '../bundle/bundle.ts'
import { placeIn } from '../bundle/places.ts'
import type { HttpResponse } from '../network/message.ts'
import { thrownText } from '../node/code-error.ts'
import { gapsOf } from '../protocols/postgres/gaps.ts'
import { jsonOf, memberAt } from './expectation.ts'
import type { BoxSetting } from './runner.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** How a request has failed: with a status, with what was thrown, or by a condition of `expect`. */
export type Problem = number | { readonly error?: unknown; readonly unmet?: string }

/** Failures that point to a mistake in the code or the study, and not to load or faults. */
function isMistake(problem: Problem): boolean {
  if (typeof problem === 'number') return problem === 400 || problem === 404 || problem === 405
  const { error } = problem
  if (error instanceof TypeError) return error.message !== 'fetch failed'
  return error instanceof ReferenceError || error instanceof SyntaxError
}

function adviceOnStatus(status: number): string {
  if (status === 401 || status === 403) return 'Give "request" of the box a line with a header, or log in with "setUp"'
  if (status === 429 || status === 503)
    return 'It limits or sheds its load, or passes on that a part behind it does. A refused request has still done its "work", so put only the time before that decision there'
  if (status < 500) return 'Check "request" of the box, which is the request that its server gets'
  return 'If the code reads a response, declare its body under "respond". "meanwhile run --trace-code -" shows what it logs'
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
 * results: the run ends with a remark on them only if some look like a mistake in the code, or if all requests after
 * the warm-up failed.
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
  /** The counts at the end of the warm-up. */
  private before = { all: 0, failures: 0 }
  /** Successes whose body lists errors. */
  private withErrors = 0
  /** Requests of clients that got the status 429, and whether any request had another key than 0. */
  private limited = 0
  private hasKeys = false

  constructor(sim: Simulation, name: string, { bundle, services }: BoxSetting) {
    const adviceOnRows = (): string | undefined => {
      const part = services.find((one) => gapsOf(sim, one.name).lacksRows)?.name
      if (part !== undefined)
        return `The code lacked rows from ${part}, which can be the cause: see the warning on that`
      return services.map((one) => gapsOf(sim, one.name).advice).find(Boolean)
    }
    const texts = (): string[] =>
      [this.ofLateServer(name), this.ofFailures(name, bundle, adviceOnRows()), this.ofClients(name)].flat()
    onRunEnd(sim, { remarks: () => texts().map((text) => ({ kind: 'code', subject: name, text })) })
    sim.onWarmUpEnd(() => (this.before = { all: this.all, failures: this.failures }))
  }

  /** Notes a success that GraphQL, or an API like it, means as a failure. */
  checkBody(response: HttpResponse): void {
    if (response.body.includes('"errors"') && memberAt(jsonOf(response), ['errors', '0']) !== null) this.withErrors++
  }

  /** @param problem undefined for a success */
  count({ key, payload }: Job, start: number, end: number, problem: Problem | undefined): void {
    this.all++
    this.hasKeys ||= key !== 0
    if (problem === 429 && payload === undefined) this.limited++
    this.longest = Math.max(this.longest, end - start)
    this.latestStart = Math.max(this.latestStart, start)
    if (problem === undefined) return
    const isFirstMistake = isMistake(problem) && ++this.mistakes === 1
    if (++this.failures === 1 || isFirstMistake) this.first = problem
  }

  private ofLateServer(name: string): string[] {
    if (this.lateServer === undefined) return []
    return [
      `The server of ${name} began to listen at t=${toDigits(this.lateServer, 4)} s, and earlier requests went to a function that its file exports. If that function is to serve all requests, name it with "run"; otherwise await the start of the server at the top level, or do not export the function.`,
    ]
  }

  private ofClients(name: string): string[] {
    const { all, withErrors, limited, hasKeys } = this
    const errors = `${withErrors} of ${all} responses of ${name} list "errors" in their body, and count as successes. To count them as failures, give the box "expect: body.errors = null".`
    const address = `${name} answered ${limited} of ${all} requests with 429, and all came from one address. If it limits each client, give the clients "keys": each key has its own address.`
    return [withErrors > 0 ? errors : [], limited > 0 && !hasKeys ? address : []].flat()
  }

  /** @param adviceOnRows given if a database has had no rows for the code */
  private ofFailures(name: string, bundle: CodeBundle, adviceOnRows: string | undefined): string[] {
    const { all, failures, mistakes, first, before } = this
    const measured = all - before.all
    const haveAllFailed = failures === all || (measured > 0 && failures - before.failures === measured)
    if (first === undefined || (mistakes === 0 && !haveAllFailed)) return []
    const count =
      mistakes > 0
        ? `${mistakes} of ${all} requests to ${name}`
        : failures === all
          ? `All ${all} requests to ${name}`
          : `After the warm-up, all ${measured} requests to ${name}`
    const [what, advice] = described(first, bundle)
    const mayLackRows = adviceOnRows !== undefined && (first === 404 || advice.includes('"respond"'))
    return [`${count} failed, the first with ${what}. ${mayLackRows ? adviceOnRows : advice}.`]
  }
}

function described(problem: Problem, bundle: CodeBundle): [what: string, advice: string] {
  if (typeof problem === 'number') return [`the status ${problem}`, adviceOnStatus(problem)]
  const { error, unmet } = problem
  if (unmet !== undefined) return [`a response that does not meet ${unmet}`, 'Check "expect" of the box']
  const place = placeIn(bundle, (error as Error | undefined)?.stack) ?? bundle.entry
  return [`${thrownText(error)} (${place})`, adviceOn(thrownText(error))]
}
