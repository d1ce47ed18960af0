import type { PlainValue } from '../../models/contract/parameters/parameter.ts'
import type { Model } from '../../models/definition.ts'
import { sharesJobs } from '../../models/systems/capacity/flow.ts'
import { activeFaults } from '../../models/systems/parts/faults-of-system.ts'
import { withCapital } from '../../analysis/chart/text.ts'
import type { RunRecord } from '../../analysis/record.ts'
import { planSettings, specOf } from '../../experiments/study/design/plan.ts'
import { pointId } from '../../experiments/study/design/run-id.ts'
import type { SingleRunStudy } from '../../experiments/study/single-run.ts'
import { type Executor, recordsOf } from '../../experiments/run/executor/executor.ts'
import type { Setting } from '../setting/setting.ts'
import { controlLabel, parameterLabel, valueInWords } from '../words.ts'
import { counted, inFull, quantity } from '../words/amounts.ts'
import { parsed } from '../words/values.ts'
import { endOf, retriesBefore } from './causes.ts'
import { loadInWords, loadsOf, valueOfLoad } from './load.ts'
import { bindingLimit, bindingQuota, isLlm } from './reason-llm.ts'
import { limitName } from './reason-types.ts'
import { diagnose, type Diagnosis } from './reason.ts'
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
  const misses = async (change: Record<string, PlainValue>): Promise<boolean> => {
    signal?.throwIfAborted()
    return diagnose(study.model, await runsOf(study.at(change), executor), objective).missed.length > 0
  }
  let isFound = false
  for (const { parameter, steps, isOrdered } of [...remediesFor(setting, diagnosis), ...shorterFaults(diagnosis)]) {
    if (parameter === 'intensity' && isFound) return
    for (const some of isOrdered ? [steps] : steps.map((step) => [step])) {
      const changes = some.map(({ value }) => ({ [parameter]: value }))
      const found = await findFirst(study, changes, question, { executor, signal, events: budget.events })
      if (found === undefined) continue
      // An objective can hold on average while a run misses it, which the page would then report.
      let { index } = found
      while (index < some.length && (await misses(changes[index]!)))
        index += Math.max(1, Math.min(1 + index - found.index, some.length - 1 - index))
      if (index >= some.length) continue
      const { value, words } = some[index]!
      yield { parameter, value, words: controlLabel(setting.study, parameter, words), isShown: found.isShown }
      isFound = true
      break
    }
  }
}

/** The replications of a setting. */
export function runsOf(study: SingleRunStudy, executor: Executor): Promise<RunRecord[]> {
  const settings = planSettings(study)
  const point = { id: pointId(study.values, settings.added), parameters: study.values }
  const specs = Array.from({ length: settings.replications }, (_, i) => specOf(settings, point, i))
  return recordsOf(executor, specs)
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

/** What is worth a try: fewer attempts, a failover, a larger bottleneck, other levels of the study's factors, and less load. */
export function remediesFor(setting: Setting, diagnosis: Diagnosis): Remedy[] {
  const searched = [...failovers(diagnosis), ...attempts(diagnosis), ...sizes(diagnosis), ...limits(diagnosis)]
  const loads = lessLoad(setting)
  const isOther = ({ parameter }: Remedy): boolean =>
    ![...searched, ...loads].some((one) => one.parameter === parameter && one.steps.length > 0)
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
    return remedyOf(seen.model, parameter, wholeNumbers(Math.min(100, Number(seen.p[parameter])), 1), true)
  })
}

/** Other or further attempts, in front of a part that fails some of its calls. */
function failovers({ seen, part, isFull }: Diagnosis): Remedy[] {
  if (part === undefined || isFull || [0, 1].includes(seen.metric(part, 'failed'))) return []
  return seen.upstream(part).flatMap((caller) => {
    const path = seen.kindOf(caller) === 'service' ? `${caller}.client` : caller
    const [next, tries] = [`${path}.nextServer`, `${path}.attempts`]
    const now = Number(seen.p[tries])
    const mayReturn = seen.p[next] === 'any' && now > 1 && seen.copies(part) > 1
    return [
      remedyOf(seen.model, next, mayReturn ? ['other'] : []),
      remedyOf(seen.model, tries, now < Infinity ? [now + 1, 2 * now + 1] : []),
    ]
  })
}

/** The last resort, where no change of the system is enough: how soon its faults would have to end. */
function shorterFaults({ seen }: Diagnosis): Remedy[] {
  const { faults, intensity } = activeFaults(seen.p)
  const lengths = new Set(faults.map((fault) => endOf(fault, intensity) - (fault.at ?? 0)))
  if (lengths.size === 0 || lengths.has(Infinity)) return []
  const times = (factor: number): string => [...lengths].map((one) => quantity(factor * one, 's')).join(' and ')
  const steps = [0.5, 0.2, 0.1, 0.05, 0.02, 0.01].map((factor) => ({
    value: factor * intensity,
    words: `Faults that end after ${times(factor)} instead of ${times(1)}`,
  }))
  return [{ parameter: 'intensity', isOrdered: true, steps }]
}

function remedyOf(model: Model, parameter: string, values: readonly PlainValue[], isOrdered = false): Remedy {
  const wordsOf = (value: PlainValue): string => {
    const words = valueInWords(model, parameter, value)
    // The name of a policy alone does not say what it is a policy of.
    return model.parameters[parameter]!.kind === 'choice' && !words.includes(' ')
      ? `${parameterLabel(model, parameter)}: ${words}`
      : withCapital(words)
  }
  return { parameter, isOrdered, steps: values.map((value) => ({ value, words: wordsOf(value) })) }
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
        const isOfEach = unit !== 'copies' && seen.copies(part) > 1
        const isOnly = [...seen.graph.keys()].every((one) => one === part || !(seen.slots(one) < Infinity))
        const where = isOnly
          ? isOfEach
            ? ' per copy'
            : ''
          : ` ${isOfEach ? 'per copy of' : unit === 'copies' ? 'of' : 'in'} ${thePart(part)}`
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
      value: Number((by * Number(seen.p[limit])).toPrecision(6)),
      words: `${by} times the ${limitName(limit)} for ${thePart(part)}`,
    }))
    return [{ parameter: limit, isOrdered: true, steps }]
  }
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
    const values = new Set(listed.flatMap((one) => (one === undefined ? [] : (parsed(declared, one) ?? []))))
    const size = (value: PlainValue): number => (value === 'unlimited' ? Number.MAX_SAFE_INTEGER : Number(value))
    const distance = (value: PlainValue): number => Math.abs(size(value) - size(now)) || 0
    const others = [...values].filter((value) => value !== now).toSorted((a, b) => distance(a) - distance(b))
    return remedyOf(model, parameter, others)
  })
}
