// The relations that one setting must obey. None of them needs a known answer.
import { declaredName } from '../../../models/framework/metrics/levels.ts'
import { offeredLoad } from '../../../models/framework/model/laws.ts'
import { isOfNetwork } from '../../../models/framework/network/stated.ts'
import type { Decision } from '../../../models/framework/model/policy/policy.ts'
import type { Window } from '../../../models/framework/run-length/sufficient-window.ts'
import { choking, definePolicy } from '../../../models/framework/policies/index.ts'
import type { Random } from '../reference/draw.ts'
import { differences, differencesOfMeans, type Responses, rounding, type Route } from './compare.ts'
import { exemption, type RelationName } from './exemptions.ts'
import { ofSizes, ofTimes, type Scale, scaled } from './scaling.ts'
import { pick, type Setting, type Trial } from './settings.ts'
import { proportionalShares, type Subject, weightedChoker } from './subjects.ts'

/** The breaches of a relation, or why it does not apply. */
export type Finding = readonly string[] | string
type Relation = (trial: Trial, subject: Subject, random: Random) => Finding

/** The shares by which means may differ: between two routes, and from a closed form, which may be an approximation. */
const tolerance = { routes: 0.02, theory: 0.03 }
/** A run of the check may not see an event of a smaller share at all. */
const tooRare = 0.005
/** Nor may it see any of the waits whose mean is a smaller share of the response time. */
const rareWait = 1e-5
/** Beyond this load no run of the check is ample. */
const highestLoad = 0.9

const routeOf =
  (trial: Trial, window: Window): Route =>
  (replication) =>
    trial.run(window, replication).responses

/** The metrics in which the first runs of two trials differ, except for those that are exempt. */
function unequal(relation: RelationName, trial: Trial, a: Responses, b: Responses): string[] {
  return differences(a, b, (metric) => {
    if (exemption(relation, trial, declaredName(metric)) !== undefined) return Infinity
    return trial.model.metrics[declaredName(metric)]!.quantile === undefined ? rounding.value : rounding.quantile
  })
}

function scaling(relation: RelationName, scale: Scale): Relation {
  return (trial, { window }) => {
    const changes = scaled(trial.model, trial.values, scale)
    if (Object.keys(changes).length === 0) return 'it has no such parameter'
    const other = trial.with(changes)
    if (other === undefined) return 'the model refuses the scaled values'
    const time = scale('s')
    const { responses } = other.run({ warmUp: time * window.warmUp, horizon: time * window.horizon })
    const unscaled = Object.entries(responses).map(([response, value]) => {
      const { unit, byUnit = '' } = trial.model.metrics[declaredName(response)]!
      // The name of a level is rounded.
      return scale(byUnit) === 1 ? [response, value && value / scale(unit)] : [response, null]
    })
    const usual = Object.entries(trial.run(window).responses).filter(
      ([response]) => scale(trial.model.metrics[declaredName(response)]!.byUnit ?? '') === 1,
    )
    return unequal(relation, trial, Object.fromEntries(usual), Object.fromEntries(unscaled))
  }
}

const sameLatency: Relation = (trial, subject) => {
  const two = subject.latencies?.(trial.values) ?? 'the model takes no network'
  if (typeof two === 'string') return two
  const keys = Object.entries(trial.model.parameters).filter(([name]) => name.startsWith('network.'))
  const without = Object.fromEntries(keys.map(([name, parameter]) => [name, parameter.default]))
  const [byParameters, network] = [two.own, two.network].map((side) => trial.with({ ...without, ...side }))
  if (byParameters === undefined || network === undefined) return 'the model refuses one of the two'
  const metrics = (two.only ?? Object.keys(trial.model.metrics)).filter(
    (name) => !isOfNetwork(trial.model, name) && !two.except?.[name],
  )
  const window = { ...subject.window, warmUp: two.warmUp ?? subject.window.warmUp }
  return differencesOfMeans(routeOf(byParameters, window), routeOf(network, window), metrics, tolerance.routes)
}

/** A policy of the user's that passes every question on to a built-in one. */
function wrapped(decision: Decision, name: string): object {
  return definePolicy(decision, {
    start(context) {
      const inner = decision.builtIn[name]!.start(context) as Setting
      const hooks = Object.keys(decision.hooks).filter((hook) => hook in inner)
      return Object.fromEntries(hooks.map((hook) => [hook, (...shown: unknown[]) => inner[hook](...shown)])) as never
    },
  })
}

const samePolicy: Relation = (trial, { window }) => {
  const builtIn = Object.entries(trial.model.parameters).filter(
    ([name, { decision }]) => decision && Object.hasOwn((decision as Decision).builtIn, trial.values[name]),
  )
  if (builtIn.length === 0) return 'it has no built-in policy'
  const usual = routeOf(trial, window)
  const first = usual(0)
  return builtIn.flatMap(([name, { decision }]) => {
    // The name of a policy may give other parameters their defaults.
    const other = trial.with({ ...trial.values, [name]: wrapped(decision as Decision, trial.values[name]) })
    if (other === undefined || exemption('built-in policies', trial, name) !== undefined) return []
    const route = routeOf(other, window)
    // A fast path may draw its random numbers in another order.
    if (unequal('built-in policies', trial, first, route(0)).length === 0) return []
    return differencesOfMeans(usual, route, Object.keys(first), tolerance.routes).map((text) => `${name}: ${text}`)
  })
}

