// Changes of one parameter that may fix what a diagnosis has found. `trials.ts` finds out which of them do.

import { counted, inFull, quantity } from '../../../analysis/chart/amounts.ts'
import { list } from '../../../analysis/words.ts'
import { timesPattern } from '../../../models/framework/parameters/arrivals/arrival-pattern.ts'
import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import { caught, ValueProblem } from '../../../models/framework/values/value-problem.ts'
import { sharesJobs } from '../../../models/framework/systems/capacity/flow.ts'
import { activeFaults } from '../../../models/framework/systems/parts/faults-of-system.ts'
import type { Assignment } from '../../../experiments/study/factors/design.ts'
import type { SingleRunStudy } from '../../../experiments/study/run-settings/single-run.ts'
import { endOf, retriesBefore, withDeadCopies } from './causes.ts'
import type { Diagnosis } from './diagnose.ts'
import { bindingLimit, bindingQuota, isLlm, llmLimits } from './llm.ts'
import { loadInWords, loadsOfSystem } from './load.ts'
import { limitName } from './reason.ts'
import { faultFieldsOf } from '../../../models/framework/model/fields.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'
import { keyOf } from '../../../models/parts/setting-of.ts'

/** A setting that misses an objective. */
export interface Shortfall {
  readonly study: SingleRunStudy
  /** The diagnosis of its first replications, of which some miss the objective. */
  readonly diagnosis: Diagnosis
  /** The levels of each factor of its study file. */
  readonly levels: Readonly<Record<string, readonly PlainValue[]>>
  /** The change that the lesson of that file makes. */
  readonly suggested?: Assignment | undefined
}

/** A value to try. It has words where the parameter and the value alone would say too little. */
export interface Step {
  readonly value: PlainValue
  readonly words?: string
}

/** Values of one parameter that may make a system meet its objective, the smallest change first. */
export interface Remedy {
  readonly parameter: string
  /** The same parameter of other parts, which take the same value. */
  readonly twins?: readonly string[]
  readonly steps: readonly Step[]
  /** Whether the steps after one that is enough are enough too, so that they can be bisected. */
  readonly isOrdered: boolean
}

/** A size is raised, and a load lowered, by this factor at most. */
const farthest = 16

/** What is worth a try: fewer attempts, a failover, a larger bottleneck, other levels of the study's factors, and less load. */
export function remediesFor(shortfall: Shortfall): Remedy[] {
  const { diagnosis } = shortfall
  const searched = [
    ...readiness(diagnosis),
    ...failovers(diagnosis),
    ...attempts(diagnosis),
    ...sizes(diagnosis),
    ...limits(diagnosis),
  ]
  const loads = lessLoad(shortfall)
  const isOther = ({ parameter }: Remedy): boolean =>
    ![...searched, ...loads].some((one) => one.parameter === parameter && one.steps.length > 0)
  return [...searched, ...otherLevels(shortfall).filter(isOther), ...loads].filter(({ steps }) => steps.length > 0)
}

/** The numbers of two significant digits between two others, in the order from the first, which is left out. */
function roundNumbers(from: number, to: number): number[] {
  const low = Math.min(from, to)
  const high = Math.max(from, to)
  const found: number[] = []
  for (let power = Math.floor(Math.log10(low)) - 1; Number(`10e${power}`) <= high; power++)
    for (let digits = 10; digits < 100; digits++) found.push(Number(`${digits}e${power}`))
  const between = found.filter((one) => one >= low && one <= high && one !== from)
  return from < to ? between : between.toReversed()
}

const wholeNumbers = (from: number, to: number): number[] =>
  from >= 1 && from < Infinity ? roundNumbers(from, to).filter(Number.isInteger) : []

/** Fewer attempts, at each retry that amplifies the load on the diagnosed part. */
function attempts({ seen, part }: Diagnosis): Remedy[] {
  const retries = part === undefined ? [] : retriesBefore(seen, part)
  return retries.map((retry) => {
    const parameter = keyOf(retry, 'retry.attempts')
    return remedyOf(parameter, wholeNumbers(Math.min(100, Number(seen.p[parameter])), 1), true)
  })
}

