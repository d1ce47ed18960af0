import { largest } from '../../../models/framework/values/extremes.ts'
import { type ProcessBody, Simulation, timedOut } from '../../../engine/index.ts'
import { isCodeKind, type System } from '../../../models/framework/model/description.ts'
import { callsOf } from '../../../models/framework/model/flat-calls.ts'
import { Job } from '../../../models/framework/systems/calls/job.ts'
import type { Outcome, Service } from '../../../models/framework/systems/calls/service.ts'
import { closeRun, remarksOfParts } from '../../../models/framework/metrics/run-end.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import type { RunSpec } from '../../../experiments/study/design/plan.ts'
import { CodeService } from '../box/code-service.ts'
import { type BoxSetting, runners } from '../box/runner.ts'
import { CodeError } from '../node/code-error.ts'
import { addDatabases } from '../protocols/postgres/pglite/database.ts'
import { poolOf } from '../../../models/framework/systems/calls/seen.ts'
import { simulate } from '../../../models/framework/model/simulate.ts'
import { outsidePromises } from '../../../experiments/run/executor/execute-run.ts'
import { runOf } from '../../../experiments/run/executor/run-spec.ts'
import type { Handler } from '../box/handlers.ts'
import type { Cycle } from './messages.ts'
import { Pacer } from './pacer.ts'
import { RealCopy } from './real-copy.ts'

/** Real time that one request may take, s. */
const longestCall = 30

/** The code has started when it has called no part for this long, or else after the second time, s. */
const quiet = 0.5
const longestSettling = 10

/** Under load, further requests wait while this many are open. An M/M/1 queue at 70 % has more for 0.2 % of the time. */
const mostOpen = 16

/** Real time after which no further run is simulated for its requests, s. */
const longestSampling = 5

export interface MeasureOptions {
  /** Requests to each box that are measured. As many warm it up. */
  readonly calls: number
  /** Real time after which each phase of a box ends, s. */
  readonly timeLimit: number
  /** The rate of a last phase, as a share of the capacity that single requests have shown. Without it there is no such phase. */
  readonly load?: number | undefined
  readonly signal?: AbortSignal | undefined
}

/** One request to a box, after the warm-up. */
export interface MeasuredCall {
  /** Processor time of the event loop, s. */
  readonly work: number
  /** `work` divided into turns: the first begins with the request, and each later turn with bytes from a part. */
  readonly turns: readonly number[]
  /** Calls to parts from this request to the next. */
  readonly calls: number
  /** Empty without classes. */
  readonly class: string
  readonly failed: boolean
}

/** Overlapping requests to a box. A call or a turn counts for the latest request, so only their sums have a meaning. */
export interface LoadedCalls {
  readonly calls: readonly MeasuredCall[]
  /** 1/s */
  readonly rate: number
}

export interface MeasuredWork {
  /** By the name of the box; no calls for one that gets no requests. */
  readonly boxes: ReadonlyMap<string, readonly MeasuredCall[]>
  /** The same boxes under load; or the message of the error that has ended that phase. */
  readonly loaded: ReadonlyMap<string, LoadedCalls> | string
  /** Boxes that have had fewer than half of the requests of their warm-up. */
  readonly cutShort: readonly string[]
  readonly warnings: readonly string[]
}

/**
 * Runs one copy of each box for real, with parts that answer at once: with one request at a time, and then under load.
 * The requests are those of simulated runs.
 * @returns undefined when the signal has stopped it
 * @throws {CodeError} for what also ends a run, unless that happens only under load
 */
