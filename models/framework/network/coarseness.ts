/**
 * Finds the runs whose times a finer level of the network would contradict. For each message it estimates how much
 * longer or shorter it would take there, for several reasons. A reason counts if it adds up to a tenth of the time of
 * the short messages, or of the long ones. bench/properties/networks/ checks the estimates against the level `packets`.
 */
import { fetchTime } from '../../../engine/index.ts'
import type { Level, LevelContext } from './levels.ts'
import type { OfferedLoads } from './overload.ts'
import { headerBytes, segmentBytes, tcpOptions } from './constants.ts'
import { largest } from '../values/extremes.ts'

/** The share of the time from which on a reason counts. */
const noticeable = 0.1

/** Above this share of lost packets, windows are so small that lost acknowledgements and repeated time-outs decide. */
const heavyLoss = 0.03
/** From this number of waits for the window per message on, they show in a 99th percentile. */
const fewestWaits = 0.01

/** A window is taken to be warm for this time after a transfer has begun, s. */
const warmFor = 2

const reasons = {
  forwarding:
    'Each link forwards a packet only when it has all of it, which matters for transfers of a few packets. Set network.level to packets.',
  slowStart:
    'Below the level "packets", a transfer over datagrams has no slow start, which would make it slower. Set network.transport to tcp, or network.level to packets.',
  overflow:
    'The senders can have more packets in flight than their path and network.queue hold. Only the level "packets" drops the excess, so times may be too low. Set network.level to packets.',
  queueing:
    'Short messages would wait in queues that transfers fill, which only the level "packets" has. Set network.level to packets.',
  sharing:
    'At the level "latency" transfers use an access link one at a time, whereas real transfers share it. Set network.level to flows.',
  withdrawal:
    'At the level "latency" a cancelled transfer keeps its place at the access links. Set network.level to flows.',
} as const

type Reason = keyof typeof reasons

/** For the short or the long messages since the warm-up: their least time, and what each reason would change, s. */
type Times = Record<Reason | 'least', number>

const noTimes = (): Times => ({
  least: 0,
  forwarding: 0,
  slowStart: 0,
  overflow: 0,
  queueing: 0,
  sharing: 0,
  withdrawal: 0,
})

export class Coarseness {
  private readonly context: LevelContext
  private readonly level: Level
  /** Present if any link has a bandwidth. */
  private readonly loads: OfferedLoads | undefined
  private short = noTimes()
  private long = noTimes()
  /** By pair of hosts: when its last transfer of more packets than a queue holds began, s. */
  private readonly lastLongAt = new Map<number, number>()
  /** By link: when the last transfer that it has been offered will have passed, s. */
  private readonly transfersUntil = new Map<number, number>()

  constructor(context: LevelContext, level: Level, loads: OfferedLoads | undefined) {
    this.context = context
    this.level = level
    this.loads = loads
    context.sim.onWarmUpEnd(() => {
      this.short = noTimes()
      this.long = noTimes()
    })
  }

  /** A message is about to be offered to the links. */
  note(from: number, to: number, bytes: number): void {
    if (bytes > segmentBytes) this.noteLong(from, to, bytes)
    else if (this.transfersUntil.size > 0 || this.isIncast(to, bytes)) this.noteShort(from, to, bytes)
  }

  /** A sender has tried to withdraw a transfer after so many seconds, and the level could not take it back. */
  noteKept(from: number, to: number, bytes: number, age: number): void {
    const transmission = (8 * bytes) / this.context.layout.bottleneck(from, to)
    const backlogs = this.limitedLinks(from, to).map(([link]) => this.backlogAt(link))
    const backlog = largest([0, transmission - age, ...backlogs])
    this.long.withdrawal += Math.min(transmission, backlog)
  }

  /**
   * What a finer level would show, and how to choose it; undefined if the level will do.
   * @param waits how often the windows of connections have held messages back, per message
   */
  problem(waits = 0): string | undefined {
    const { loss, packetLoss, faults } = this.context.settings
    // A fault that loses all packets is a cut.
    const ofFaults = largest([0, ...faults.map(({ probability = 0 }) => (probability < 1 ? probability : 0))])
    if (loss + packetLoss + ofFaults > heavyLoss && waits > fewestWaits)
      return 'With so many packets lost, connections recover faster than they would, so times may be too low. Set network.level to packets.'
    const counts = (reason: Reason): boolean =>
      [this.short, this.long].some((times) => times[reason] > noticeable * times.least)
    const reason = (Object.keys(reasons) as Reason[]).findLast(counts)
    return reason && reasons[reason]
  }

  /** Whether more short messages of connections wait at the downlink of a host than its queue holds. */
  private isIncast(to: number, bytes: number): boolean {
    const { sim, layout, settings } = this.context
    if (settings.transport !== 'tcp' || layout.download[to] === Infinity) return false
    const backlog = this.loads!.idleAt(layout.downlink(to)) - sim.now
    return backlog * layout.download[to]! > 8 * settings.queue * (bytes + headerBytes)
  }

