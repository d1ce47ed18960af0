/* Turns spans into trees of calls between services. The spans within a service, and the two ends of a call, become one call. */
import { many } from '../../../analysis/words.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import { isProbe } from '../../../experiments/inputs/measurements/traces/operation-names.ts'
import { type Operation, spanFlags, type Spans } from '../../../experiments/inputs/measurements/traces/spans.ts'

/** What is called, by its names in the traces. */
export interface Callee {
  readonly service: string
  readonly name: string
}

export interface Call {
  callee: Callee
  /** As the caller saw it, by the caller's clock, s. */
  start: number
  end: number
  /** The index of the callee's span; -1 if there is none. */
  readonly span: number
  /** The instance that made it; -1 for a request. */
  from: number
  /** The flags of `spanFlags`, and `queued`. */
  flags: number
  /** In the order of their start. Undefined if the callee's span is lost, so that they are unknown. */
  calls: readonly Call[] | undefined
  /** Whether it has waited for a connection or a thread. */
  hasWaited: boolean
  isSetAside: boolean
}

export interface Request {
  readonly call: Call
  /** How many requests it stands for, if its spans say so. */
  readonly weight: number | undefined
  /** A message, a timer or a probe, for which no user waits. */
  readonly isJob: boolean
}

/** The flag of a call whose start was moved back to the time when it began to wait for a pool. */
export const queued = 8

export const isAsync = ({ flags }: Call): boolean => (flags & spanFlags.follows) !== 0
export const hasFailed = ({ flags }: Call): boolean => (flags & spanFlags.failed) !== 0
export const latencyOf = ({ start, end }: Call): number => end - start

export function forEachCall(call: Call, visit: (call: Call) => void): void {
  visit(call)
  for (const next of call.calls ?? none) forEachCall(next, visit)
}

const none: readonly Call[] = []
const maxDepth = 500

/** A span in its trace. */
interface Node {
  readonly index: number
  readonly operation: Operation
  readonly start: number
  readonly end: number
  readonly children: Node[]
}

const repairs = {
  duplicate: (n: number) => `Duplicates: left out ${many(n, 'span')}.`,
  orphan: (n: number) => `Missing parents: put ${many(n, 'span')} under the shortest span that was open at the time.`,
  fragment: (n: number) => `Missing roots: left out ${many(n, 'fragment')} of traces.`,
  entry: (n: number) => `Callers without spans: counted ${many(n, 'span')} whose parent is missing as requests.`,
  stray: (n: number) => `Calls without their endpoint: left out ${many(n, 'span')}.`,
  proxy: (n: number) => `Sidecars: counted ${many(n, 'span')} of a service such as api.shop for the service api.`,
  lost: (n: number) => `Missing server spans: gave ${many(n, 'call')} the callee of other calls of the same name.`,
  skew: (n: number) => `Clock skew: moved ${many(n, 'span')} into the time of the caller.`,
  retry: (n: number) => `Retries: counted ${many(n, 'repeated attempt')} as ordinary calls.`,
  async: (n: number) => `Asynchronous calls: kept the load of ${many(n, 'call')}, and not their latency.`,
}

/** The requests in the order of their start, and what had to be repaired. */
export function callTrees(spans: Spans): { requests: Request[]; notes: string[] } {
  const builder = new TreeBuilder(spans)
  const requests = builder.build()
  const notes = Object.entries(repairs).flatMap(([key, text]) =>
    builder.counts.has(key) ? text(builder.counts.get(key)!) : [],
  )
  return { requests: requests.sort((a, b) => a.call.start - b.call.start), notes }
}

const add = <K>(counts: Map<K, number>, key: K, by = 1): void => void counts.set(key, (counts.get(key) ?? 0) + by)
const sends = ({ kind, isDatabase }: Operation): boolean =>
  kind === 'client' || kind === 'producer' || (isDatabase && kind === undefined)

/** Istio calls the sidecar of api in the namespace shop "api.shop". */
const isProxyOf = ({ service: proxy }: Operation, { service }: Operation): boolean =>
  proxy[service.length] === '.' && proxy.startsWith(service) && /^[a-z\d-]+$/.test(proxy.slice(service.length + 1))

/** Whether a span serves a call of its parent. */
const serves = ({ operation: child }: Node, { operation: parent }: Node): boolean =>
  (child.service !== parent.service && !(child.kind === 'client' && isProxyOf(child, parent))) ||
  child.kind === 'consumer' ||
  (child.kind === 'server' && sends(parent))

class TreeBuilder {
  readonly counts = new Map<string, number>()
  private readonly spans: Spans
  private readonly callees = new Map<string, Map<string, Callee>>()
  /** For each client operation: where its calls were served, and those without a server span. */
  private readonly answered = new Map<Operation, Map<Callee, number>>()
  private readonly unanswered = new Map<Operation, Call[]>()
  /** How often each operation has its parent. */
  private readonly attached = new Map<Operation, number>()

