import { getOrInsert } from '../../../../models/framework/values/maps.ts'
import { workloadOf } from './workload-names.ts'
import { MeasurementError, visible } from '../measured-load.ts'
import {
  type Attributes,
  longestValue,
  type NamedOperation,
  operationOf,
  outcomeOf,
  probabilityOf,
} from './conventions.ts'
import { collapse, mostValues } from './operation-names.ts'
import { type Instance, spanFlags, type Spans } from './spans.ts'

/** A span in any format. Times are in microseconds, which a double holds exactly. */
export interface WrittenSpan {
  readonly trace: unknown
  readonly id: unknown
  readonly parent: unknown
  readonly name: unknown
  readonly start: number
  readonly duration: number
  readonly tags: Attributes
}

const limits = { spans: 15_000_000, traces: 10_000_000, operations: 20_000, instances: 100_000 }
const placeFields = ['cluster', 'podNamespace', 'container', 'group', 'environment'] as const
/** Longer names are cut. */
const longestName = 120

export const remarks = {
  damaged: 'Records that are cut off or damaged are left out',
  incomplete: 'Spans without valid ids, start or duration are left out',
  other: 'Batches of logs or metrics are left out',
  nameless: 'Spans that name no service belong to "unknown"',
  partial: 'Parts of spans are merged',
  shared: 'Server spans with the id of their client span become its children',
  ids: `Ids in the names of spans, and segments with over ${mostValues} values, are replaced by {id}`,
  answered: 'Errors that blame the request, such as 404, do not count as failures',
  rateLimited: 'Traces from a rate-limiting sampler do not show the true rate',
}

const columnsOf = (length: number) => ({
  trace: new Uint32Array(length),
  id: new Float64Array(length),
  parent: new Float64Array(length),
  start: new Float64Array(length),
  duration: new Float64Array(length),
  operation: new Uint32Array(length),
  instance: new Uint32Array(length),
  flags: new Uint8Array(length),
  probability: new Float32Array(length),
})
type Columns = ReturnType<typeof columnsOf>

/** Numbers distinct values. It stores copies, because a slice would keep its whole chunk of the file in memory. */
class Numbered<T> {
  readonly values: T[] = []
  private readonly indices = new Map<string, number>()

  indexOf(key: string, make: () => T): number {
    const copy = <V>(value: V): V => JSON.parse(JSON.stringify(value))
    return this.indices.get(key) ?? getOrInsert(this.indices, copy(key), () => this.values.push(copy(make())) - 1)
  }
}

const shortened = (name: string): string => name.slice(0, longestName).replace(/[\p{Cc}\p{Bidi_C}]/gu, ' ')

/** Collects spans as columns, 49 bytes for each. */
export class SpanBuilder {
  /** Where the reader is, for messages. */
  path = ''
  line = 1
  count = 0
  private columns = columnsOf(1024)
  private origin = 0
  private operations = new Numbered<NamedOperation>()
  private readonly instances = new Numbered<Instance>()
  private readonly traces = new Map<number, number>()
  private readonly variable = new Set<string>()
  private readonly noted = new Map<keyof typeof remarks, { count: number; place: string }>()
  private last: { resource?: Attributes; instance: number } = { instance: 0 }

  error(problem: string): MeasurementError {
    return new MeasurementError(`${this.path}:${this.line}`, problem)
  }

  note(remark: keyof typeof remarks): void {
    getOrInsert(this.noted, remark, () => ({ count: 0, place: `${this.path}:${this.line}` })).count++
  }

