import { Simulation } from '../../simulation.ts'
import type { LinkOptions } from '../packet/link-options.ts'
import { Link } from '../packet/link.ts'
import { Place, REMARKS } from './place.ts'

/**
 * Runs a case of `packets/*.json`, which are point-to-point links and drop-tail queues as ns-3 has them, and compares
 * every reception and every drop, to the nanosecond.
 * @param json text of the file
 * @param timing of the links: `ns-3` for its order of simultaneous events as well
 * @returns one sentence for each packet that fared otherwise
 * @throws Error when the file is not understood
 */
export function checkPackets(json: string, timing: NonNullable<LinkOptions['timing']> = 'ns-3'): string[] {
  const scenario = readPacketCase(json)
  const found = run(scenario, timing)
  return scenario.results.flatMap((expected) => {
    const actual = found.get(expected.id)
    if (actual !== undefined && agrees(expected, actual)) return []
    return [`Packet ${expected.id} ${describe(actual)}: expected that it ${describe(expected)}.`]
  })
}

function agrees(expected: CaseResult, found: CaseResult): boolean {
  if ('receivedNs' in expected) return 'receivedNs' in found && found.receivedNs === expected.receivedNs
  if (!('droppedNs' in found) || found.droppedNs !== expected.droppedNs || found.node !== expected.node) return false
  return expected.towards === '' || found.towards === expected.towards
}

function describe(result: CaseResult | undefined): string {
  if (result === undefined) return 'is neither received nor dropped'
  if ('receivedNs' in result) return `is received at ${result.receivedNs} ns`
  return `is dropped at ${result.node} towards ${result.towards || 'anywhere'} at ${result.droppedNs} ns`
}

/** Sends all packets on their paths, hop by hop. */
function run({ links, sends, headerBytes }: PacketCase, timing: 'ns-3' | 'seconds'): Map<string, CaseResult> {
  const sim = new Simulation({ seed: 'conformance' })
  const wires = new Map<string, Link>()
  const key = (from: string, to: string): string => JSON.stringify([from, to])
  const bothWays = links.flatMap((link) => [link, { ...link, a: link.b, b: link.a }])
  for (const { a, b, bandwidth, delayNs, queue } of bothWays) {
    if (wires.has(key(a, b))) throw new Error(`links has two from ${a} to ${b}: a path would not tell which.`)
    const options = { latency: delayNs / 1e9, bandwidth, headerBytes, timing, check: sends.length < 100 }
    wires.set(key(a, b), new Link(sim, { ...options, name: `${a}->${b}`, queue: { kind: 'drop-tail', ...queue } }))
  }
  const results = new Map<string, CaseResult>()
  const nanoseconds = (): number => Math.round(sim.now * 1e9)
  for (const { id, timeNs, bytes, path } of sends) {
    const hops = path.slice(1).map((to, i) => {
      const link = wires.get(key(path[i]!, to))
      if (link === undefined)
        throw new Error(`Packet ${id} goes from ${path[i]} to ${to}: links has none between them.`)
      return { link, node: path[i]!, towards: to }
    })
    const forward = (hop: number): void => {
      const next = hops[hop]
      if (next === undefined) return void results.set(id, { id, receivedNs: nanoseconds() })
      const { link, node, towards } = next
      link.send(
        bytes,
        () => forward(hop + 1),
        () => results.set(id, { id, node, towards, droppedNs: nanoseconds() }),
      )
    }
    sim.scheduleAt(timeNs / 1e9, () => forward(0))
  }
  sim.run()
  return results
}

/** What became of a packet: received, or dropped at a node; `towards` is empty where the source did not tell. */
type CaseResult =
  | { readonly id: string; readonly receivedNs: number }
  | { readonly id: string; readonly node: string; readonly towards: string; readonly droppedNs: number }

/** A case of `packets/*.json`, as far as it matters here. */
type PacketCase = ReturnType<typeof readPacketCase>

/**
 * Reads a case.
 * @param text the file
 * @throws Error that says where the file is not as it should be
 */
function readPacketCase(text: string) {
  const root = Place.ofJson(text)
  root.onlyBesideRemarks(...REMARKS, 'ns3', 'kind', 'links', 'sends', 'header_bytes_on_wire', 'results', 'tx_begin')
  root.get('kind').oneOf('send', 'udp')
  const scenario = {
    links: root.get('links').list(link),
    sends: root.get('sends').list(send),
    /** Added to the bytes of each packet on every wire and in every queue. */
    headerBytes: root.get('header_bytes_on_wire').whole(),
    results: root.get('results').list(result),
  }
  const expected = new Set(scenario.results.map(({ id }) => id))
  for (const { id } of scenario.sends) {
    if (!expected.delete(id)) throw new Error(`results has no entry for packet ${id}, or two packets are called so.`)
  }
  for (const id of expected) throw new Error(`results has an entry for packet ${id}, which is not sent.`)
  return scenario
}

/** A connection both ways, each with a queue of that limit. */
function link(place: Place) {
  place.only('a', 'b', 'rate_bps', 'delay_ns', 'queue')
  if (place.get('a').text() === place.get('b').text()) place.get('b').refuse('another node than "a"')
  const bandwidth = place.get('rate_bps').number('a number of bits per second > 0', Number.MIN_VALUE)
  const queue = place.get('queue')
  const [, limit = '', unit] = /^(\d+)(p|B)$/.exec(queue.text()) ?? queue.refuse('a limit such as "5p" or "4000B"')
  return {
    a: place.get('a').text(),
    b: place.get('b').text(),
    bandwidth,
    delayNs: place.get('delay_ns').whole(),
    queue: unit === 'p' ? { packets: Number(limit) } : { bytes: Number(limit) },
  }
}

/** One packet to be sent along a path of nodes. */
function send(place: Place) {
  place.only('id', 'time_ns', 'bytes', 'path')
  const path = place.get('path').list((node) => node.text())
  if (path.length < 2) place.get('path').refuse('two nodes or more')
  if (new Set(path).size < path.length) place.get('path').refuse('each node once, for a path has no loop')
  return { id: place.get('id').name(), timeNs: place.get('time_ns').whole(), bytes: place.get('bytes').whole(), path }
}

function result(place: Place): CaseResult {
  const id = place.get('id').name()
  place.only('id', 'received_ns', 'dropped')
  const dropped = place.get('dropped')
  if (dropped.isMissing) dropped.refuse('null or an object')
  if (!dropped.isNull && !place.get('received_ns').isNull) place.get('received_ns').refuse('null where it is dropped')
  if (dropped.isNull) return { id, receivedNs: place.get('received_ns').whole() }
  dropped.only('node', 'towards', 'time_ns')
  return {
    id,
    node: dropped.get('node').text(),
    towards: dropped.get('towards').text(),
    droppedNs: dropped.get('time_ns').whole(),
  }
}
