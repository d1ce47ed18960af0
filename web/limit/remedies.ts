import type { PlainValue } from '../../models/contract/parameters/parameter.ts'
import { sharesJobs } from '../../models/systems/capacity/flow.ts'
import { withCapital } from '../../analysis/chart/text.ts'
import type { Executor } from '../../experiments/run/executor/executor.ts'
import type { Setting } from '../setting/setting.ts'
import { parameterLabel, valueInWords } from '../words.ts'
import { counted, inFull } from '../words/amounts.ts'
import { retriesBefore } from './causes.ts'
import { loadInWords, loadsOf, valueOfLoad } from './load.ts'
import { bindingLimit, bindingQuota, isLlm } from './reason-llm.ts'
import type { Diagnosis } from './reason.ts'
import { thePart } from './the-part.ts'
import { budget, studyOfSearch } from './breaking-point.ts'
import type { Objective } from './objective.ts'

/** A change of one parameter with which the setting meets the objective. */
export interface Enough {
  readonly parameter: string
  readonly value: PlainValue
  readonly words: string
  /** Whether the runs show this with confidence. False if the point estimates meet it, but the runs were too few. */
  readonly isShown: boolean
}

/** By how much a remedy may lower the success rate: a drop this small may be chance. */
const chance = 0.02

/** A setting that misses an objective. */
export interface Shortfall {
  readonly setting: Setting
  readonly objective: Objective
  /** Of runs of which some miss the objective. */
  readonly diagnosis: Diagnosis
}

/**
 * Yields the smallest change of each remedy that meets the objective, by the search of `meanwhile limit` over its steps.
 * @throws when the signal has stopped it
 */
export async function* findEnough(
  { setting, objective, diagnosis }: Shortfall,
  executor: Executor,
  signal?: AbortSignal,
): AsyncGenerator<Enough> {
  const { findFirst } = await import('../../experiments/questions/limit/find-limit.ts')
  const study = studyOfSearch(setting.study)
  // Giving up on slow requests meets a bound on latency too, but is no remedy.
  const successes = new Set(objective.until.names.map((name) => `${name.split('.')[0]}.success`))
  const floors = [...successes].flatMap((name) => {
    const floor = (diagnosis.seen.responses[name] ?? 0) - chance
    return floor > 0 && !objective.until.names.includes(name) ? `${name} >= ${floor}` : []
  })
  const question = { until: [`(${objective.until.text})`, ...floors].join(' and '), atMost: budget.replications }
  for (const { parameter, steps, isOrdered } of remediesFor(setting, diagnosis)) {
    for (const some of isOrdered ? [steps] : steps.map((step) => [step])) {
      const changes = some.map(({ value }) => ({ [parameter]: value }))
      const found = await findFirst(study, changes, question, { executor, signal, events: budget.events })
      if (found === undefined) continue
      yield { parameter, ...some[found.index]!, isShown: found.isShown }
      break
    }
  }
}

/** Values of one parameter that may make a system meet its objective, the smallest change first. */
export interface Remedy {
  readonly parameter: string
  readonly steps: readonly { readonly value: PlainValue; readonly words: string }[]
  /** Whether the steps after one that is enough are enough too, so that they can be bisected. */
  readonly isOrdered: boolean
}

/** A size is raised, and a load lowered, by this factor at most. */
const farthest = 16

/** What is worth a try: fewer attempts, a larger bottleneck, other levels of the study's factors, and less load. */
export function remediesFor(setting: Setting, diagnosis: Diagnosis): Remedy[] {
  const searched = [...attempts(diagnosis), ...sizes(diagnosis), ...llmLimits(diagnosis)]
  const loads = lessLoad(setting)
  const isOther = ({ parameter }: Remedy): boolean =>
    ![...searched, ...loads].some((one) => one.parameter === parameter)
  return [...searched, ...levels(setting).filter(isOther), ...loads].filter(({ steps }) => steps.length > 0)
}

