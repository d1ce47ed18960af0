/**
 * Whether a parameter is named just where it has no effect. One that is named must change nothing, which a single run
 * can show. One that changes nothing may only be a limit that this run has not reached. So that is a breach only if it
 * is so throughout a *mode*, the settings with one or two choices in common, while the parameter often matters elsewhere.
 */
import { hasNetwork, isOfNetwork } from '../../../models/framework/network/stated.ts'
import type { Window } from '../../../models/framework/run-length/sufficient-window.ts'
import type { RunResult } from '../../../models/framework/model/simulate.ts'
import type { Random } from '../reference/draw.ts'
import { exemption } from './exemptions.ts'
import { pick, type Settings, type Trial } from './settings.ts'

/** A change of one parameter of which no warning has spoken. */
interface Change {
  readonly modes: ReadonlySet<string>
  readonly hasEffect: boolean
}

/** The share of the parameters that are changed in each setting. */
const changedShare = 0.5
/** The effects that a mode would have had at the rate of the others. It has none by chance once in e^15, or 3 million. */
const leastExpected = 15
/** The changes after which a parameter that never has an effect is a breach. */
const leastChanges = 40

export class Effects {
  private readonly changes = new Map<string, Change[]>()
  private readonly settings: Settings
  private readonly random: Random

  constructor(settings: Settings, random: Random) {
    this.settings = settings
    this.random = random
  }

  /**
   * Changes some parameters of a setting, one at a time.
   * @returns those that are named although they have an effect
   */
  try(trial: Trial, window: Window): string[] {
    const usual = trial.run(window)
    const modes = this.modesOf(trial)
    const breaches: string[] = []
    for (const [name, values] of this.settings.values) {
      const others = values.filter((value) => value !== trial.values[name])
      if (others.length === 0 || this.random() > changedShare) continue
      // Without a network, the parameters that need one are refused, and with one those that it replaces.
      const other = name.startsWith('network.') ? undefined : trial.with({ [name]: pick(this.random, others) })
      if (other === undefined || other.values[name] === trial.values[name]) continue
      const run = other.run(window)
      const hasEffect = JSON.stringify(run.responses) !== JSON.stringify(usual.responses)
      const isExempt = [trial, other].some((one) => exemption('no effect', one, `${name} changes nothing`))
      const isNamed = trial.names(name) || other.names(name)
      if (isNamed && hasEffect && !isExempt)
        breaches.push(`${name} is said to have no effect, but ${String(other.values[name])} has one`)
      if (isNamed || speaksOf(name, usual) || speaksOf(name, run) || exemption('no effect', trial, name)) continue
      this.changes.set(name, [...(this.changes.get(name) ?? []), { modes, hasEffect }])
    }
    return breaches
  }

  /** The parameters that have no effect in some mode, and are not named there. */
  unnamed(): string[] {
    return [...this.changes].flatMap(([name, changes]) => {
      const effects = changes.filter(({ hasEffect }) => hasEffect).length
      if (effects === 0) return changes.length >= leastChanges ? `${name} never has an effect` : []
      const isIneffective = (...modes: string[]): boolean => {
        const inside = changes.filter((change) => modes.every((mode) => change.modes.has(mode)))
        const expected = (inside.length * effects) / (changes.length - inside.length)
        return (
          inside.length >= leastExpected && expected >= leastExpected && inside.every(({ hasEffect }) => !hasEffect)
        )
      }
      const all = [...new Set(changes.flatMap(({ modes }) => [...modes]))].filter(
        (mode) => !mode.startsWith(`${name} `),
      )
      const single = all.filter((mode) => isIneffective(mode))
      const pairs = all.flatMap((a, i) => all.slice(0, i).map((b) => [a, b]))
      const found =
        single.length > 0 ? single : pairs.filter((pair) => isIneffective(...pair)).map((pair) => pair.join(' and '))
      return found.length === 0 ? [] : `${name} has no effect, and is not named, with ${found.slice(0, 4).join('; ')}`
    })
  }

  /** The choices of a setting, and which of its numbers are switched off. */
  private modesOf({ model, values }: Trial): Set<string> {
    const modes = [...this.settings.values].flatMap(([name, all]) => {
      const value = values[name]
      if (!hasNetwork(values) && name !== 'network.latency' && isOfNetwork(model, name)) return []
      if (['choice', 'boolean'].includes(model.parameters[name]!.kind))
        return `${name} = ${typeof value === 'object' ? 'own' : value}`
      const off = all.filter((one) => [0, 1, 1e6, 'unlimited', 'none', 'deterministic(0)'].includes(one as string))
      return off.map((one) => `${name} ${value === one ? '=' : '!='} ${String(one)}`)
    })
    return new Set(modes)
  }
}

const speaksOf = (name: string, { remarks = [] }: RunResult): boolean =>
  remarks.some(
    ({ kind, subject }) => ['ineffective', 'unrealistic', 'misleading', 'risk'].includes(kind) && subject === name,
  )
