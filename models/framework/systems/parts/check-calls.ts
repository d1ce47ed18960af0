import { endpointsOf, isCodeKind, isPlainStep, type StepOf, stepsOf } from '../../model/description.ts'
import type { FlatCall } from '../../model/flat-calls.ts'
import type { Values } from '../../model/load.ts'
import { getOrInsert } from '../../values/maps.ts'
import { didYouMean } from '../../values/suggest.ts'
import { isService, type SystemPart } from './system-parts.ts'
import { percent, toDigits } from '../../values/numbers.ts'
import { commonSetting } from './common-settings.ts'

/** The most services in a system, endpoints in a part, groups within each other, calls in a chain, and mean repeats of a step. */
export const limits = { services: 1000, endpoints: 500, nesting: 10, depth: 200, repeats: 10_000 }

/** A mistake in a system, and the keys that lead to it. */
export interface Mistake {
  readonly at: readonly (string | number)[]
  readonly text: string
}

/** The kinds that pass the endpoint of a job on to the parts that they call. */
const forwarders = 'balancer bulkhead circuit-breaker fallback fan-out hedge rate-limiter remote retry'.split(' ')

/** The kinds whose `calls` may have groups, stages, counts from a distribution and time-outs. */
const sequencers = ['service', 'station', 'open-clients', 'closed-clients', 'sessions']

/** Whether a part is a service, or has endpoints or calls beyond a plain list of parts. */
export const isStructured = ({ kind, given, calls }: SystemPart): boolean =>
  isService(kind) ||
  Object.keys(endpointsOf(given)).length > 0 ||
  !stepsOf(given).every(isPlainStep) ||
  calls.some(({ endpoint }) => endpoint !== undefined)

/** A part as the jobs for one endpoint see it. */
export interface Operation {
  /** `catalog.get`, or `currency`. */
  readonly name: string
  readonly part: SystemPart
  /** One of its own, or one that it passes on. */
  readonly endpoint: string | undefined
  readonly calls: { readonly call: FlatCall; readonly to: Operation }[]
  /** The place of a call that leads here, and names the endpoint or should. */
  readonly namedAt: Mistake['at']
}

/** The call graph by endpoint. */
export function operationsOf(parts: readonly SystemPart[]): Operation[] {
  const byName = new Map(parts.map((part) => [part.name, part]))
  const found = new Map<string, Operation>()
  const operation = (part: SystemPart, endpoint: string | undefined, namedAt: Mistake['at']): Operation => {
    const name = endpoint === undefined ? part.name : `${part.name}.${endpoint}`
    return getOrInsert(found, name, () => ({ name, part, endpoint, calls: [], namedAt }))
  }
  for (const part of parts.filter(({ kind }) => !forwarders.includes(kind.name))) {
    const endpoints = Object.keys(endpointsOf(part.given))
    for (const endpoint of endpoints.length === 0 ? [undefined] : endpoints) operation(part, endpoint, [part.name])
  }
  // The loop also visits what it adds.
  for (const { part, endpoint, calls, namedAt } of found.values())
    for (const call of part.calls) {
      if (call.from !== undefined && call.from !== endpoint) continue
      const called = byName.get(call.to)!
      const forwards = call.endpoint === undefined && forwarders.includes(part.kind.name)
      calls.push({
        call,
        to: forwards ? operation(called, endpoint, namedAt) : operation(called, call.endpoint, [part.name, ...call.at]),
      })
    }
  return [...found.values()]
}

/** The first mistake in the calls of a system that has services, endpoints, groups of calls or sizes of calls. */
export function callsMistake(parts: readonly SystemPart[]): Mistake | undefined {
  const ofSize = parts.map(sizeMistake).find(Boolean)
  if (ofSize !== undefined || !parts.some(isStructured)) return ofSize
  const names = new Set(parts.map(({ name }) => name))
  const ofPart = parts.map((part) => partMistake(part, names)).find(Boolean)
  if (ofPart !== undefined) return ofPart
  const operations = operationsOf(parts)
  return operations.map(endpointMistake).find(Boolean) ?? chainMistake(operations)
}

