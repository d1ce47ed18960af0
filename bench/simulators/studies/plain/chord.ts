// p2p/chord: a static ring. Lookups do not interact, so there are no events. Fingers are computed on demand.
import { below, exponential, Histogram, study, uniform } from './common.ts'

const lookups = 1000
const successors = 16

function run({ nodes, routing, style }: { nodes: number; routing: string; style: string }) {
  // Sorted uniform ids are the partial sums of exponential gaps.
  const ids = new Float64Array(nodes)
  let circle = 0
  for (let i = 0; i < nodes; i++) ids[i] = circle += exponential(1)
  circle += exponential(1)
  // The first node in each of `nodes` equal slices of the circle.
  const slices = new Int32Array(nodes + 1)
  for (let i = 0, at = 0; i < nodes; slices[i++] = at) while (at < nodes && ids[at]! * nodes < i * circle) at++
  const ownerOf = (id: number): number => {
    let at = slices[((id / circle) * nodes) | 0]!
    while (at < nodes && ids[at]! < id) at++
    return at % nodes
  }
  const salt = below(1 << 30)
  /** Exponential, and fixed for each pair of nodes by a hash. */
  const delay = (a: number, b: number): number => {
    if (a === b) return 0
    let hash = Math.imul(Math.min(a, b) * nodes + Math.max(a, b) + salt, 0x2c1b3c6d)
    hash = Math.imul(hash ^ (hash >>> 15), 0x297a2d39)
    hash = Math.imul(hash ^ (hash >>> 13), 0x2c1b3c6d)
    return -0.05 * Math.log((((hash ^ (hash >>> 16)) >>> 0) + 0.5) / 4294967296)
  }
  const latencies = new Histogram()
  const byHops = new Int32Array(64)
  const isIterative = style === 'iterative'
  let allHops = 0
  let messages = 0
  for (let i = 0; i < lookups; i++) {
    const origin = below(nodes)
    const target = (ownerOf(uniform() * circle) + nodes - 1) % nodes
    let at = origin
    let hops = 0
    let time = 0
    for (let span = circle / 2; at !== target; hops++) {
      const nodesLeft = (target - at + nodes) % nodes
      const distance = (ids[target]! - ids[at]! + circle) % circle
      while (span > distance) span /= 2
      let step = (ownerOf((ids[at]! + span) % circle) - at + nodes) % nodes
      if (routing !== 'fingers') step = Math.max(step, Math.min(successors, nodesLeft))
      const next = (at + step) % nodes
      time += isIterative ? 2 * delay(origin, next) : delay(at, next)
      at = next
    }
    latencies.add(isIterative ? time : time + delay(at, origin))
    messages += isIterative ? 2 * hops : hops + Math.min(1, hops)
    allHops += hops
    byHops[hops]!++
  }
  const quantileOfHops = (p: number): number => {
    let seen = 0
    return byHops.findIndex((count) => (seen += count) >= p * lookups)
  }
  return {
    meanHops: allHops / lookups,
    p1Hops: quantileOfHops(0.01),
    p99Hops: quantileOfHops(0.99),
    meanLatency: latencies.mean,
    p99Latency: latencies.quantile(0.99),
    messages: messages / lookups,
  }
}

const nodes = [16, 64, 256, 1024, 4096, 16384]
study({ nodes, routing: ['fingers', 'fingers-and-successors'], style: ['iterative', 'recursive'] }, 6, run)
