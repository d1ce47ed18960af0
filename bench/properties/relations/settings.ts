// Random settings from the parameters that a model declares, and their runs.
import { usersPolicies } from '../../../models/framework/catalogue/every-model/stored-settings.ts'
import { steadyWindow } from '../../../models/framework/model/steady-window.ts'
import { idleSettings } from '../../../models/framework/model/idle.ts'
import { ParameterError, resolveParameters } from '../../../models/framework/model/resolve.ts'
import { hasNetwork, isOfNetwork } from '../../../models/framework/network/stated.ts'
import type { Window } from '../../../models/framework/run-length/sufficient-window.ts'
import { caught } from '../../../models/framework/values/value-problem.ts'
import type { Model, Parameter, PlainValue } from '../../../models/framework/model/definition.ts'
import { EndedEarly, type RunResult, simulate } from '../../../models/framework/model/simulate.ts'
import { PassedPolicies } from '../../../models/framework/model/with-policies.ts'
import { below, type Random } from '../reference/draw.ts'

/** Values of parameters as a program gives them. One may be a policy. */
export type Setting = Readonly<Record<string, any>>

/** What the settings of a model are drawn from. */
export interface Ranges {
  /** In place of the defaults. */
  readonly base: Setting
  /** The values to draw for a parameter. Any other number is halved or doubled. */
  readonly values: Readonly<Record<string, readonly unknown[]>>
}

/** A longer run is given up, since a comparison may need forty of them. */
const mostEvents = 200_000

export const pick = <T>(random: Random, all: readonly T[]): T => all[below(all.length, random)]!

/** A setting that a model accepts. */
export class Trial {
  /** With the policies of the setting. */
  readonly model: Model
  /** All parameters in their canonical form, and a user's policy as it is. */
  readonly values: Setting
  readonly resolved: Setting
  private readonly plain: Readonly<Record<string, PlainValue>>
  private readonly bundled: Model
  private readonly given: Setting

  /** @throws {ParameterError} if the model refuses the setting */
  constructor(bundled: Model, setting: Setting) {
    const replaced = bundled.network?.replaces ?? {}
    const applies = (name: string): boolean =>
      hasNetwork(setting) || !bundled.network?.optional ? !(name in replaced) : !isOfNetwork(bundled, name)
    this.given = Object.fromEntries(Object.entries(setting).filter(([name]) => applies(name)))
    const policies = new PassedPolicies()
    const named = policies.named(this.given)
    this.bundled = bundled
    this.model = policies.addTo(bundled, named)
    const { values, resolved } = resolveParameters(this.model, named)
    this.plain = values
    this.resolved = resolved
    const withPolicy = (name: string): unknown => (typeof setting[name] === 'object' ? setting[name] : values[name])
    this.values = Object.fromEntries(Object.keys(bundled.parameters).map((name) => [name, withPolicy(name)]))
  }

  /** The trial with other values; undefined if the model refuses them. */
  with(changes: Setting): Trial | undefined {
    return tryOut(this.bundled, { ...this.given, ...changes })
  }

  /** A trial of the same model with other values in place of all these. */
  replacedBy(setting: Setting): Trial {
    return new Trial(this.bundled, setting)
  }

  /** The values that it was given. */
  get changes(): [name: string, value: unknown][] {
    return Object.entries(this.given)
  }

  /**
   * @returns its results, and the time at which it has ended, s
   * @throws {EndedEarly} if it has too many events
   */
  run(window: Window, replication = 0): RunResult & { readonly end: number } {
    let clock = { now: 0 }
    const run = { parameters: this.plain, seed: 'relations', replication, ...window }
    const result = simulate(this.model, run, {
      begins: (sim) => (clock = sim),
      look({ executed }) {
        if (executed > mostEvents) throw new EndedEarly()
      },
    })
    return { ...result, end: clock.now }
  }

  get defaultWindow(): Window {
    const { warmUp, horizon } = steadyWindow(this.model, this.plain)
    return { warmUp, horizon }
  }

  /** Whether the commands warn, before any run, that a parameter has no effect. */
  names(parameter: string): boolean {
    return idleSettings(this.model, [this.plain]).some(({ name }) => name === parameter)
  }