/** Other or further attempts, in front of a part that fails some of its calls. */
function failovers({ seen, part, isFull }: Diagnosis): Remedy[] {
  if (part === undefined || isFull || [0, 1].includes(seen.metric(part, 'failed'))) return []
  return seen.upstream(part).flatMap((caller) => {
    const path = seen.kindOf(caller) === 'service' ? `${caller}.client` : caller
    const next = keyOf(path, 'balancer.nextServer')
    const tries = keyOf(path, 'retry.attempts')
    const now = Number(seen.p[tries])
    const mayReturn = seen.p[next] === 'any' && now > 1 && seen.copies(part) > 1
    return [remedyOf(next, mayReturn ? ['other'] : []), remedyOf(tries, now < Infinity ? [now + 1, 2 * now + 1] : [])]
  })
}

/** Callers stop using a dead copy sooner. */
function readiness({ seen }: Diagnosis): Remedy[] {
  const [parameter, ...twins] = withDeadCopies(seen).map((part) => keyOf(part, 'service.notReadyAfter'))
  if (parameter === undefined) return []
  const times = [10, 5, 2, 1, 0.5, 0.1].filter((time) =>
    [parameter, ...twins].every((one) => time < Number(seen.p[one])),
  )
  const steps = times.map((value) => ({ value, words: `Dead copies leave the rotation after ${quantity(value, 's')}` }))
  return [{ parameter, twins, isOrdered: true, steps }]
}

/** The last resort, where no change of the system is enough: how soon its faults would have to end. */
export function shorterFaults({ seen }: Diagnosis): Remedy[] {
  const { faults, intensity } = activeFaults(seen.p)
  const lengths = new Set(
    faults.filter(({ kind }) => kind !== 'rollout').map((fault) => endOf(fault, intensity) - (fault.at ?? 0)),
  )
  // The intensity also changes how often a fault recurs, which these words would not say.
  if (lengths.size === 0 || lengths.has(Infinity)) return []
  const times = (factor: number): string => list([...lengths].map((one) => quantity(factor * one, 's')))
  const steps = [0.5, 0.2, 0.1, 0.05, 0.02, 0.01].map((factor) => ({
    value: factor * intensity,
    words: `Faults that end after ${times(factor)} instead of ${times(1)}`,
  }))
  return [{ parameter: 'intensity', isOrdered: true, steps }]
}

function remedyOf(parameter: string, values: readonly PlainValue[], isOrdered = false): Remedy {
  return { parameter, isOrdered, steps: values.map((value) => ({ value })) }
}

/** More servers, slots or copies for the diagnosed part, if it lacks capacity. */
function sizes({ seen, part, isFull }: Diagnosis): Remedy[] {
  if (part === undefined || isFull !== true) return []
  const { kind, flow, scaling } = seen.node(part)
  const slots = `${part}.${flow.growsFrom ?? kind.places}`
  const copies = scaling?.least ?? (sharesJobs(seen.graph, seen.p, part) ? `${part}.copies` : slots)
  return [...new Set([slots, copies])]
    .filter((parameter) => seen.model.parameters[parameter]?.kind === 'integer')
    .map((parameter) => {
      const now = Number(seen.p[parameter])
      const unit =
        seen.kindOf(part) === 'bulkhead' && parameter === slots ? 'slots' : seen.model.parameters[parameter]!.unit
      const words = (value: number): string => {
        if (parameter === scaling?.least) return `At least ${counted(value, 'copies')} of ${seen.name(part)}`
        const isOfEach = unit !== 'copies' && seen.copies(part) > 1
        const isOnly = [...seen.graph.keys()].every((one) => one === part || !(seen.slots(one) < Infinity))
        const where = isOnly
          ? isOfEach
            ? ' per copy'
            : ''
          : ` ${isOfEach ? 'per copy of' : unit === 'copies' ? 'of' : 'in'} ${seen.name(part)}`
        return `${counted(value, unit)}${where} instead of ${inFull(now)}`
      }
      const ceiling =
        parameter === scaling?.least ? scaling.most : parameter === slots && flow.growsFrom && `${part}.${kind.places}`
      const most = ceiling ? Number(seen.p[ceiling]) : Infinity
      const steps = wholeNumbers(Math.max(1, now), Math.min(most, farthest * Math.max(now, seen.copies(part))))
      return { parameter, isOrdered: true, steps: steps.map((value) => ({ value, words: words(value) })) }
    })
}