const reversedChoker = definePolicy(choking, (neighbours) => proportionalShares(neighbours).toReversed())

const anyOrder: Relation = (trial, { window }) => {
  const changes = Object.entries(trial.values).flatMap(([name, value]): [string, unknown][] => {
    if (value === weightedChoker) return [[name, reversedChoker]]
    return /%, /.test(String(value)) ? [[name, String(value).split(', ').toReversed().join(', ')]] : []
  })
  if (changes.length === 0) return 'it has no weighted list'
  const reversed = trial.with(Object.fromEntries(changes))!
  return unequal('order of weights', trial, trial.run(window).responses, reversed.run(window).responses)
}

const balanced: Relation = (trial, { window, balances }) => {
  const { responses, end } = trial.run(window)
  const values = Object.fromEntries(Object.entries(responses).map(([name, value]) => [name, value ?? NaN]))
  const ofShares = Object.entries(trial.model.metrics)
    .filter(([name, { kind = 'number' }]) => kind !== 'number' && exemption('conservation', trial, name) === undefined)
    .map(([name]) => [`${name} is a share`, Math.abs(values[name]! - 0.5), 0.5] as const)
  return [...ofShares, ...(balances?.(trial.resolved, values, end) ?? [])]
    .filter(([statement]) => exemption('conservation', trial, statement) === undefined)
    .filter(([, lesser, greater]) => lesser - greater > rounding.value * Math.abs(greater) + 1e-12)
    .map(([statement, lesser, greater]) => `${statement}: ${lesser} is above ${greater}`)
}

/** The closed forms that a setting shows, by metric. */
function closedFormsOf(trial: Trial): Record<string, number> {
  const forms = Object.entries(trial.model.theory ?? {}).map(
    ([metric, formula]) => [metric, formula?.(trial.resolved)] as const,
  )
  return Object.fromEntries(
    forms.filter((form): form is [string, number] => Number.isFinite(form[1]) && !exemption('theory', trial, form[0])),
  )
}

/**
 * Few random settings have a closed form. So this starts from one that has, and takes over each value of the trial that
 * leaves the form in place. That leads to the edge of its domain, where it is most likely to be wrong.
 */
function nearestSolved(trial: Trial, { solved = [{}] }: Subject, random: Random): Trial {
  const start = trial.replacedBy(pick(random, solved))
  const metric = pick(random, Object.keys(closedFormsOf(start)))
  return trial.changes.reduce((last, [name, value]) => {
    const next = last.with({ [name]: value })
    return next !== undefined && metric in closedFormsOf(next) ? next : last
  }, start)
}

const agreesWithTheory: Relation = (drawn, subject, random) => {
  const trial = nearestSolved(drawn, subject, random)
  const expected = closedFormsOf(trial)
  const isRare = (name: string): boolean =>
    trial.model.metrics[name]!.unit !== 's' && expected[name] !== 0 && Math.abs(expected[name]!) < tooRare
  const metrics = Object.keys(expected).filter((name) => !isRare(name))
  if (metrics.length === 0) return 'it shows no theory'
  if ((offeredLoad(trial.model.laws ?? {}, trial.resolved) ?? 0) > highestLoad)
    return 'the load is too high for an ample run'
  const ample = subject.ample(trial)
  const { remarks = [], responses } = trial.run(ample)
  if (remarks.some(({ kind }) => ['short', 'censored', 'hanging'].includes(kind)))
    return 'its run is flagged as too short'
  // A mean wait that is a tiny share of the longest time comes from rare jobs, of which a run may have none.
  const times = metrics.filter((name) => trial.model.metrics[name]!.unit === 's')
  const isUnseen = (name: string): boolean =>
    times.includes(name) &&
    responses[name] === 0 &&
    times.some((other) => expected[name]! < rareWait * expected[other]!)
  const seen = metrics.filter((name) => expected[name] === 0 || !isUnseen(name))
  const route = routeOf(trial, ample)
  const isRatio = (name: string): boolean => trial.model.metrics[name]!.ratio !== undefined
  // The mean of the runs' own ratios is biased. So the numerator is compared with the denominator times the closed form.
  const ofRatios = seen.filter(isRatio).flatMap((name) => {
    const [over, under] = trial.model.metrics[name]!.ratio!
    const byTheory: Route = (replication) => ({ [over]: expected[name]! * route(replication)[under]! })
    return differencesOfMeans(route, byTheory, [over], tolerance.theory).map((text) => `for ${name}, ${text}`)
  })
  const found = [
    ...differencesOfMeans(
      route,
      () => expected,
      seen.filter((name) => !isRatio(name)),
      tolerance.theory,
    ),
    ...ofRatios,
  ]
  return found.length === 0 ? [] : [`${found.join('; ')}, at ${String(trial)}`]
}

export const relations = {
  'scaled times': scaling('scaled times', ofTimes),
  'scaled sizes': scaling('scaled sizes', ofSizes),
  'constant latency': sameLatency,
  'built-in policies': samePolicy,
  'order of weights': anyOrder,
  conservation: balanced,
  theory: agreesWithTheory,
} satisfies Record<Exclude<RelationName, 'no effect'>, Relation>
