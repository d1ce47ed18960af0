/**
 * A box: the part of a system that runs the user's code. code-kind.ts declares its parameters and metrics, and needs no
 * Node. Each copy is a station with one server, the event loop, which passes a job on to code-service.ts after its
 * `work`. The answers to the code's calls take that server too, for `workPerCall`. start-code.ts evaluates the bundle
 * with simulated globals, and handlers.ts turns a job into a call of an exported function or a request to a server.
 * clients.ts makes the requests of clients, as requests.ts and expectation.ts read them from the study. findings.ts
 * collects remarks for the end of the run, and hidden-values.ts keeps `env` and the data files out of the results.
 *
 * Invariant: each copy, and each restart after a crash, evaluates the bundle anew. The code itself takes no simulated
 * time. A `Runner` (runner.ts) replaces start-code.ts when the code runs in real time.
 * @module
 */
import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import type { Resolved } from '../../../models/framework/model/declaration.ts'
import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import { readByClass } from '../../../models/framework/systems/parts/classes.ts'
import { readOptions } from '../../../models/framework/systems/parts/options.ts'
import type { PartKind } from '../../../models/framework/systems/parts/part.ts'
import type { Job } from '../../../models/framework/systems/calls/job.ts'
import { poolOf } from '../../../models/framework/systems/calls/seen.ts'
import type { Outcome, Service } from '../../../models/framework/systems/calls/service.ts'
import { EndpointStation } from '../../../models/parts/station/endpoint-station.ts'
import { Station } from '../../../models/parts/station/station.ts'
import type { CodeBundle } from '../bundle/bundle.ts'
import type { AnswerTable } from '../network/answers.ts'
import { EventLoop } from '../node/event-loop.ts'
import { addDatabases } from '../protocols/postgres/pglite/database.ts'
import type { SqlSetting } from '../protocols/postgres/pglite/snapshot.ts'
import { codeKind, type Options, parameters } from './code-kind.ts'
import { CodeService } from './code-service.ts'
import { isHidden, revealed } from '../../../experiments/inputs/hidden-values.ts'
import { type BoxSetting, runners } from './runner.ts'

/** A box of a system that runs the user's code, as plain data. */
export interface CodeBox {
  /** Its name in the system. */
  readonly name: string
  readonly bundle: CodeBundle
  /** The export that serves requests. */
  readonly run?: string | undefined
  /** Environment variables; each is a parameter, such as `checkout.env.RETRIES`. */
  readonly env?: Readonly<Record<string, PlainValue>> | undefined
  /** The variables that the runs hide: those that the study neither varies nor computes with. Absent: none are changed. */
  readonly hiddenVariables?: readonly string[] | undefined
  /** What stands for each data file, by its path in the bundle: a hidden value, or in results of release 2.0 a variable. */
  readonly secretFiles?: Readonly<Record<string, string>> | undefined
  /** Names of the parts that it calls, by the host names in the code. */
  readonly hosts?: Readonly<Record<string, string>> | undefined
  readonly respond?: AnswerTable | undefined
  /** The `sql` of the PostgreSQL that it reaches through each called part. */
  readonly databases?: Readonly<Record<string, SqlSetting>> | undefined
}

const wholeBundles = new WeakMap<CodeBundle, CodeBundle>()

/** The bundle of a box with all its files. It is made once, since it is compiled by its identity. */
function withSecretFiles({ bundle, env, secretFiles }: CodeBox): CodeBundle {
  if (secretFiles === undefined) return bundle
  if (!wholeBundles.has(bundle)) {
    const files = Object.entries(secretFiles).map(([path, name]) => [
      path,
      revealed(isHidden(name) ? name : env![name]),
    ])
    wholeBundles.set(bundle, { ...bundle, files: { ...bundle.files, ...Object.fromEntries(files) } })
  }
  return wholeBundles.get(bundle)!
}