function sizeMistake({ name, kind, calls }: SystemPart): Mistake | undefined {
  const sized = calls.find(({ size }) => size !== undefined)
  if (sized === undefined) return undefined
  const at = [name, ...sized.at]
  if (isCodeKind(kind.name)) return { at, text: `the code of ${name} decides the size of its requests; remove "size"` }
  if (kind.calls !== 'choice') return undefined
  return { at, text: `${name} passes its requests on as they are; write "size" where ${name} is called` }
}

function partMistake({ name, kind, given, calls }: SystemPart, names: ReadonlySet<string>): Mistake | undefined {
  const mistake = (text: string, at: Mistake['at'] = ['calls']): Mistake => ({ at: [name, ...at], text })
  if (!sequencers.includes(kind.name) && !stepsOf(given).every(isPlainStep))
    return mistake(
      `${name} takes no groups of calls, parallel or async calls, time-outs of calls or counts from a distribution; these kinds do: ${sequencers.join(', ')}`,
    )
  for (const [key, owner] of Object.entries({ '': given, ...endpointsOf(given) })) {
    const problem = stepsOf(owner).map(choiceProblem).find(Boolean)
    if (problem !== undefined) return mistake(problem, key === '' ? ['calls'] : ['endpoints', key, 'calls'])
  }
  if (Object.keys(endpointsOf(given)).length > 0)
    for (const key of ['calls', 'together', 'byClass'].filter((one) => given[one] !== undefined))
      return mistake(`${name} has endpoints, and each has its own work and calls; remove "${key}" here`, [key])
  for (const { to, endpoint, at } of calls) {
    if (!names.has(to)) return mistake(`there is no part "${to}" in the system`, at)
    if (isCodeKind(kind.name) && calls.some((other) => other.to === to && other.endpoint !== endpoint))
      return mistake(
        `code reaches one endpoint for each host; call each endpoint of ${to} through a part of its own, such as a remote`,
        at,
      )
    const choosesCopy = kind.calls === 'choice' && (calls.length === 1 || kind.name === 'balancer')
    if (endpoint !== undefined && choosesCopy)
      return mistake(
        `${name} chooses among whole parts; write ${to} here, and ${name}.${endpoint} where ${name} is called`,
        at,
      )
  }
  const unused = Object.keys((isService(kind) && given['pools']) || {}).find(
    (pool) => !calls.some(({ to }) => to === pool),
  )
  if (unused === undefined) return undefined
  return mistake(`${name} does not call ${unused}; expected a pool for a part that it calls`, ['pools', unused])
}

function choiceProblem(step: StepOf): string | undefined {
  if (typeof step === 'string') return undefined
  const steps = 'to' in step ? [] : 'calls' in step ? step.calls : step.together
  if (step.exclusive !== true) return steps.map(choiceProblem).find(Boolean)
  const example = '{ calls: [{ to: a, share: 30% }, { to: b, share: 70% }], exclusive: true }'
  if (!('calls' in step)) return `"exclusive" applies to a group of calls; write ${example}`
  const all = steps.reduce((sum, one) => sum + ((typeof one === 'string' ? undefined : one.share) ?? 1), 0)
  if (all <= 1 + 1e-9) return steps.map(choiceProblem).find(Boolean)
  return `the shares of an exclusive group add up to ${percent(all, 6)}; expected at most 100 %, as in ${example}`
}

