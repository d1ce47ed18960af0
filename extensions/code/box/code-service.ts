import { Procedure, type ProcessBody, type Simulation } from '../../../engine/index.ts'
import type { Job } from '../../../models/framework/systems/calls/job.ts'
import { poolOf, sharedBy } from '../../../models/framework/systems/calls/seen.ts'
import { errorResponse, failure, type Outcome, type Service } from '../../../models/framework/systems/calls/service.ts'
import type { Remark } from '../../../models/framework/metrics/remarks.ts'
import { onRunEnd } from '../../../models/framework/metrics/run-end.ts'
import type { HttpResponse, Message } from '../network/message.ts'
import { hangs, thrownText, Unavailable } from '../node/code-error.ts'
import { CodeProcess } from '../node/code-process.ts'
import { checkDraining } from '../node/drain.ts'
import { EventLoop } from '../node/event-loop.ts'
import { Clients, decompressed } from './clients.ts'
import type { Expectation } from './expectation.ts'
import { Findings, type Problem } from './findings.ts'
import { type Ending, type Handler, handlerOf, servedBy, type Serving } from './handlers.ts'
import { type BoxSetting, type Runner, runners } from './runner.ts'
import { type Exports, startCode } from './start-code.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/**
 * The user's code as a service: each job is one request to it. There is one for each copy of a box (the part that runs
 * the code); it starts the copy's simulated Node process, `host`, and starts a new one after a crash.
 */
export class CodeService implements Service {
  readonly name: string
  readonly sim: Simulation
  readonly findings: Findings
  readonly clients: Clients
  /** Requests that the code has been given and has not answered, oldest first. */
  readonly open = new Set<CodeCall>()
  /** The simulated Node process that runs the code now; not a host of the network. */
  host: CodeProcess
  private readonly setting: BoxSetting
  private readonly loop: EventLoop
  private readonly runner: Runner | undefined
  /** These three are undefined until the process has started, its top level has run, and a handler is chosen. */
  private network: Serving | undefined = undefined
  private exports: Exports | undefined = undefined
  private handler: Handler | undefined = undefined
  /** Whether the handler was chosen while no server listened. */
  private isServedByExport = false
  /** Requests that have come before the code was ready for them. */
  private early: CodeCall[] = []

  constructor(sim: Simulation, name: string, setting: BoxSetting, loop = new EventLoop(sim)) {
    this.loop = loop
    this.runner = runners.get(sim)
    this.clients = sharedBy(sim, `${poolOf(name)}.clients`, () => new Clients(sim, poolOf(name)))
    this.name = name
    this.sim = sim
    this.setting = setting
    this.findings = sharedBy(sim, `${poolOf(name)}.code`, () => new Findings(sim, poolOf(name), setting))
    this.host = this.start()
    onRunEnd(sim, { remarks: () => this.checkProgress(), close: () => this.host.end() })
  }

  get inside(): number {
    return this.open.size
  }

  /** Starts a new process, in an event of its own: the parts that it calls may not exist yet. */
  start(): CodeProcess {
    const host = new CodeProcess(this.sim, this.name, this.setting.bundle, this.loop)
    this.network = this.exports = this.handler = undefined
    this.isServedByExport = false
    this.early = []
    this.sim.schedule(0, () => {
      checkDraining()
      const start = this.runner?.start ?? startCode
      this.network = start(host, this.setting, (exports) => {
        this.exports ??= exports
        // A call without exports means that a server has begun to listen.
        if (exports === undefined) this.preferServer()
        this.admitSoon()
      })
    })
    return (this.host = host)
  }

  /** A server that begins to listen late takes the place of the export that was chosen for want of one. */
  private preferServer(): void {
    if (!this.isServedByExport || this.setting.run !== undefined) return
    this.handler = undefined
    this.isServedByExport = false
    this.findings.lateServer ??= this.sim.now
  }

  private admitSoon(): void {
    if (this.early.length > 0)
      this.host.later(0, () => this.host.outside(() => this.early.splice(0).forEach((call) => this.admit(call))))
  }

  call(job: Job): ProcessBody<Outcome> {
    this.loop.progress()
    return new CodeCall(this, job).wait
  }

  /** Gives a request to the code, or keeps it until the code is ready. */
  admit(call: CodeCall): void {
    const { host, network, exports, setting } = this
    const { job } = call
    if (network === undefined || (exports === undefined && network.listeners.length === 0))
      return void this.early.push(call)
    host.enter(job, () => {
      const isFirst = this.handler === undefined
      const awaitsNamedExport = setting.run !== undefined && exports === undefined
      if (!awaitsNamedExport) this.handler ??= handlerOf(host, network, exports ?? {}, setting.run)
      if (this.handler === undefined) return void this.early.push(call)
      if (network.listeners.length === 0 && isFirst) this.isServedByExport = true
      if (host.isTraced) host.trace('request', `key ${job.key}${job.kind === '' ? '' : `, class ${job.kind}`}`)
      const message = job.payload as Message | undefined
      // Clears the error response of an earlier attempt. If this attempt throws, it would be taken for its answer.
      if (message?.response !== undefined && message.response.status >= 400) message.response = undefined
      if (message?.request !== undefined || message?.connect !== undefined)
        return this.handler(job, () => message.request!, call)
      const behaviour = this.runner?.behaviour ?? setting.behaviourOf(job)
      call.expect = behaviour.expect
      this.clients.send(host, this.handler, job, behaviour, call)
    })
  }

