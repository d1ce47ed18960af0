import { flowGraph, sharesJobs } from '../../../models/framework/systems/capacity/flow.ts'
import { type Demand, traffic } from '../../../models/framework/systems/capacity/traffic.ts'
import { isPulled } from '../../../models/framework/systems/parts/pulled-queues.ts'
import {
  allCopiesOf,
  isService,
  isSizedByCopies,
  partsOf,
} from '../../../models/framework/systems/parts/system-parts.ts'
import { hasNetwork } from '../../../models/framework/network/stated.ts'
import { resolvedPoint } from '../../../models/framework/model/resolve.ts'
import { cpuStep, needsEvenZones, sitesInTurn, stepped } from '../search/services.ts'
import { parametersOrReason } from '../search/question.ts'
import { parseExpression } from '../../../experiments/study/expression/expression.ts'
import type { Assignment } from '../../../experiments/study/factors/design.ts'
import type { Scenario } from './scenario.ts'
import type { Sizes } from './plan-answer.ts'
import { keyOf } from '../../../models/parts/setting-of.ts'

/** A parameter that sets the capacity of a part: its servers, connections, copies or CPU limit. */
export interface SizeParameter {
  readonly part: string
  /** `postgres.servers`. */
  readonly parameter: string
  /** The step in which it is searched; default 1. */
  readonly step?: number
  /** For copies: whether only a CPU limit, which is a size too, bounds each. */
  readonly isCpuBound?: boolean
  /** For copies: whether each is a further host of a network, with its own links and its own site. */
  readonly addsHosts?: boolean
  /** Set for a pool or threads that keep a copy from using the capacity that it has. They add no slots. */
  readonly isCap?: true
  /** What one more costs. */
  readonly price: number
  /** Whether that price was given. */
  readonly isPriced: boolean
  /** Whether the study derives it from another size, so that it is not searched. */
  readonly isDerived: boolean
  /** Present under an autoscaler: the parameter for the maximum number of copies, which must be at least as large. */
  readonly atMost?: string
  /** Other parameters that must be at least as large, with their current values, such as the partitions of a queue. */
  readonly boundedBy?: Readonly<Record<string, number>>
}

/**
 * The size parameters of a system that can be raised.
 * @param prices of one more, by parameter; the default is the number of slots that it adds
 * @throws for a price of any other parameter
 */
export function sizeParametersOf({ study, kinds, setting }: Scenario, prices: Sizes = {}): SizeParameter[] {
  const { values } = setting
  const resolved = resolvedPoint(study.model, values)
  const graph = flowGraph(partsOf(study.model.system!, kinds), resolved)
  const sizes = [...graph].flatMap(([part, node]): Omit<SizeParameter, 'isPriced' | 'isDerived'>[] => {
    const { given, kind, scaling, flow } = node
    // `kind.places` names the parameter for the slots of one copy, and `flow.places` counts them.
    const { places } = kind
    // Nothing to size: it has no slots, or it is a queue whose consumers are those of another part.
    if (places === undefined || isPulled(node, resolved)) return []
    const bounds = Object.entries(flow.boundedBy ?? {}).map(([key, value]) => [`${part}.${key}`, value] as const)
    const servers = { part, parameter: `${part}.${places}`, boundedBy: Object.fromEntries(bounds) }
    const ofZones = node.zones.length > 1 && needsEvenZones(study.model, values) ? node.zones.length : 1
    const step = Math.max(ofZones, sitesInTurn(study.model, values, part))
    const addsHosts = node.isRole && hasNetwork(values)
    const copies = {
      part,
      step,
      addsHosts,
      parameter: scaling?.least ?? `${part}.copies`,
      ...(scaling && { atMost: scaling.most }),
    }
    // Only more copies would help, and the capacity of one is unknown.
    if (isSizedByCopies(node) && flow.places === undefined) return []
    const cpu = flow.limits?.find(({ parameter }) => parameter === 'cpu')?.size
    const isCpuBound = cpu !== undefined && flow.limits!.length === 1
    // Several limits of a copy compete, as in an LLM server, so no single one of them is its size.
    if ((flow.tightest ?? flow.limits) !== undefined && !isCpuBound && given.copies === undefined)
      throw new Error(
        `plan sizes ${part} by its copies, and it has none. Give it copies: 1, and call it through a balancer.`,
      )
    const count = Number(values[copies.parameter] ?? 1)
    // Nothing shows how further copies of an imported service with an uneven load would share it.
    const isFixed =
      given.copies === undefined || (!scaling && Object.hasOwn(study.content.imported?.uneven ?? {}, part))
    if (cpu !== undefined)
      return [
        {
          part,
          parameter: keyOf(part, 'station.cpu'),
          step: cpuStep(cpu),
          price: prices[keyOf(part, 'station.cpu')] ?? count,
        },
        ...(isFixed ? [] : [{ ...copies, isCpuBound, price: prices[copies.parameter] ?? cpu }]),
      ]
    if (isSizedByCopies(node)) return [{ ...copies, price: prices[copies.parameter] ?? 1 }]
    const slotsPerCopy = Number(values[servers.parameter])
    const copiesAddCapacity = given.copies !== undefined && count > 0 && sharesJobs(graph, resolved, part)
    // Each copy has its own access links.
    const isLinkBound = ['upload', 'download'].some((way) => Number(resolved[`network.${part}.${way}`]) < Infinity)
    if (!Number.isFinite(slotsPerCopy))
      return copiesAddCapacity && isLinkBound ? [{ ...copies, price: prices[copies.parameter] ?? 1 }] : []
    const all = [
      { ...servers, adds: Math.max(1, node.isPerCaller ? allCopiesOf(node, resolved) : count) },
      ...(copiesAddCapacity ? [{ ...copies, adds: slotsPerCopy }] : []),
    ]
    return all.map(({ adds, ...size }) => ({ ...size, price: prices[size.parameter] ?? adds }))
  })
  for (const demand of traffic(graph, resolved)().filter(({ part }) => isService(graph.get(part)!.kind)))
    for (const parameter of capsOf(demand))
      sizes.push({ part: demand.part, parameter, isCap: true, price: prices[parameter] ?? 0 })
  const names = sizes.map(({ parameter }) => parameter)
  const unknown = Object.keys(prices).find((name) => !names.includes(name))
  if (unknown !== undefined)
    throw new Error(
      `--price ${unknown}: expected one of the sizes of the system: ${names.join(', ') || 'it has none'}.`,
    )
  const grown = (study.content.derive === undefined ? [] : names).map((name) => ({
    name,
    doubled: parametersOrReason(() => setting.at({ [name]: 2 * Number(values[name]) }).values),
  }))
  const followsAnother = (size: string): boolean =>
    grown.some(({ name, doubled }) => name !== size && typeof doubled === 'object' && doubled[size] !== values[size])
  return sizes.map((size) => ({
    ...size,
    isPriced: size.parameter in prices,
    isDerived: followsAnother(size.parameter),
  }))
}