export async function measureWork(
  model: Model,
  spec: RunSpec,
  options: MeasureOptions,
): Promise<MeasuredWork | undefined> {
  const boxes = await requestsOfBoxes(model, spec, 3 * options.calls + 2)
  const sim = new Simulation({ seed: spec.seed })
  const pacer = new Pacer(sim)
  const copies = new Map<string, RealCopy>()
  runners.set(sim, {
    start: (host, setting, started) =>
      copies.set(host.name, new RealCopy(host, setting, { pacer, started })).get(host.name)!,
  })
  const bench = new Bench(sim, model.system!, boxes)
  let found: MeasuredWork | undefined
  function* callsIn(phase: Phase): ProcessBody<Map<string, MeasuredCall[]>> {
    const measured = new Map<string, MeasuredCall[]>()
    for (const [name, copy] of copies) {
      const cycles = sim.once<Cycle[]>()
      copy.ask({ kind: 'cycles' }, ({ value }) => cycles.succeed(value as Cycle[]))
      measured.set(name, bench.callsTo(name, yield* cycles, phase))
    }
    return measured
  }
  function* measure(): ProcessBody<void> {
    const entries = [...boxes].filter(([, { requests }]) => requests.length > 0)
    yield* bench.settle()
    let single = yield* callsIn('single')
    /** For each box that clients call, the rate that saturates it or a box behind it, 1/s. */
    const capacities = new Map<string, number>()
    for (const [name, { requests }] of entries) {
      const before = single
      yield* bench.drive(name, requests, options)
      single = yield* callsIn('single')
      const added = (box: string): MeasuredCall[] => single.get(box)!.slice(before.get(box)!.length)
      const busyTimes = [...single.keys()].map((box) => added(box).reduce((sum, { work }) => sum + work, 0))
      capacities.set(name, added(name).length / largest(busyTimes))
    }
    const warnings = remarksOfParts(sim).map(({ text }) => text)
    for (const [name, { requests }] of entries)
      if (
        requests.length < 3 * Math.min(options.calls, single.get(name)!.length) &&
        requests.some(({ key }) => key !== 0)
      )
        warnings.push(
          `The study gave only ${requests.length} requests for ${name}, so they were repeated. If the code caches, its times are too low: raise the rate of the clients.`,
        )
    const loaded = new Map<string, LoadedCalls>()
    found = { boxes: single, loaded, cutShort: bench.cutShort, warnings }
    for (const [name, box] of entries) {
      const rate = (options.load ?? 0) * capacities.get(name)!
      if (rate > 0) yield* bench.load(name, box, rate, options)
      if (rate > 0 && isSetUpByKey(box))
        warnings.push(
          `The set-up of ${name} depends on the key, so the requests under load repeated earlier keys. If the code caches, its times are too low: divide them by their ratio to those of single requests, which the output states.`,
        )
    }
    for (const [name, calls] of yield* callsIn('loaded'))
      if (calls.length > 0) loaded.set(name, { calls, rate: calls.length / bench.loadedFor.get(name)! })
    sim.stop()
  }
  function* stretches(): Generator<void, void, void> {
    try {
      // After the events that start the code.
      sim.schedule(0, () => sim.spawn(measure()))
      while (sim.run() === 'stopped' && sim.isPaused) yield
    } catch (error) {
      const cause = (error as Error).name === 'ProcessFailed' ? (error as Error).cause : error
      if (found === undefined || !(cause instanceof CodeError)) throw cause
      found = { ...found, loaded: cause.message }
    } finally {
      closeRun(sim)
    }
  }
  const stop = (): void => pacer.report(() => sim.stop())
  if (options.signal?.aborted === true) return undefined
  options.signal?.addEventListener('abort', stop)
  try {
    await pacer.run(stretches())
    return options.signal?.aborted ? undefined : found
  } finally {
    options.signal?.removeEventListener('abort', stop)
    await Promise.all([...copies.values()].map(({ gone }) => gone))
  }
}

/**
 * Each clock gives an upper bound: processor time includes the threads of the compiler and the garbage collector, and active time includes
 * waits for a core. Where processor time comes in coarse ticks, as on Windows, only the second is of use.
 */
export function workIn(cycles: readonly Cycle[]): number[] {
  const isCoarse = cycles.filter(([processor]) => processor === 0).length > cycles.length / 20
  return cycles.map(([processor, active]) => (isCoarse || processor === 0 ? active : Math.min(processor, active)))
}

type Phase = 'ignored' | 'single' | 'loaded'

/**
 * A test bench for the boxes (the parts that run the user's code): every other part just passes calls on to the boxes
 * behind it.
 */
