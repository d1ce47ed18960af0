/**
 * The channels of a system's gRPC clients: its parts with `like: grpc`. The first servers behind them speak gRPC with
 * all their callers. Each host has one connection to each copy, and without a network all callers share one.
 * A balancer in between is that of the channel, unless it has a preset or hosts of its own, which make it a proxy.
 * Such a channel, or one that hedges among several servers, has the policy `round_robin`, and any other `pick_first`.
 */
import type { Gate, ProcessBody, Simulation } from '../../../../engine/index.ts'
import type { Values } from '../../model/load.ts'
import type { Host } from '../../network/host.ts'
import { ClientConnection, type Peer, peerOn, type Stream } from '../../network/tcp/client-connection.ts'
import { Copies } from '../calls/copies.ts'
import { overGrpc } from '../calls/crossing.ts'
import { type Called, FaultGate } from '../calls/fault-gate.ts'
import { intercept } from '../calls/interceptors.ts'
import type { Job } from '../calls/job.ts'
import { portOf } from '../calls/port.ts'
import { Residents } from '../calls/residents.ts'
import { poolOf } from '../calls/seen.ts'
import { failure, type Outcome, type Service } from '../calls/service.ts'
import { noPreset } from './presets.ts'
import { copiesOf, type SystemPart } from './system-parts.ts'

/** A part between a gRPC client and its servers. */
interface Library {
  skipUnconnected?(isConnected: (service: Service, job: Job) => boolean): void
}

/** Call it once the faults are installed: only the servers that they can strike need connections. */
export function openChannels(
  sim: Simulation,
  parts: readonly SystemPart[],
  made: ReadonlyMap<string, object>,
  p: Values,
): void {
  const presetOf = ({ fullNames }: SystemPart): unknown => p[fullNames['like']!] ?? noPreset
  const isEnd = (part: SystemPart): boolean =>
    presetOf(part) !== 'grpc' &&
    (part.isMachine || part.isRole || (part.kind.name === 'balancer' && presetOf(part) !== noPreset))
  /** Some parts and those behind them, up to the ends of their channels. */
  const reachedFrom = (first: readonly SystemPart[]): Set<SystemPart> => {
    const found = new Set(first)
    // The loop also visits what it adds.
    for (const part of found)
      if (!isEnd(part)) for (const { to } of part.calls) found.add(parts.find(({ name }) => name === to)!)
    return found
  }
  const serverCount = ({ calls }: SystemPart): number => calls.reduce((sum, { to }) => sum + copiesOf(to, p), 0)
  const balances = (part: SystemPart): boolean =>
    part.kind.name === 'balancer' ? !isEnd(part) : part.kind.name === 'hedge' && serverCount(part) > 1
  const reached = reachedFrom(parts.filter((part) => presetOf(part) === 'grpc'))
  const balanced = reachedFrom([...reached].filter(balances))

  const servers = new WeakMap<Service, GrpcServer>()
  const isConnected = (service: Service, job: Job): boolean => servers.get(service)?.connectionOf(job).isReady ?? true
  for (const part of reached) {
    // The callers of a service with several copies go by its readiness.
    const hasConnections = isEnd(part) && (part.kind.entrance === undefined || copiesOf(part.name, p) === 1)
    const open = (copy: Called & Library): void => {
      const gate = FaultGate.of(copy)
      overGrpc.add(copy)
      if (!isEnd(part)) copy.skipUnconnected?.(isConnected)
      if (hasConnections && gate !== undefined && copy.bypass === undefined)
        servers.set(copy, new GrpcServer(sim, copy, gate, !balanced.has(part)))
    }
    const all = made.get(part.name)
    if (all instanceof Copies) all.forEach(open)
    else open(all as Called)
  }
}

/** Puts the calls to one copy on their connections. */
class GrpcServer {
  private readonly sim: Simulation
  private readonly part: Called
  private readonly gate: FaultGate
  private readonly isPickFirst: boolean
  /** By the host of the caller, with its crashes until then: a caller that restarts has a new channel. */
  private readonly connections = new Map<Host | undefined, { connection: ClientConnection; crashes: number }>()

  constructor(sim: Simulation, part: Called, gate: FaultGate, isPickFirst: boolean) {
    this.sim = sim
    this.part = part
    this.gate = gate
    this.isPickFirst = isPickFirst
    gate.onCrash.add(() => this.connections.forEach(({ connection }) => connection.crashed()))
    intercept(part, 'channel', (next) => (job) => (job.isProbe ? next(job) : this.call(job, next)))
  }

  connectionOf({ host }: Job): ClientConnection {
    const { sim, part } = this
    const crashes = (host && Residents.at(host)?.crashes) ?? 0
    const known = this.connections.get(host)
    if (known?.crashes === crashes) return known.connection
    const jitter = sim.stream(`${poolOf(part.name)}.reconnection`)
    const connection = new ClientConnection(sim, this.peerOf(host), jitter, this.isPickFirst)
    this.connections.set(host, { connection, crashes })
    return connection
  }

  private peerOf(from: Host | undefined): Peer {
    const { part, gate } = this
    const port = portOf(part)
    const path = port && from && peerOn(port.residents.network, from, port.host)
    return {
      latency: path?.latency ?? 0,
      brokenAfter: port?.options.brokenAfter ?? Infinity,
      isUp: () => !gate.isDown,
      answers: () => !FaultGate.isUnreachable(part, from),
      reset: path?.reset ?? ((onArrival) => onArrival()),
    }
  }

  private *call(job: Job, next: Service['call']): ProcessBody<Outcome> {
    const { sim, part, gate } = this
    const connection = this.connectionOf(job)
    let isSent = false
    let outcome: Outcome
    let turn: Gate | undefined
    const stream: Stream = {
      send() {
        isSent = true
        turn?.open()
      },
      fail(wasSent) {
        outcome = failure(part.name, wasSent ? 'lost' : 'down')
        turn?.open()
      },
    }
    const wait = (): ProcessBody<void> => gate.hold((turn = sim.gate(`the connection to ${part.name}`)))
    try {
      connection.begin(stream)
      if (!isSent) yield* wait()
      if (!isSent) return outcome
      const answer = yield* next(job)
      // A silent crash ends its calls at the restart, but the client learns of that only from the reset.
      const awaitsReset = answer !== undefined && connection.state === 'half-open' && !gate.isDown
      connection.end(stream, answer === undefined)
      if (!awaitsReset) return answer
      connection.begin(stream)
      yield* wait()
      return answer
    } finally {
      connection.end(stream, false)
    }
  }
}
