/**
 * Compares what a model says of the effect of its parameters with what they do. Each parameter gets other values, at the
 * defaults and in each *mode*: a setting in which one choice differs from its default. The modes of a part are those of
 * its first choice, such as its policy.
 */
import type { Simulation } from '../../../../engine/index.ts'
import type { Model } from '../../model/definition.ts'
import { resolveRun } from '../../model/detail.ts'
import { idleSettings } from '../../model/idle.ts'
import { ParameterError, resolveParameters } from '../../model/resolve.ts'
import { RunFailed, simulate } from '../../model/simulate.ts'
import { isOfNetwork } from '../../network/stated.ts'
import { withoutEffect } from '../../parameters/dependencies.ts'
import type { Parameter, ParameterValues, PlainValue } from '../../parameters/parameter.ts'
import { getOrInsert } from '../../values/maps.ts'
import { caught, ValueProblem } from '../../values/value-problem.ts'
import { isOwn } from './fingerprints.ts'

/** Numbers of events after which two runs are compared. Most values show their effect in the shortest run. */
const lengths = [150, 1500, 15_000]

/** The parameters of a model without those of its network; in the model of a part, the parameters of that part. */
const ownNames = (model: Model): string[] =>
  Object.keys(model.parameters).filter((name) => !isOfNetwork(model, name) && isOwn(model, name))

/** Other values of a parameter, canonical. They are far from the present value, so that a limit is reached. */
function otherValues(parameter: Parameter, present: PlainValue): PlainValue[] {
  const { kind, choices, unit } = parameter
  const size = Number(present)
  const scaled = size > 0 ? [Math.ceil(size / 10), size * 3, size / 10] : []
  const numbers = [...scaled, 1, 0.5, 2, 0, ...(kind === 'integer' && unit !== 'B' ? [20] : [1e-4, 1000, 1e7])]
  const byKind = {
    real: numbers,
    integer: numbers,
    boolean: [true, false],
    choice: choices,
    law: ['exponential(0.002)', 'exponential(3)', '2', 'exponential(1000)'],
    weights: ['1:9', '1:9:3', '1:9:3:5'],
    text: ['a 25%, b 75%'],
    file: [],
    faults: [],
  }
  const parsed = new Set(byKind[kind].map((value) => caught(ValueProblem, () => parameter.parse(value))))
  return [...parsed].filter((value): value is PlainValue => !(value instanceof ValueProblem) && value !== present)
}

/** All values at a setting; undefined if the setting is refused, or the value of the named parameter. */
function accepted(model: Model, given: ParameterValues, name?: string): ParameterValues | undefined {
  const resolved = caught(ParameterError, () => resolveParameters(model, given))
  if (resolved instanceof ParameterError) return undefined
  const idle = name === undefined ? [] : idleSettings(model, [resolved.values], (one) => one === name)
  return idle.some((one) => one.name === name || one.trait !== undefined) ? undefined : resolved.values
}

const contractRun = { seed: 'contract', replication: 0, warmUp: 0 }

/** The first events of a run: its outcome as a text, and the time at which it ends. Undefined if the run fails. */
function firstEvents(
  model: Model,
  parameters: ParameterValues,
  events: number,
): { outcome: string; end: number } | undefined {
  let sim: Simulation
  const observer = {
    begins: (begun: Simulation): void => void (sim = begun),
    trace: { event: ({ number }: { number: number }): void => void (number === events && sim.stop()) },
  }
  const run = { ...contractRun, parameters, horizon: model.run.horizon }
  // A model may refuse a setting only at the level of detail that `auto` chooses.
  if (caught(ParameterError, () => resolveRun(model, run)) instanceof ParameterError) return undefined
  const result = caught(RunFailed, () => simulate(model, run, observer))
  if (result instanceof RunFailed) return undefined
  return { outcome: JSON.stringify([result.fingerprint, result.responses]), end: sim!.now }
}

/** The defaults, labelled '', and the modes of a model, labelled `name=choice`. */
function settingsOf(model: Model, base: ParameterValues): [label: string, setting: ParameterValues][] {
  const names = ownNames(model).filter((name) => model.parameters[name]!.kind === 'choice' && !/\blike$/.test(name))
  const modes = names.slice(0, model.system === undefined ? undefined : 1).flatMap((name) => {
    const { choices, default: usual } = model.parameters[name]!
    return choices
      .filter((choice) => choice !== usual && accepted(model, { ...base, [name]: choice }, name) !== undefined)
      .map((choice): [string, ParameterValues] => [`${name}=${choice}`, { ...base, [name]: choice }])
  })
  return [['', base], ...modes]
}

/** The parameters that accept another value at a setting, although no such value changes the run. */
function ignoredAt(model: Model, setting: ParameterValues, names: readonly string[]): string[] {
  const values = accepted(model, setting)!
  const usual = new Map<number, string | undefined>()
  return names.filter((name) => {
    const points = new Map<PlainValue, ParameterValues | undefined>()
    const others = otherValues(model.parameters[name]!, values[name]!)
    const changesRun = (value: PlainValue, events: number): boolean => {
      const point = getOrInsert(points, value, () => accepted(model, { ...setting, [name]: value }, name))
      const other = point && firstEvents(model, point, events)?.outcome
      return (
        other !== undefined && other !== getOrInsert(usual, events, () => firstEvents(model, values, events)?.outcome)
      )
    }
    const hasEffect = lengths.some((events) => others.some((value) => changesRun(value, events)))
    return !hasEffect && points.values().some((point) => point !== undefined)
  })
}

/**
 * The parameters that are ignored without a refusal, as `name` for the defaults and as `mode: name` for a mode.
 * A parameter that is ignored at the defaults is not tried in the modes.
 * @param base values that make the runs short
 */
export function ignoredParameters(model: Model, base: ParameterValues): string[] {
  const found: string[] = []
  for (const [label, setting] of settingsOf(model, base)) {
    const names = ownNames(model).filter((name) => !found.includes(name) && !label.startsWith(`${name}=`))
    for (const name of ignoredAt(model, setting, names)) found.push(label === '' ? name : `${label}: ${name}`)
  }
  return found
}

/** The labels of the modes in which the parameters that `dependsOn` refuses do change the run. */
export function wronglyRefused(model: Model, base: ParameterValues): string[] {
  return settingsOf(model, base).flatMap(([label, setting]) => {
    const values = accepted(model, setting)!
    let changed = values
    const refused = new Set(withoutEffect(model, values))
    const isRefused = (point: ParameterValues | undefined): boolean =>
      point !== undefined && refused.isSubsetOf(new Set(withoutEffect(model, point)))
    for (const name of refused) {
      const points = Iterator.from(otherValues(model.parameters[name]!, values[name]!))
      changed = points.map((value) => accepted(model, { ...changed, [name]: value })).find(isRefused) ?? changed
    }
    if (changed === values) return []
    const horizon = 1.01 * firstEvents(model, values, lengths[1]!)!.end || model.run.horizon
    // A refused value may add events, or sum times in another order.
    const [usual, other] = [values, changed].map((parameters) =>
      Object.values(simulate(model, { ...contractRun, parameters, horizon }).responses)
        .map((one) => one?.toPrecision(9))
        .join(),
    )
    return usual === other ? [] : label
  })
}