/** The limits of a copy that fill before its CPU does or, without a limit on that, before its threads. */
function capsOf({ part, limits }: Demand): string[] {
  const capacity = limits.find(({ heldBy }) => heldBy === 'work') ?? limits.find(({ heldBy }) => heldBy === 'job')
  return limits.slice(0, capacity && limits.indexOf(capacity)).map(({ parameter }) => `${part}.${parameter}`)
}

/** The chosen sizes, with their upper bounds (`atMost`, `boundedBy`) raised as far as they need. */
export function withUpperBounds(sizes: readonly SizeParameter[], base: Assignment, chosen: Sizes): Sizes {
  const most = sizes.flatMap(({ parameter, atMost }) => {
    const least = chosen[parameter] ?? 0
    return atMost !== undefined && least > (chosen[atMost] ?? Number(base[atMost])) ? [[atMost, least] as const] : []
  })
  const all: Record<string, number> = { ...chosen, ...Object.fromEntries(most) }
  for (const { parameter, boundedBy = {} } of sizes)
    for (const [bound, now] of Object.entries(boundedBy)) {
      if ((chosen[parameter] ?? 0) > now) all[bound] = chosen[parameter]!
      else delete all[bound]
    }
  return all
}

/**
 * The cost above the current sizes, as an expression. A part without a price costs the slots that it gains. Under an autoscaler, that
 * is the gain at the minimum or at the maximum of its copies, whichever is larger.
 * @param ceilings the maxima that are raised
 */
export function costText(sizes: readonly SizeParameter[], base: Assignment, ceilings: Sizes = {}): string {
  const gain = (own: readonly SizeParameter[], atMaximum: boolean): string => {
    const terms = own.map(({ parameter, atMost, price }) =>
      atMaximum && atMost !== undefined
        ? { price, next: `max(${parameter}, ${ceilings[atMost] ?? base[atMost]})`, now: Number(base[atMost]) }
        : { price, next: parameter, now: Number(base[parameter]) },
    )
    return own.length > 1 && !own.some(({ isPriced }) => isPriced)
      ? `(${terms.map(({ next }) => next).join(' * ')} - ${terms.reduce((all, { now }) => all * now, 1)})`
      : terms.map(({ price, next, now }) => `${price} * (${next} - ${now})`).join(' + ')
  }
  return Array.from(Map.groupBy(sizes, ({ part, parameter, isCap }) => (isCap ? parameter : part)).values(), (own) =>
    own.some(({ atMost }) => Number.isFinite(base[atMost ?? '']))
      ? `max(${gain(own, false)}, ${gain(own, true)})`
      : gain(own, false),
  ).join(' + ')
}

/**
 * The value of `costText` at the chosen sizes.
 * @param base the current values of the parameters
 */
export function costOf(sizes: readonly SizeParameter[], base: Assignment, chosen: Sizes): number {
  const names = sizes.map(({ parameter }) => parameter)
  if (sizes.length === 0) return 0
  return Number(parseExpression(costText(sizes, base, chosen), names).evaluate({ ...base, ...chosen }))
}

/** The slots of a part, over all its copies. */
export function slotsOf(sizes: readonly SizeParameter[], values: Assignment, part: string): number {
  return sizes.reduce(
    (all, size) => (size.part === part && !size.isCap ? all * Number(values[size.parameter]) : all),
    1,
  )
}

/** The ways to give a part at least this capacity by changing a single size, cheapest first. */
export function singleSizeChanges(
  sizes: readonly SizeParameter[],
  values: Assignment,
  part: string,
  slots: number,
): Sizes[] {
  const partSizes = sizes.filter((size) => size.part === part)
  const now = slotsOf(sizes, values, part)
  return partSizes
    .map(({ parameter, price, step: searchStep = 1 }) => {
      const step = Math.min(1, searchStep)
      const value = Number(values[parameter])
      const needed = stepped(value, step, Math.max(0, Math.ceil(((slots * value) / now - value) / step - 1e-9)))
      return { parameter, needed, cost: (needed - value) * price }
    })
    .toSorted((a, b) => a.cost - b.cost)
    .map(({ parameter, needed }) => ({ [parameter]: needed }))
}