  /** @param resource the attributes of the process that wrote it */
  add(span: WrittenSpan, resource: Attributes): void {
    const trace = hashOf(span.trace)
    const id = hashOf(span.id)
    const { tags, start, duration } = span
    if (!(trace && id && start >= 0 && duration >= 0 && start + duration < 2 ** 53)) return this.note('incomplete')
    const i = this.count++
    if (i === 0) this.origin = Math.floor(start / 1e6)
    if (i === this.columns.id.length) {
      const larger = columnsOf(4 * i)
      for (const key of Object.keys(larger) as (keyof Columns)[]) larger[key].set(this.columns[key])
      this.columns = larger
    }
    if (resource !== this.last.resource) this.last = { resource, instance: this.instanceOf(resource) }
    const { columns } = this
    const { service } = this.instances.values[this.last.instance]!
    const outcome = outcomeOf(tags)
    const name = typeof span.name === 'string' ? span.name.slice(0, longestValue).trim() : ''
    columns.trace[i] = getOrInsert(this.traces, trace, () => this.traces.size)
    columns.id[i] = id
    columns.parent[i] = hashOf(span.parent)
    columns.start[i] = (start - 1e6 * this.origin) / 1e6
    columns.duration[i] = duration / 1e6
    columns.operation[i] = this.indexOf(operationOf(service, name, tags))
    columns.instance[i] = this.last.instance
    columns.probability[i] = probabilityOf(tags, resource)
    columns.flags[i] =
      (outcome === 'failed' ? spanFlags.failed : 0) |
      (Number(tags.get('resends')) > 0 ? spanFlags.resent : 0) |
      (tags.get('reference')?.toLowerCase() === 'follows_from' ? spanFlags.follows : 0)
    if (outcome === 'answered') this.note('answered')
    if (service === 'unknown') this.note('nameless')
    if (/^(?:ratelimiting|lowerbound)$/.test(tags.get('sampler') ?? '')) this.note('rateLimited')
    if (this.operations.values.length > 3 * limits.operations) this.collapseNames()
    this.check('spans', this.count)
    this.check('traces', this.traces.size)
  }

  private check(what: keyof typeof limits, count: number): void {
    if (count > limits[what])
      throw this.error(`there are over ${limits[what]} ${what}, the limit; export a shorter time or fewer services`)
  }

  private instanceOf(resource: Attributes): number {
    const named = resource.get('service')
    const pod = resource.get('pod')
    const name = [resource.get('instance'), pod ?? resource.get('machine'), resource.get('pid')].join(' ').trim()
    this.check('instances', this.instances.values.length)
    const place = placeFields.reduce((text, field) => text + (resource.get(field) ?? ''), '')
    return this.instances.indexOf(`${named?.slice(0, longestName)}\n${hashOf(name + place)}`, () => ({
      cluster: resource.get('cluster'),
      namespace: resource.get('podNamespace'),
      workload: resource.get('workload') ?? (pod && workloadOf(pod)),
      pod,
      container: resource.get('container'),
      environment: shortened([resource.get('group'), resource.get('environment')].filter(Boolean).join('/')),
      service: shortened(
        pod && (!named || named.startsWith('unknown_service')) ? workloadOf(pod) : (named ?? 'unknown'),
      ),
      isNamed: name !== '',
      // Jaeger's clients write Go-2.30.0 or Node-3.19.0.
      language: /^[a-z]{1,20}/.exec(resource.get('language')?.toLowerCase().replace('node-', 'nodejs') ?? '')?.[0],
    }))
  }

  private indexOf(operation: NamedOperation): number {
    const name = shortened(operation.name)
    const peer = operation.peer && shortened(operation.peer)
    const key = `${operation.service}\n${name}\n${operation.kind}\n${peer}\n${operation.isDatabase}`
    return this.operations.indexOf(key, () => ({ ...operation, name, peer }))
  }

  private collapseNames(): void {
    const column = this.columns.operation
    const all = this.operations.values.map((one) => ({ one, segments: one.name.split(/(?=[/ ])/), count: 0 }))
    for (let i = 0; i < this.count; i++) all[column[i]!]!.count++
    const free = all.filter(({ one }) => !one.isTemplate)
    for (const [key, names] of Map.groupBy(free, ({ one }) => `${one.service}\n${one.kind}\n`))
      collapse(names, key, this.variable)
    this.operations = new Numbered()
    const indices = all.map(({ one, segments }) => this.indexOf({ ...one, name: segments.join('') }))
    for (let i = 0; i < this.count; i++) column[i] = indices[column[i]!]!
    this.check('operations', this.operations.values.length)
  }