class Bench {
  /** Boxes whose warm-up reached the time limit before half of its requests were sent. */
  readonly cutShort: string[] = []
  private readonly sim: Simulation
  private readonly services = new Map<string, CodeService>()
  /** Every request to each box, in order. */
  private readonly sent = new Map<string, { class: string; failed: boolean; phase: Phase; calls: number }[]>()
  private phase: Phase = 'ignored'
  /** For how long each box has been under load, s. */
  readonly loadedFor = new Map<string, number>()
  /** When the code last called a part, s. */
  private calledAt = 0

  constructor(sim: Simulation, system: System, boxes: ReadonlyMap<string, BoxRequests>) {
    this.sim = sim
    const standIn = (caller: string, { name }: Service): Service => {
      const behind = boxesBehind(system, name).filter((box) => boxes.has(box))
      const call = (job: Job): ProcessBody<Outcome> => {
        this.calledAt = sim.now
        const request = this.sent.get(caller)!.at(-1)
        if (request !== undefined) request.calls++
        return this.send(behind, job)
      }
      return { name, inside: 0, call }
    }
    for (const [name, { setting }] of boxes) {
      addDatabases(sim, setting.databases)
      const services = setting.services.map((service) => standIn(name, service))
      this.services.set(name, new CodeService(sim, name, { ...setting, services }))
      this.sent.set(name, [])
    }
  }

  private *send(boxes: readonly string[], job: Job): ProcessBody<Outcome> {
    for (const name of boxes) {
      const call = { class: job.kind, failed: false, phase: this.phase, calls: 0 }
      const sent = this.sent.get(name)!
      const service = this.services.get(name)!
      const { setUps } = service.clients
      const place = sent.push(call) - 1
      const outcome = yield* service.call(job)
      // The requests of its set-up have reached the code before it.
      for (let i = setUps; i < service.clients.setUps; i++) sent.splice(place, 0, { ...call, phase: 'ignored' })
      if (call.phase === 'loaded' && service.clients.setUps > setUps)
        throw new CodeError(`${name} still needs set-ups, whose time would count too.`)
      call.failed = outcome !== undefined
      if (call.failed) return outcome
    }
    return undefined
  }

  /** Waits until the code has stopped calling parts, as it does while it migrates a database. */
  *settle(): ProcessBody<void> {
    const { sim } = this
    const end = (): number => Math.min(this.calledAt + quiet, longestSettling)
    while (sim.now < end()) yield* sim.until(end())
  }

  /** Sends some requests to a box over and over: first to warm it up, then to measure, and a last one that ends the one before. */
  *drive(name: string, requests: BoxRequests['requests'], { calls, timeLimit }: MeasureOptions): ProcessBody<void> {
    const { sim } = this
    let number = 0
    for (const [count, phase] of [
      [calls, 'ignored'],
      [calls, 'single'],
      [1, 'ignored'],
    ] as const) {
      this.phase = phase
      if (phase === 'single' && number < calls / 2) this.cutShort.push(name)
      for (let i = 0, end = sim.now + timeLimit; i < count && sim.now < end; i++)
        yield* this.request(name, requests, number++)
    }
  }

  /**
   * Sends further requests as a Poisson process.
   * @param rate 1/s
   */
  *load(
    name: string,
    { setting, requests: all }: BoxRequests,
    rate: number,
    options: MeasureOptions,
  ): ProcessBody<void> {
    const { sim, sent, loadedFor } = this
    const before = new Map([...sent].map(([box, { length }]) => [box, length]))
    const start = sim.now
    const stream = sim.stream(`${name}.load`)
    let due = start
    let count = 0
    let number = before.get(name)!
    // A new key would bring the time of its set-up.
    const requests = isSetUpByKey({ setting, requests: all })
      ? all.slice(0, number - this.services.get(name)!.clients.setUps)
      : all
    const next = (): ProcessBody<void> => this.request(name, requests, number++)
    function* client(): ProcessBody<void> {
      while (count++ < options.calls && Math.max(sim.now, due) < start + options.timeLimit) {
        yield* sim.until(Math.max(sim.now, (due += stream.exponential(1 / rate))))
        yield* next()
      }
    }
    this.phase = 'loaded'
    yield* sim.allOf(Array.from({ length: mostOpen }, client))
    for (const [box, { length }] of sent)
      if (length > before.get(box)!) loadedFor.set(box, (loadedFor.get(box) ?? 0) + sim.now - start)
    // It ends the cycle of the one before, and is marked so that it does not count.
    yield* next()
    sent.get(name)!.at(-1)!.phase = 'ignored'
  }

