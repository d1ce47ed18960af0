import type { Model } from './declaration.ts'
import type { Parameter, PlainValue } from '../parameters/parameter.ts'
import { resolveParameters } from './resolve.ts'

// The replications of a design point follow each other, and a system has dozens of parameters for each part. Reading and checking
// these, and solving the traffic equations, would take much of the time of a short run.

type Values = Readonly<Record<string, PlainValue>>

interface Resolution {
  readonly values: Values
  readonly resolved: ReturnType<typeof resolveParameters>['resolved']
}

/** A parameter at a design point. */
interface Checked {
  readonly name: string
  readonly parameter: Parameter
  readonly value: PlainValue
  /** Its resolved value, if that is a primitive or frozen. */
  readonly shared: unknown
}

/** The design point at which each model was last resolved. */
const latest = new WeakMap<Model, { readonly values: Values; readonly checked: readonly Checked[] }>()
/** The design point that some parameters, plain or resolved, stand for. */
const points = new WeakMap<object, Values>()

/**
 * Like `resolveParameters`, but does not read and check again the canonical values of the model's last design point.
 * What a model could change in `resolved` is always new.
 */
export function resolveAgain(model: Model, given: Readonly<Record<string, unknown>>): Resolution {
  const found = fromLatest(model, given) ?? anew(model, given)
  points.set(found.resolved, found.values)
  return found
}

function anew(model: Model, given: Readonly<Record<string, unknown>>): Resolution {
  const { values, resolved } = resolveParameters(model, given)
  const checked = Object.keys(values).map((name) => {
    const shared = Object.isFrozen(resolved[name]) ? resolved[name] : undefined
    return { name, parameter: model.parameters[name]!, value: values[name]!, shared }
  })
  latest.set(model, { values, checked })
  points.set(values, values)
  return { values, resolved }
}

function fromLatest(model: Model, given: Readonly<Record<string, unknown>>): Resolution | undefined {
  const last = latest.get(model)
  if (last === undefined || last.checked.some(({ name, value }) => given[name] !== value)) return undefined
  if (Object.keys(given).length !== last.checked.length) return undefined
  const resolved: Record<string, unknown> = {}
  for (const { name, parameter, value, shared } of last.checked) resolved[name] = shared ?? parameter.resolve(value)
  return { values: last.values, resolved }
}

/**
 * A function of the parameters that keeps its last result for the other replications of the design point.
 * It recognises the parameters that `resolveAgain` has returned; with any others it computes anew.
 */
export function oncePerPoint<P extends object, T>(compute: (p: P) => T): (p: P) => T {
  let last: { readonly point: Values; readonly result: T } | undefined
  return (p) => {
    const point = points.get(p)
    if (point === undefined) return compute(p)
    if (last?.point !== point) last = { point, result: compute(p) }
    return last.result
  }
}
