import {
  type Carrier,
  PacketNetwork,
  PacketTcp,
  type ProcessBody,
  Resource,
  type Simulation,
  topologies,
} from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { dependsOn, parameters, type Settings } from './parameters.ts'
import { pageTime } from './theory.ts'

export default defineModel({
  name: 'web/page',
  title: 'Loading a web page with its images',
  source: 'Nielsen et al., Network performance effects of HTTP/1.1, CSS1, and PNG, SIGCOMM 1997',
  labels: `mode: Connection mode; cached: Share of cached files; pageTime: Page load time; bytes: Data sent
    opened: Connections opened`,
  parameters,
  dependsOn,
  metrics: {
    pageTime: { unit: 's', doc: 'Page load time: until the page and all embedded objects have arrived.' },
    packets: {
      unit: 'packets',
      best: 'smallest',
      doc: 'Packets sent in both directions to load the page, excluding teardown.',
    },
    bytes: { unit: 'B', best: 'smallest', doc: 'Bytes sent in both directions to load the page, headers included.' },
    requests: { unit: 'requests', best: 'none', doc: 'Number of HTTP requests sent to load the page.' },
    opened: { unit: 'connections', best: 'smallest', doc: 'Number of TCP connections opened to load the page.' },
  },
  theory: { pageTime },
  run: { horizon: Infinity, replications: 3 },
  build(sim, p) {
    const wire = new PacketNetwork(sim, topologies.line(2, { latency: p.rtt / 2, bandwidth: p.bandwidth }))
    let packets = 0
    let bytes = 0
    const network: Carrier = {
      sim,
      hosts: 2,
      send(from, to, size, onDelivered, onDropped) {
        packets++
        bytes += size
        wire.send(from, to, size, onDelivered, onDropped)
      },
    }
    const { load, seen } = browserOf(sim, p, network)
    let time = NaN
    function* user(): ProcessBody {
      yield* load()
      time = sim.now
      sim.stop()
    }
    sim.spawn(user())
    return () => ({ pageTime: time, packets, bytes, ...seen })
  },
})

/** Tolerance that makes ten times 0.1 equal 1. */
const rounding = 1e-9

/** Seconds. Nothing is lost here, so a time-out could only cause spurious retransmissions. */
const never = 1e9

/** Loads pages over TCP. */
function browserOf(sim: Simulation, p: Settings, network: Carrier) {
  const processor = new Resource(sim, { name: 'processor', capacity: 1 })
  /** Requests and connections so far. */
  const seen = { requests: 0, opened: 0 }

  /** Loads a page and all its embedded objects. */
  function* load(): ProcessBody {
    const page = toAsk(0, 1, p.htmlSize)
    const open = page.length === 0 ? undefined : yield* ask(undefined, page)
    const objects = toAsk(1, 1 + p.objects, p.objectSize)
    const lines = Math.min(p.connections, objects.length)
    const all = Array.from({ length: lines }, (_, line) => {
      // Without pipelining, the first connection to become free takes the next object.
      const share = p.mode === 'pipelined' ? [objects.filter((_, i) => i % lines === line)] : undefined
      return sim.spawn(fetchAll(line === 0 ? open : undefined, () => (share ?? [objects.splice(0, 1)]).pop() ?? []))
    })
    for (const one of all) yield* one
  }

  /** Response sizes of the items from `first` up to but excluding `last` that have to be requested. */
  function toAsk(first: number, last: number, size: number): number[] {
    const { cached, fresh, headSize } = p
    const replies: number[] = []
    for (let i = first; i < last; i++) {
      // The cached and fresh fractions are spread evenly over the items.
      const before = Math.floor(i * cached + rounding)
      const has = Math.floor((i + 1) * cached + rounding) > before
      const isFresh = has && Math.floor((before + 1) * fresh + rounding) > Math.floor(before * fresh + rounding)
      if (!isFresh) replies.push(has ? headSize : headSize + size)
    }
    return replies
  }

  function* fetchAll(open: PacketTcp | undefined, next: () => readonly number[]): ProcessBody {
    let connection = open
    for (let replies = next(); replies.length > 0; replies = next()) connection = yield* ask(connection, replies)
    connection?.close()
  }

  /**
   * Sends a batch of requests at once.
   * @returns the connection, if it can be reused
   */
  function* ask(open: PacketTcp | undefined, replies: readonly number[]): ProcessBody<PacketTcp | undefined> {
    const connection = open ?? (yield* connect())
    seen.requests += replies.length
    const bytes = replies.reduce((sum, size) => sum + size, 0)
    const isInstant = p.serverTime === 0
    yield* connection.fetch(
      bytes,
      replies.length * p.requestSize,
      isInstant ? undefined : (send) => serve(replies, send),
    )
    if (p.mode !== 'non-persistent') return connection
    connection.close()
    return undefined
  }

  function* connect(): ProcessBody<PacketTcp> {
    const { mss, packetHeader: headerBytes, initialWindow } = p
    seen.opened++
    const connection = new PacketTcp(network, {
      client: 0,
      server: 1,
      mss,
      headerBytes,
      initialWindow: Math.min(initialWindow, Number.MAX_SAFE_INTEGER),
      minTimeout: never,
    })
    yield* connection.connect()
    return connection
  }

  /** The server answers the requests of a connection in their order. */
  function serve(replies: readonly number[], send: (bytes: number, isLast: boolean) => void): void {
    function* answer(): ProcessBody {
      for (const [i, bytes] of replies.entries()) {
        yield* processor.serve(p.serverTime)
        send(bytes, i === replies.length - 1)
      }
    }
    sim.spawn(answer())
  }
  return { load, seen }
}