/** The numbers of two significant digits between two others, in the order from the first, which is left out. */
function roundNumbers(from: number, to: number): number[] {
  const [low, high] = [Math.min(from, to), Math.max(from, to)]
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
    const parameter = `${retry}.attempts`
    const at = retries.length > 1 ? `at ${thePart(retry)}` : 'per request'
    const steps = wholeNumbers(Math.min(100, Number(seen.p[parameter])), 1)
    return {
      parameter,
      isOrdered: true,
      steps: steps.map((value) => ({ value, words: `${counted(value, 'attempts')} ${at}` })),
    }
  })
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
        if (parameter === scaling?.least) return `At least ${counted(value, 'copies')} of ${thePart(part)}`
        const isOfEach = parameter === slots && seen.copies(part) > 1
        const isOnly = [...seen.graph.keys()].every((one) => one === part || !(seen.slots(one) < Infinity))
        const where = isOnly
          ? isOfEach
            ? ' per copy'
            : ''
          : ` ${isOfEach ? 'per copy of' : parameter === slots ? 'in' : 'of'} ${thePart(part)}`
        return `${counted(value, unit)}${where} instead of ${inFull(now)}`
      }
      const ceiling =
        parameter === scaling?.least ? scaling.most : parameter === slots && flow.growsFrom && `${part}.${kind.places}`
      const most = ceiling ? Number(seen.p[ceiling]) : Infinity
      const steps = wholeNumbers(Math.max(1, now), Math.min(most, farthest * Math.max(now, seen.copies(part))))
      return { parameter, isOrdered: true, steps: steps.map((value) => ({ value, words: words(value) })) }
    })
}

/** A higher quota, or a larger batch. */
function llmLimits({ seen, part, isFull }: Diagnosis): Remedy[] {
  if (part === undefined || isFull !== true) return []
  const key = isLlm(seen, part) ? bindingLimit(seen, part) : bindingQuota(seen, part)?.key
  if (key === undefined) return []
  const parameter = `${part}.${key}`
  const now = Number(seen.p[parameter])
  if (Number.isNaN(now)) return []
  const words = (value: number): string =>
    `${withCapital(valueInWords(seen.model, parameter, value))} instead of ${inFull(now)}`
  const steps = wholeNumbers(now, farthest * now).map((value) => ({ value, words: words(value) }))
  return [{ parameter, isOrdered: true, steps }]
}

function lessLoad(setting: Setting): Remedy[] {
  return loadsOf(setting).map((load) => {
    const numbers = roundNumbers(load.now, load.now / farthest).filter(
      (one) => load.kind !== 'count' || Number.isInteger(one),
    )
    const steps = numbers.map((one) => ({
      value: valueOfLoad(setting.study, load, one),
      words: loadInWords(load, one),
    }))
    return { parameter: load.parameter, isOrdered: true, steps }
  })
}

/** The levels that the study lists for its factors, the change of its lesson, and what the system says of both. A milder fault is no remedy. */
function levels({ content: { lesson }, study: { model, points }, levels: varied = {} }: Setting): Remedy[] {
  const names = Object.keys({ ...lesson?.set, ...varied }).filter((name) => name !== 'intensity' && name !== 'faults')
  return names.flatMap((parameter) => {
    const declared = model.parameters[parameter]
    if (declared === undefined) return []
    const listed = [lesson?.set[parameter], ...(varied[parameter] ?? []), declared.default]
    const now = points[0]![parameter]!
    const values = new Set(listed.flatMap((one) => (one === undefined ? [] : declared.parse(one))))
    const size = (value: PlainValue): number => (value === 'unlimited' ? Number.MAX_SAFE_INTEGER : Number(value))
    const distance = (value: PlainValue): number => Math.abs(size(value) - size(now)) || 0
    const wordsOf = (value: PlainValue): string => {
      const words = valueInWords(model, parameter, value)
      // The name of a policy alone does not say what it is a policy of.
      return declared.kind === 'choice' && !words.includes(' ')
        ? `${parameterLabel(model, parameter)}: ${words}`
        : withCapital(words)
    }
    const others = [...values].filter((value) => value !== now).toSorted((a, b) => distance(a) - distance(b))
    const steps = others.map((value) => ({ value, words: wordsOf(value) }))
    return { parameter, isOrdered: false, steps }
  })
}