  toString(): string {
    const isShown = (name: string): boolean => this.plain[name] !== this.model.parameters[name]!.default
    const shown = Object.keys(this.given).filter(isShown)
    return shown.map((name) => `'${name}=${this.plain[name]}'`).join(' ')
  }
}

function tryOut(model: Model, setting: Setting): Trial | undefined {
  const trial = caught(ParameterError, () => new Trial(model, setting))
  return trial instanceof ParameterError ? undefined : trial
}

/** The values that a parameter may take, the usual one first. */
function valuesOf(parameter: Parameter, usual: PlainValue): unknown[] {
  const { kind, choices, decision } = parameter
  if (kind === 'boolean') return [usual, !usual]
  const ofDecision = usersPolicies.filter((policy) => policy.decision === decision?.name)
  if (kind === 'choice') return [...new Set([usual, ...choices]), ...ofDecision]
  const value = parameter.resolve(usual)
  const { mean = NaN } = Object(value) as { readonly mean?: number }
  const others =
    kind === 'law'
      ? [`deterministic(${mean})`, `exponential(${mean / 2})`, `uniform(0, ${2 * mean})`, `lognormal(${mean}, 2)`]
      : typeof usual === 'number'
        ? [kind === 'integer' ? Math.ceil(usual / 2) : usual / 2, 2 * usual]
        : []
  const accepted = others.map((one) => caught(Error, () => parameter.parse(one)))
  return [...new Set([usual, ...accepted.filter((one) => !(one instanceof Error))])]
}

/** The probability that a setting changes a number, and a choice, times a factor for the whole setting. */
const changed = { number: 0.4, choice: 0.6, factors: [0.15, 0.4, 1, 1] }
/** Draws for one pair of choices, after which the model is taken to refuse the pair. */
const mostDraws = 300

/** Draws settings. Each has a pair of choices that none before it has had, until there is none left. */
export class Settings {
  /** By parameter, the usual value first. */
  readonly values = new Map<string, readonly unknown[]>()
  /** The pairs of choices that no setting has had yet. */
  missing: Setting[] = []
  /** The settings whose values the model does not accept together. */
  readonly refused: Setting[] = []
  private readonly model: Model
  private readonly base: Setting
  private readonly random: Random

  constructor(model: Model, { base, values }: Ranges, random: Random) {
    this.model = model
    this.base = base
    this.random = random
    for (const [name, parameter] of Object.entries(model.parameters)) {
      if (name.startsWith('network.') && !(name in values)) continue
      const listed = values[name]?.map((one) => (typeof one === 'object' ? one : parameter.parse(one)))
      this.values.set(name, listed ?? valuesOf(parameter, parameter.parse(base[name] ?? parameter.default)))
    }
    const choices = [...this.values].filter(([name]) => this.isChoice(name))
    for (const [i, [name, values]] of choices.entries())
      for (const [otherName, others] of choices.slice(0, i))
        for (const value of values) for (const other of others) this.missing.push({ [name]: value, [otherName]: other })
  }

  next(): Trial {
    for (;;) {
      const pair = this.missing.length > 0 ? pick(this.random, this.missing) : {}
      const trial = this.withPair(pair)
      const isCovered = (some: Setting): boolean =>
        Object.keys(some).every((name) => trial?.values[name] === some[name])
      if (!isCovered(pair)) this.refused.push(pair)
      this.missing = this.missing.filter((some) => some !== pair && !isCovered(some))
      if (trial !== undefined) return trial
    }
  }

  private isChoice(name: string): boolean {
    return ['choice', 'boolean'].includes(this.model.parameters[name]!.kind)
  }

  /** Later draws change fewer parameters, since some choices go only with the usual values of most others. */
  private withPair(pair: Setting): Trial | undefined {
    const factor = pick(this.random, changed.factors)
    for (let draw = 0; draw < mostDraws; draw++) {
      const setting: Record<string, unknown> = { ...this.base }
      for (const [name, values] of this.values) {
        const isMode = this.isChoice(name) || name === 'network.latency'
        const probability = factor * changed[isMode ? 'choice' : 'number'] * (1 - draw / mostDraws)
        if (values.length > 1 && this.random() < probability) setting[name] = pick(this.random, values.slice(1))
      }
      const trial = tryOut(this.model, { ...setting, ...pair })
      if (trial !== undefined && Object.keys(pair).every((name) => trial.values[name] === pair[name])) return trial
    }
    return undefined
  }
}