  /**
   * At the end of the run.
   * @throws {CodeError} if requests wait for what will never happen
   */
  private checkProgress(): Remark[] {
    const { host, sim, findings, exports } = this
    const [oldest] = this.open
    if (oldest === undefined || host.isOver) return []
    const waited = sim.now - oldest.since
    // A request is suspect once it has waited a quarter of the run and 10 times as long as the slowest finished one, or
    // if no event is left that could end it.
    if (sim.pending > 0 && (waited < sim.now / 4 || waited < 10 * findings.longest)) return []
    const since = `request ${oldest.job.number} has waited since t=${toDigits(oldest.since, 4)} s`
    // Under overload a request can wait as long, but then the code is never idle.
    if (sim.pending > 0 && host.waits > 0 && host.idleAt < oldest.since) {
      if (findings.latestStart <= oldest.since) return []
      const text = `In ${this.name}, ${since}, while later ones have ended: it starves in a queue of the code, or its promise never settles. Unfinished requests are missing from the latencies.`
      return [{ kind: 'code', subject: poolOf(this.name), text }]
    }
    if (this.handler !== undefined)
      host.refuse(
        `${hangs.promise}: ${since}, also while the code had no timer or call to wait for`,
        'Settle the promise, or end the response, on every path through the code; simulateCode shows what the request did last',
        '',
      )
    if (exports === undefined)
      return host.refuse(`${hangs.start}: ${since}`, host.withCause('Check what it awaits at its top level'), '')
    const names = Object.keys(servedBy(exports)).join(', ')
    const remedy =
      names === ''
        ? 'Export a function, or start a server with listen()'
        : `Name one of its exports with "run": ${names}`
    return host.refuse(hangs.handler, host.withCause(remedy), '')
  }
}

/** One request in the code. */
class CodeCall extends Procedure<Outcome> implements Ending {
  readonly job: Job
  readonly since: number
  /** Set if clients have sent it. */
  expect: Expectation | undefined = undefined
  private readonly service: CodeService
  private readonly host: CodeProcess

  constructor(service: CodeService, job: Job) {
    super()
    this.job = job
    this.since = service.sim.now
    this.service = service
    this.host = service.host
  }

  get scheduler(): Simulation['scheduler'] {
    return this.service.sim.scheduler
  }

  get readsResponse(): boolean {
    return this.expect !== undefined
  }

  describe(): string {
    return `the code of "${this.service.name}"`
  }

  protected start(): void {
    this.service.open.add(this)
    this.service.admit(this)
  }

  protected resume(): void {}

  /** Code cannot be cancelled: it goes on, and nobody gets its answer. */
  protected giveUp(): void {
    this.service.open.delete(this)
  }

  readonly answer = (response: HttpResponse | undefined): void => {
    const message = this.job.payload as Message | undefined
    if (message !== undefined && response !== undefined && !this.job.isOver) message.response = response
    const status = response?.status ?? 200
    const { expect, service } = this
    if (response === undefined && expect !== undefined)
      this.host.fail('has "expect", which cannot judge a function in a real run', 'Remove it, or start a server', '')
    if (response === undefined) return this.finishWithSuccess('ok')
    const unmet = expect?.unmet(decompressed(response))
    if (status < 400 && expect === undefined && message === undefined)
      service.findings.checkBody(decompressed(response))
    if (unmet === undefined && (status < 400 || expect?.judgesStatus)) return this.finishWithSuccess(String(status))
    if (status < 400)
      return this.finish(errorResponse(service.name, 500), { unmet: unmet! }, `${status}, but not ${unmet}`)
    const retryAfter = Number(response.headers['retry-after'])
    const outcome = { ...errorResponse(service.name, status), ...(retryAfter > 0 && { retryAfter }) }
    this.finish(outcome, status, String(status))
  }

  readonly fail = (error: unknown, kind?: 'down' | 'lost'): void => {
    if (error instanceof Unavailable) this.host.fail(error.what, error.remedy, error.stack)
    else
      this.finish(failure(this.service.name, kind ?? 'failed'), { error }, this.host.isTraced ? thrownText(error) : '')
  }

  private finishWithSuccess(traceText: string): void {
    this.finish(undefined, undefined, traceText)
  }

  /**
   * @param outcome what the caller gets; undefined for a success
   * @param problem what the findings count; undefined for a success
   */
  private finish(outcome: Outcome, problem: Problem | undefined, traceText: string): void {
    const { service, host } = this
    if (this.done || host.isOver) return
    if (host.isTraced) host.trace('response', traceText, undefined, this.job)
    service.open.delete(this)
    service.findings.count(this.job, this.since, service.sim.now, problem)
    host.outside(() => this.done || this.end(outcome))
  }
}