  /** The spans of each operation, and the requests that each service has taken, probes aside. */
  private readonly uses = new Map<Operation, number>()
  private readonly taken = new Map<string, number>()

  constructor(spans: Spans) {
    this.spans = spans
    const counts = new Uint32Array(spans.operations.length)
    for (const index of spans.operation) counts[index]!++
    spans.operations.forEach((one, i) => {
      this.uses.set(one, counts[i]!)
      if (one.kind === 'server' && !isProbe(one.name)) add(this.taken, one.service, counts[i])
    })
  }

  build(): Request[] {
    const requests: Request[] = []
    const headless = new Map<Operation, Request[]>()
    for (const indices of this.traces())
      for (const top of this.topsOf(indices))
        (this.spans.parent[top.index] === 0 ? requests : getOrInsert(headless, top.operation, () => [])).push(
          this.request(top),
        )
    // An operation that mostly lacks its parent has a caller without spans. Other traces were cut off.
    for (const [operation, all] of headless) {
      const isEntry = all.length > (this.attached.get(operation) ?? 0)
      for (const request of all) {
        add(this.counts, isEntry ? 'entry' : 'fragment')
        if (isEntry) requests.push(request)
      }
    }
    this.findLostCallees()
    this.markCalls(requests)
    return requests
  }

  private *traces(): Iterable<number[]> {
    const { count, trace, traceCount } = this.spans
    const first = new Int32Array(traceCount).fill(-1)
    const next = new Int32Array(count)
    for (let i = count - 1; i >= 0; i--) [next[i], first[trace[i]!]] = [first[trace[i]!]!, i]
    for (const head of first) {
      const indices: number[] = []
      for (let i = head; i >= 0; i = next[i]!) indices.push(i)
      yield indices
    }
  }

  /**
   * Links the spans of a trace.
   * @returns those that are left without a parent
   */
  private topsOf(indices: readonly number[]): Node[] {
    const { id, parent, start, duration, operation, operations } = this.spans
    const nodes = new Map<number, Node>()
    for (const index of indices)
      if (nodes.has(id[index]!)) add(this.counts, 'duplicate')
      else
        nodes.set(id[index]!, {
          index,
          operation: operations[operation[index]!]!,
          start: start[index]!,
          end: start[index]! + duration[index]!,
          children: [],
        })
    const tops: Node[] = []
    for (const node of nodes.values()) {
      const above = nodes.get(parent[node.index]!)
      if (above === undefined || above === node) tops.push(node)
      else {
        above.children.push(node)
        add(this.attached, node.operation)
      }
    }
    if (tops.length === 0) add(this.counts, 'fragment')
    const isOrphan = ({ index }: Node): boolean => parent[index] !== 0
    const [root] = tops.sort((a, b) => Number(isOrphan(a)) - Number(isOrphan(b)) || b.end - b.start - (a.end - a.start))
    const holders = new Map<Node, Node>()
    const left = tops.filter((top) => {
      const isInside = ({ start: from, end }: Node): boolean => from <= top.start && top.end <= end
      if (top === root || !isOrphan(top) || (isOrphan(root!) && !isInside(root!))) return true
      // A query may be open too, and has not made the call.
      const holds = (one: Node): boolean => isInside(one) && !one.operation.isDatabase
      let holder = root!
      for (let inner; (inner = holder.children.slice(-1000).find(holds));) holder = inner
      // Without the span of its own endpoint, a client span would be taken for one.
      const isStray = (sends(top.operation) && serves(top, holder)) || (holder === root && sends(root.operation))
      if (!isStray) holders.set(top, holder)
      add(this.counts, isStray ? 'stray' : 'orphan')
      return false
    })
    // Only now, or parallel orphans would hold each other.
    for (const [orphan, { children }] of holders) children.push(orphan)
    return left
  }

  private request(top: Node): Request {
    const { kind } = top.operation
    // The span of a load generator is no service.
    const sent = kind === 'client' ? this.callsAt(top, 0) : []
    const call = sent.length === 1 ? sent[0]! : this.served(top, 0)
    const probability = this.spans.probability[top.index]!
    call.from = -1
    call.flags &= ~spanFlags.follows
    const taken = this.taken.get(top.operation.service) ?? 0
    const isJob =
      kind === 'consumer' ||
      kind === 'producer' ||
      top.operation.isDatabase ||
      isProbe(call.callee.name) ||
      (kind === 'client' ? taken > 0 : kind === 'internal' && taken > this.uses.get(top.operation)!) ||
      (kind === 'internal' && call.calls!.every(({ span }) => span < 0))
    return { call, weight: probability > 0 ? 1 / probability : undefined, isJob }
  }

  private call(
    { index, operation: { name }, start, end }: Node,
    service: string,
    span: number,
    calls: readonly Call[],
  ): Call {
    const callee = getOrInsert(
      getOrInsert(this.callees, service, () => new Map<string, Callee>()),
      name,
      () => ({ service, name }),
    )
    return {
      callee,
      start,
      end,
      span,
      from: this.spans.instance[index]!,
      flags: this.spans.flags[index]!,
      calls,
      hasWaited: false,
      isSetAside: false,
    }
  }