/** One copy of a box: a station with one server, the event loop, which hands each job to the code when its work is done. */
const copyOn = (Base: typeof Station) =>
  class CodeCopy extends Base {
    declare readonly cpu: EndpointStation['cpu']
    private readonly code: CodeService
    private readonly loop: EventLoop
    private isLeaving = false
    /** Requests that have left, and answers that no longer hold the event loop. */
    private gone = 0
    /** For each answer that holds the event loop or waits to, the function that ends that. */
    private readonly answers = new Set<() => void>()
    /** Draws the `workPerCall` of a class of requests, s. */
    private readonly drawPerCall: (kind: string) => number

    constructor(sim: Simulation, box: CodeBox, options: Options) {
      const { name, classes, byClass, calls: called = [] } = options
      const p = readOptions(name, parameters, options)
      const ofClasses = readByClass(parameters, options)
      const variables = Object.keys(box.env ?? {}).map((key) => [key, revealed(Reflect.get(options, `env.${key}`))])
      const { databases = {} } = box
      addDatabases(sim, databases)
      const loop = new EventLoop(sim)
      const setting: BoxSetting = {
        bundle: withSecretFiles(box),
        run: box.run,
        databases,
        env: Object.fromEntries(variables),
        services: [called].flat().map((one) => ('to' in one ? one.to : one) as Service),
        hosts: box.hosts ?? {},
        respond: box.respond ?? {},
        behaviourOf: ({ kind }) => ofClasses?.get(kind) ?? p,
      }
      const code = new CodeService(sim, name, setting, loop)
      const workOf = ([one, { work }]: [string, Resolved<typeof parameters>]): [string, object] => [one, { work }]
      const differing = [...(ofClasses ?? [])].filter(([one]) => byClass?.[one]?.['work'] !== undefined).map(workOf)
      const stationOptions = {
        name,
        work: p.work,
        room: p.room,
        ...(options.cpu !== undefined && { cpu: options.cpu, cores: 1 }),
        classes,
        byClass: Object.fromEntries(differing) as Options['byClass'],
      }
      super(sim, { ...stationOptions, servers: 1, holds: false, calls: code })
      this.code = code
      this.loop = loop
      this.drawPerCall = (kind) => {
        const { workPerCall } = ofClasses?.get(kind) ?? p
        return workPerCall.mean === 0 ? 0 : workPerCall.sample(sim.stream(`${poolOf(name)}.workPerCall`))
      }
      const all = [p, ...(ofClasses?.values() ?? [])]
      if (all.some(({ work, workPerCall }) => work.mean + workPerCall.mean > 0)) loop.workload = this
      runners.get(sim)?.adopt?.(this)
    }

    get done(): number {
      return this.gone + this.withoutServer
    }

    get pending(): number {
      return this.inside - this.withoutServer + this.answers.size
    }

    answered(kind: string, worked: (seconds: number) => void): void {
      const drawn = this.drawPerCall(kind)
      if (drawn === 0) return
      const { answers, loop } = this
      let cancel: (() => void) | undefined
      const end = (): void => {
        answers.delete(end)
        this.gone++
        if (cancel !== undefined) {
          cancel()
          this.workers!.add(-1)
        }
        lease.release()
        loop.progress()
      }
      loop.arrives()
      answers.add(end)
      const lease = this.servers.request(() => {
        const seconds = drawn * this.slowdown
        this.workers!.add(1)
        cancel = this.compute(seconds, () => {
          worked(seconds)
          end()
        })
      })
    }

    /**
     * Spends processor time, s.
     * @returns a function that cancels what is left of it
     */
    private compute(seconds: number, onDone: () => void): () => void {
      const { sim, cpu } = this
      if (cpu === undefined) {
        const event = sim.schedule(seconds, onDone)
        return () => sim.cancel(event)
      }
      let isDone = false
      const share = cpu.cores.start(seconds, () => {
        isDone = true
        onDone()
      })
      return () => isDone || cpu.cores.abandon(share)
    }

    /** Ends its process, and the work for the answers to that: the last first, so that no other gets the event loop. */
    private end(): void {
      this.code.host.end()
      for (const end of [...this.answers].toReversed()) end()
    }

    override jobsHeld(): [number, number] {
      const jobs = super.jobsHeld()[0] - this.answers.size
      return [jobs, jobs]
    }

    override call(job: Job): ProcessBody<Outcome> {
      this.loop.arrives()
      return super.call(job)
    }

    /** A fault has crashed it: its timers, connections and memory are gone. */
    crashed(): void {
      const { host } = this.code
      if (host.isTraced) host.trace('crash', '')
      this.end()
    }

    override restart(): void {
      super.restart()
      if (!this.isLeaving) this.code.start()
    }

    /** An autoscaler has removed it: its process ends with its last request, so that its timers call no part any more. */
    override retire(): void {
      super.retire()
      this.isLeaving = true
      this.endIfDone()
    }

    override left(): void {
      super.left()
      this.gone++
      this.loop.progress()
      this.endIfDone()
    }

    private endIfDone(): void {
      if (this.isLeaving && this.inside === 0) this.code.sim.schedule(0, () => this.end())
    }
  }

/** Only the plain station stores a long queue compactly. */
const PlainCopy = copyOn(Station)
const LimitedCopy = copyOn(EndpointStation)

/** The kind of part of one box of code. */
export function codePart(box: CodeBox): PartKind {
  return codeKind(
    box.name,
    box.bundle.entry,
    box.env,
    (sim, options) => new (options.cpu === undefined ? PlainCopy : LimitedCopy)(sim, box, options),
    box.hiddenVariables,
  )
}