  private *request(name: string, requests: BoxRequests['requests'], number: number): ProcessBody<void> {
    const { sim } = this
    const job = Object.assign(new Job(number, sim.now), requests[number % requests.length])
    if ((yield* sim.within(longestCall, this.send([name], job))) !== timedOut) return
    const problem = `${name} has not answered request ${number} within ${longestCall} s.`
    if (this.phase === 'loaded') throw new CodeError(problem)
    throw new Error(
      `${problem} It gets one request at a time here: check that it serves requests, and does not wait for further ones.`,
    )
  }

  /** @param cycles of each request to the box but the last */
  callsTo(name: string, cycles: readonly Cycle[], phase: Phase): MeasuredCall[] {
    return workIn(cycles).flatMap((work, i) => {
      const sent = this.sent.get(name)![i]
      if (sent?.phase !== phase) return []
      const [, active, turns] = cycles[i]!
      const { class: kind, failed, calls } = sent
      return [{ work, turns: turns.map((turn) => (turn * work) / active), calls, class: kind, failed }]
    })
  }
}

/** The boxes at which calls of a part arrive first: itself, if it is one. */
function boxesBehind({ parts }: System, name: string): string[] {
  const reached = new Set([name])
  const isBox = (one: string): boolean => isCodeKind(parts[one]?.part ?? '')
  for (const one of reached) if (one in parts && !isBox(one)) for (const { to } of callsOf(parts[one]!)) reached.add(to)
  return [...reached].filter(isBox)
}

/** A box, and what reaches it from clients. */
interface BoxRequests {
  readonly setting: BoxSetting
  /** Empty where only other code calls it, or nobody. */
  readonly requests: Pick<Job, 'key' | 'size' | 'kind' | 'write'>[]
}

/**
 * Simulates runs in which no code runs, and every box answers at once.
 * @param needed requests for each box: if some were repeated, the code would find them in its caches
 * @returns by the name of the box
 */
async function requestsOfBoxes(model: Model, spec: RunSpec, needed: number): Promise<Map<string, BoxRequests>> {
  const boxes = new Map<string, BoxRequests>()
  const end = performance.now() + 1000 * longestSampling
  const hasEnough = (): boolean =>
    [...boxes.values()].every(({ requests: { length } }) => length === 0 || length >= needed)
  let count = 0
  const begins = (sim: Simulation): unknown =>
    runners.set(sim, {
      behaviour: { request: [], setUp: [], expect: undefined },
      start(host, setting, started) {
        const name = poolOf(host.name)
        if (!boxes.has(name)) boxes.set(name, { setting, requests: [] })
        const note: Handler = ({ key, size, kind, write }, _request, ending) => {
          boxes.get(name)!.requests.push({ key, size, kind, write })
          if (++count % (4 * needed) === 0 && (hasEnough() || performance.now() > end)) sim.stop()
          ending.answer(undefined)
        }
        started({ [setting.run ?? 'default']: note })
        return { listeners: [], remote: () => note }
      },
    })
  let { replication } = spec
  do
    await outsidePromises(model, () =>
      simulate(model, { ...runOf(spec), replication: replication++, warmUp: 0 }, { begins }),
    )
  while (!hasEnough() && performance.now() < end)
  return boxes
}

function isSetUpByKey({ setting, requests }: Pick<BoxRequests, 'setting' | 'requests'>): boolean {
  return requests.some((one) => setting.behaviourOf(one as Job).setUp.some(({ text }) => text.includes('{key}')))
}