  private noteShort(from: number, to: number, bytes: number): void {
    const { layout, settings } = this.context
    const latency = layout.latency(from, to)
    if (latency === Infinity) return
    this.short.least += latency + settings.jitter.mean + (8 * bytes) / layout.bottleneck(from, to)
    if (this.transfersUntil.size === 0) this.short.overflow += tcpOptions.minTimeout
    for (const [link, bandwidth] of this.limitedLinks(from, to)) {
      const backlog = this.backlogAt(link)
      // A connection keeps at most two packets at its own uplink.
      const packets = settings.transport === 'tcp' && link === layout.uplink(from) ? 1 : settings.queue / 2
      if (backlog > 0) this.short.queueing += Math.min(backlog, packets * packetTime(bandwidth))
    }
  }

  private noteLong(from: number, to: number, bytes: number): void {
    const { layout, settings } = this.context
    const { long, loads } = this
    const latency = layout.latency(from, to) + settings.jitter.mean
    if (latency === Infinity) return
    const bandwidth = layout.bottleneck(from, to)
    const transmission = (8 * bytes) / bandwidth
    const cold = fetchTime({ rtt: 2 * latency, bandwidth }, bytes, 0) - latency
    let wait = 0
    let forwarding = -packetTime(bandwidth)
    for (const [link, rate] of this.limitedLinks(from, to)) {
      wait = Math.max(wait, this.backlogAt(link))
      forwarding += packetTime(rate)
      this.transfersUntil.set(link, loads!.idleAt(link) + (8 * bytes) / rate)
    }
    long.forwarding += forwarding
    long.least += latency + transmission + wait
    if (settings.transport !== 'tcp') long.slowStart += cold - latency - transmission
    if (bandwidth === Infinity) return
    // Over datagrams, a transfer that fits the initial window enters the queue whole.
    const isShared = settings.transport === 'tcp' || bytes > tcpOptions.initialWindow * segmentBytes
    if (isShared && this.level.utilisation === undefined) long.sharing += wait
    long.overflow += this.costOfOverflow(from, to, bytes, 2 * latency, wait)
  }

  /** The most packets of a transfer that are in flight at once. In slow start, that is its last round. */
  private windowOf(from: number, to: number, segments: number): number {
    const { sim, settings } = this.context
    const pair = from * settings.hosts + to
    const mayBeWarm = settings.transport === 'tcp' && segments > settings.queue
    const idle = sim.now - (this.lastLongAt.get(pair) ?? -Infinity)
    if (mayBeWarm) this.lastLongAt.set(pair, sim.now)
    const isWarm = mayBeWarm && idle < (settings.slowStartAfterIdle ? warmFor : Infinity)
    // Random loss ends slow start after about 1 / p packets.
    return Math.min(isWarm ? segments : (segments + tcpOptions.initialWindow) / 2, segments, 2 / settings.packetLoss)
  }

  /**
   * The time that a transfer would lose at a drop-tail queue, s. It recovers in a few round trips, and then goes on
   * with a window that may not fill the path.
   * @param wait the backlog of other transfers, s
   */
  private costOfOverflow(from: number, to: number, bytes: number, roundTrip: number, wait: number): number {
    const { layout, settings } = this.context
    const { queue, transport } = settings
    const bandwidth = layout.bottleneck(from, to)
    const perPacket = packetTime(bandwidth)
    const segments = bytes / segmentBytes
    const window = this.windowOf(from, to, segments)
    const inPath = roundTrip / perPacket
    // Slow start sends twice as fast as the slowest link, unless that is the uplink of a connection.
    const isPaced = transport === 'tcp' && layout.upload[from] === bandwidth
    const isOneBurst = segments <= tcpOptions.initialWindow
    const room = queue + (isPaced ? inPath : isOneBurst ? 0 : Math.min(inPath, queue))
    // The others are taken to be like it: the same share of their packets is in flight.
    const others = isPaced ? 0 : ((wait / perPacket) * window) / segments
    if (window + others <= room) return 0
    // Few packets may all be lost, and then nothing reveals the loss before a time-out.
    if (segments <= 3 * tcpOptions.initialWindow) return tcpOptions.minTimeout
    const afterLoss = Math.max(0, (segments / (0.7 * room)) * roundTrip - segments * perPacket)
    return 3 * roundTrip + afterLoss
  }

  /**
   * The time until the transfers that a link has been offered will have passed, s. Withdrawals and crashes shorten it.
   */
  private backlogAt(link: number): number {
    return Math.min(this.transfersUntil.get(link) ?? 0, this.loads!.idleAt(link)) - this.context.sim.now
  }

  /** The links between two hosts that have a bandwidth, each with it. */
  private limitedLinks(from: number, to: number): (readonly [link: number, bandwidth: number])[] {
    const { layout } = this.context
    const all = [
      [layout.uplink(from), layout.upload[from]!] as const,
      ...layout.route(from, to).limited.map((link) => [link, layout.topology.bandwidth[link]!] as const),
      [layout.downlink(to), layout.download[to]!] as const,
    ]
    return all.filter(([, bandwidth]) => bandwidth < Infinity)
  }
}

/** s */
const packetTime = (bandwidth: number): number => (8 * (segmentBytes + headerBytes)) / bandwidth