  /** With Zipkin's B3 headers, both sides of a call may have one id. Their spans can be anywhere in the files. */
  private splitShared(): void {
    const { trace, id, parent, start, operation, instance } = this.columns
    const first = new Int32Array(this.traces.size).fill(-1)
    const next = new Int32Array(this.count)
    for (let i = this.count - 1; i >= 0; i--) [next[i], first[trace[i]!]] = [first[trace[i]!]!, i]
    const kindOf = (i: number): unknown => this.operations.values[operation[i]!]!.kind
    for (const head of first) {
      const spans: number[] = []
      for (let i = head; i >= 0; i = next[i]!) spans.push(i)
      const clients = new Map(spans.filter((i) => kindOf(i) === 'client').map((i) => [id[i]!, i]))
      const halves = spans.filter((i) => kindOf(i) === 'server' && clients.has(id[i]!))
      if (halves.length === 0) continue
      const ownId = (i: number): number => hashOf(`${id[i]} ${instance[i]} ${start[i]}`)
      // A proxy that retries gives one client span several servers.
      const servers = new Map<string | number, number>()
      for (const i of halves) servers.set(id[i]!, ownId(i)).set(`${id[i]} ${instance[i]}`, ownId(i))
      for (const i of spans.filter((child) => servers.has(parent[child]!))) {
        const isOfClient = instance[i] === instance[clients.get(parent[i]!)!]
        parent[i] = servers.get(`${parent[i]} ${instance[i]}`) ?? (isOfClient ? parent[i]! : servers.get(parent[i]!)!)
      }
      for (const i of halves) {
        ;[parent[i], id[i]] = [id[i]!, ownId(i)]
        this.note('shared')
      }
    }
  }

  /** @throws MeasurementError if there are no spans, or most cannot be read */
  finish(format: string): Spans {
    const { count, origin } = this
    const bad = this.noted.get('incomplete')
    if (bad !== undefined && bad.count > count) {
      const problem = `${bad.count} of ${bad.count + count} spans lack a valid trace id, span id, start or duration`
      throw new MeasurementError(bad.place, `${problem}; use the file as the tool wrote it`)
    }
    if (count === 0) throw new MeasurementError(this.path, 'there are no spans in it; export a time with traffic')
    this.collapseNames()
    this.splitShared()
    const hasId = this.operations.values.map(({ name, isTemplate }) => !isTemplate && name.includes('{id}'))
    for (let i = 0; i < count; i++) if (hasId[this.columns.operation[i]!]) this.note('ids')
    const columns = Object.entries(this.columns).map(([key, column]) => [key, column.subarray(0, count)])
    return {
      ...(Object.fromEntries(columns) as Columns),
      format,
      count,
      origin,
      traceCount: this.traces.size,
      operations: this.operations.values.map(({ isTemplate: _, ...operation }) => operation),
      instances: this.instances.values,
      notes: Array.from(this.noted, ([remark, { count, place }]) =>
        visible(`${remarks[remark]} (${count}${/damaged|incomplete/.test(remark) ? `, first at ${place}` : ''}).`),
      ),
    }
  }
}

/** 52 bits, the same for an id in base64 and in hexadecimal, with or without leading zeros; 0 for no id. */
function hashOf(id: unknown): number {
  let text = typeof id === 'string' || typeof id === 'number' ? String(id) : ''
  if (text.endsWith('=') && /^(?:[a-z\d+/]{11}|[a-z\d+/]{22}=)=$/i.test(text))
    text = atob(text).replace(/[^]/g, (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0'))
  let i = 0
  let high = 1
  let low = 2
  while (text[i] === '0') i++
  if (i === text.length) return 0
  for (; i < text.length; i++) {
    high = Math.imul(high ^ (high >>> 15) ^ text.charCodeAt(i), 0x9e3779b1)
    low = Math.imul(low ^ (low >>> 13) ^ text.charCodeAt(i), 0x85ebca6b)
  }
  return (high >>> 12) * 2 ** 32 + (low >>> 0) + 1
}