  private served(node: Node, depth: number): Call {
    const { operation, children, start, end } = node
    const behind = children.find((one) => one.operation.kind === 'server' && isProxyOf(operation, one.operation))
    if (behind !== undefined && operation.kind === 'server') {
      add(this.counts, 'proxy')
      const sent = children.filter((one) => one !== behind)
      const call = this.served({ ...behind, start, end, children: [...behind.children, ...sent] }, depth + 1)
      return Object.assign(call, { flags: call.flags | this.spans.flags[node.index]! })
    }
    const calls = this.callsUnder(node, depth).sort((a, b) => a.start - b.start || a.end - b.end)
    return this.call(node, node.operation.service, node.index, calls.length === 0 ? none : calls.slice())
  }

  private callsUnder(node: Node, depth: number): Call[] {
    if (depth > maxDepth)
      throw new RangeError(`A trace is more than ${maxDepth} spans deep, which is the limit. Leave it out.`)
    return node.children.flatMap((child) => {
      if (!serves(child, node)) return this.callsAt(child, depth + 1)
      const call = this.served(child, depth + 1)
      call.from = this.spans.instance[node.index]!
      if (child.operation.kind === 'consumer' || node.operation.kind === 'producer') call.flags |= spanFlags.follows
      // Only a call that could fit is skewed. A longer one has outlasted its caller.
      const shift = Math.max(node.start - call.start, Math.min(0, node.end - call.end))
      if (Math.abs(shift) > 0.001 && !isAsync(call) && latencyOf(call) <= node.end - node.start) {
        add(this.counts, 'skew')
        call.start += shift
        call.end += shift
      }
      return call
    })
  }

  /** The calls that a span within a service stands for. */
  private callsAt(node: Node, depth: number): Call[] {
    const { operation, children, start, end } = node
    const flags = this.spans.flags[node.index]!
    const calls = this.callsUnder(node, depth)
    if (calls.length === 0 && sends(operation)) {
      const peer = operation.peer ?? `${operation.service} ${operation.isDatabase ? 'database' : 'external'}`
      const call = this.call(node, peer === operation.service ? `${peer} backend` : peer, -1, none)
      getOrInsert(this.unanswered, operation, () => []).push(call)
      return [call]
    }
    const [only] = calls
    const isClient =
      sends(operation) || (operation.kind === undefined && children.length === 1 && serves(children[0]!, node))
    if (isClient && calls.length === 1 && !isAsync(only!)) {
      Object.assign(only!, { start, end, flags: only!.flags | flags })
      add(
        getOrInsert(this.answered, operation, () => new Map<Callee, number>()),
        only!.callee,
      )
    }
    for (const call of calls) call.flags |= flags & spanFlags.follows
    return calls
  }

  private findLostCallees(): void {
    for (const [operation, calls] of this.unanswered) {
      const [callee, count = 0] = [...(this.answered.get(operation) ?? [])].sort((a, b) => b[1] - a[1])[0] ?? []
      // Without a peer, a name such as GET may also stand for calls to the outside.
      if (callee === undefined || count < calls.length * (operation.peer === undefined ? 9 : 0.1)) continue
      for (const call of calls) {
        Object.assign(call, { callee, calls: undefined })
        add(this.counts, 'lost')
      }
    }
  }

  /** Counts retries, and finds the calls that nobody waits for: a quarter of their kind end well after their caller. */
  private markCalls(requests: readonly Request[]): void {
    const { start, duration } = this.spans
    const votes = new Map<Callee, Map<Callee, number>>()
    const forEachEdge = (visit: (call: Call, caller: Call, i: number) => void): void => {
      for (const request of requests)
        forEachCall(request.call, (caller) => caller.calls?.forEach((call, i) => visit(call, caller, i)))
    }
    forEachEdge((call, caller, i) => {
      const calleeVotes = getOrInsert(votes, caller.callee, () => new Map<Callee, number>())
      // Some SDKs record the start of a span to the millisecond.
      const isLate =
        !hasFailed(caller) && call.end - start[caller.span]! - duration[caller.span]! > 0.001 + latencyOf(call) / 10
      calleeVotes.set(call.callee, (calleeVotes.get(call.callee) ?? 0) + (isLate ? 3 : -1))
      const before = caller.calls![i - 1]
      const repeats = before?.callee === call.callee && hasFailed(before) && before.end <= call.start
      if (repeats || call.flags & spanFlags.resent) add(this.counts, 'retry')
    })
    forEachEdge((call, caller) => {
      if (votes.get(caller.callee)!.get(call.callee)! > 0) call.flags |= spanFlags.follows
      if (isAsync(call)) add(this.counts, 'async')
    })
  }
}