function endpointMistake({ part, endpoint, calls, namedAt: at }: Operation): Mistake | undefined {
  const endpoints = Object.keys(endpointsOf(part.given))
  if (forwarders.includes(part.kind.name) && calls.some(({ call }) => call.endpoint === undefined)) return undefined
  if (endpoint === undefined ? endpoints.length === 0 : endpoints.includes(endpoint)) return undefined
  if (endpoints.length === 0) return { at, text: `${part.name} has no endpoints; remove ".${endpoint}"` }
  const problem =
    endpoint === undefined
      ? `this call names no endpoint of ${part.name}; add one, such as ".${endpoints[0]}".`
      : `${part.name} has no endpoint "${endpoint}".${didYouMean(endpoint, endpoints)}`
  return { at, text: `${problem} It has: ${endpoints.join(', ')}` }
}

/** Finds a chain of calls that is too long, or a cycle without an end. */
function chainMistake(operations: readonly Operation[]): Mistake | undefined {
  const depths = new Map<Operation, number>()
  let left = operations
  for (let before = Infinity; left.length < before;) {
    before = left.length
    left = left.toReversed().filter((one) => {
      const depth = one.calls.reduce((most, { to }) => Math.max(most, 1 + (depths.get(to) ?? Infinity)), 0)
      if (depth < Infinity) depths.set(one, depth)
      return depth === Infinity
    })
  }
  const deep = operations.find((one) => depths.get(one)! > limits.depth)
  if (deep === undefined) return cycleMistake(operations.filter((one) => !depths.has(one)))
  return {
    at: [deep.part.name],
    text: `${deep.name} begins a chain of ${depths.get(deep)} calls; the limit is ${limits.depth}`,
  }
}

/**
 * A cycle ends if a job returns less than once on average. Gaussian elimination of the traffic equations finds that mean.
 * @source Subcritical branching: Harris, The Theory of Branching Processes (1963), chapter 2
 */
export function cycleMistake(operations: readonly Operation[]): Mistake | undefined {
  const rows = new Map(operations.map((one) => [one, new Map<Operation, number>()]))
  const add = (row: Map<Operation, number>, to: Operation, mean: number): void =>
    void row.set(to, (row.get(to) ?? 0) + mean)
  for (const [{ part, calls }, row] of rows) {
    // Code may leave out a call, and a balancer may choose another.
    if (isCodeKind(part.kind.name) || (part.kind.calls === 'choice' && calls.length > 1)) continue
    for (const { call, to } of calls) if (rows.has(to)) add(row, to, (call.times ?? 1) * (call.share ?? 1))
  }
  for (const [one, row] of rows) {
    const returns = row.get(one) ?? 0
    if (returns > 1 - 1e-9) {
      const way = cycleThrough(one)
      const names = [one, ...way.map(({ to }) => to)].map(({ name }) => name).join(' -> ')
      const text = `the calls form an endless cycle: ${names}. Each call leads to ${toDigits(returns, 3)} more on average; lower a share or a count until that is below 1`
      return { at: [one.part.name, ...way[0]!.call.at], text }
    }
    rows.delete(one)
    row.delete(one)
    for (const other of rows.values()) {
      const mean = other.get(one)
      if (other.delete(one)) for (const [to, next] of row) add(other, to, (mean! * next) / (1 - returns))
    }
  }
  return undefined
}

/** The shortest chain of calls that leads back to an operation. */
function cycleThrough(start: Operation): Operation['calls'] {
  const ways = new Map(start.calls.map((call) => [call.to, [call]]))
  for (const [{ calls }, way] of ways) for (const call of calls) getOrInsert(ways, call.to, () => [...way, call])
  return ways.get(start)!
}

/** What is wrong if clients with a mix of endpoints have a class that calls none. */
export function classProblem({ name, calls }: SystemPart, p: Values): string | undefined {
  const known = calls.map((call) => call.class)
  if (known.length === 0 || known.includes(undefined)) return undefined
  const mix = commonSetting(name, 'class', p) ?? []
  if (mix.length > 0 && mix.every((one) => known.includes(one.name))) return undefined
  return `${name}.class is its mix of endpoints: expected fractions of ${known.join(', ')}`
}