/** A higher quota, a larger batch, or more of what limits each copy of a service. */
function limits({ seen, part, isFull }: Diagnosis): Remedy[] {
  if (part === undefined || isFull !== true) return []
  const limit = seen.limitOf(part)
  if (limit !== undefined) {
    const steps = [2, 3, 4, 5, 8, farthest].map((by) => ({
      value: toDigits(by * Number(seen.p[limit]), 6),
      words: `${by} times the ${limitName(seen, limit)} for ${seen.name(part)}`,
    }))
    return [{ parameter: limit, isOrdered: true, steps }]
  }
  const key = isLlm(seen, part) ? bindingLimit(seen, part) : bindingQuota(seen, part)?.key
  if (key === undefined) return []
  const parameter = `${part}.${key}`
  const now = Number(seen.p[parameter])
  const what = bindingQuota(seen, part)?.what.concat(' per minute') ?? llmLimits[bindingLimit(seen, part)].counts
  const words = (value: number): string => `${inFull(value)} ${what} instead of ${inFull(now)}`
  const steps = wholeNumbers(now, farthest * now).map((value) => ({ value, words: words(value) }))
  return [{ parameter, isOrdered: true, steps }]
}

function lessLoad({ study: { model, values }, levels, diagnosis }: Shortfall): Remedy[] {
  // Where load is not the cause and only some runs miss, a slightly lower one would pass by chance.
  if (diagnosis.isFull !== true && diagnosis.missed.length < diagnosis.runs.length) return []
  return loadsOfSystem(model, values, Object.keys(levels), diagnosis.seen.name).map((load) => {
    const numbers = roundNumbers(load.now, load.now / farthest).filter(
      (one) => load.kind !== 'count' || Number.isInteger(one),
    )
    const steps = numbers.map((one) => ({
      value: load.kind === 'pattern' ? timesPattern(one, String(values[load.parameter])) : one,
      words: loadInWords(load, one),
    }))
    return { parameter: load.parameter, isOrdered: true, steps }
  })
}

/** The levels that the study lists for its factors, the change of its lesson, and what the system says of both. A milder fault is no remedy. */
function otherLevels({ study, levels, suggested }: Shortfall): Remedy[] {
  const ofFaults = ['intensity', 'faults', 'network.faults', ...faultFieldsOf(study.model)]
  const names = Object.keys({ ...suggested, ...levels }).filter((name) => !ofFaults.includes(name))
  return names.flatMap((parameter) => {
    const declared = study.model.parameters[parameter]
    if (declared === undefined) return []
    const listed = [suggested?.[parameter], ...(levels[parameter] ?? []), declared.default]
    const now = study.values[parameter]!
    const read = listed.flatMap((one) => (one === undefined ? [] : caught(ValueProblem, () => declared.parse(one))))
    const values = new Set(read.flatMap((one) => (one instanceof ValueProblem ? [] : one)))
    const size = (value: PlainValue): number => (value === 'unlimited' ? Number.MAX_SAFE_INTEGER : Number(value))
    const distance = (value: PlainValue): number => Math.abs(size(value) - size(now)) || 0
    const others = [...values].filter((value) => value !== now).toSorted((a, b) => distance(a) - distance(b))
    return remedyOf(parameter, others)
  })
}
