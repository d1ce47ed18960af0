// Holds random settings of one model to the relations.
import seedrandom from 'seedrandom'
import { startOfRun } from '../../../models/framework/catalogue/every-model/fingerprints.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { EndedEarly } from '../../../models/framework/model/simulate.ts'
import { Effects } from './effects.ts'
import { exemption, type RelationName } from './exemptions.ts'
import { type Finding, relations } from './relations.ts'
import { Settings, type Trial } from './settings.ts'
import { mainModels, type Subject } from './subjects.ts'

export const relationNames = [...Object.keys(relations), 'no effect'] as RelationName[]

/** What became of one relation. */
export interface Outcome {
  applied: number
  readonly breaches: string[]
  /** How often it did not apply, by reason. */
  readonly reasons: Map<string, number>
}

/**
 * For other models the check knows only what they declare. It simulates the start of the default run, at most 100 s if
 * the run ends by itself.
 */
function subjectOf(model: Model): Subject {
  const start = startOfRun(model, 0.02)
  const window = start.horizon < Infinity ? start : { warmUp: 0, horizon: 100 }
  return mainModels[model.name] ?? { base: {}, values: {}, window, ample: (trial) => trial.defaultWindow }
}

export function checkModel(bundled: Model, seed: string, count: number, asked = relationNames) {
  const { name } = bundled
  const subject = subjectOf(bundled)
  const model: Model = { ...bundled, check: (p) => subject.refuses?.(p) ?? bundled.check?.(p) }
  const settings = new Settings(model, subject, seedrandom.alea(`${seed}-${name}`))
  const effects = new Effects(settings, seedrandom.alea(`${seed}-${name}-changes`))
  const random = seedrandom.alea(`${seed}-${name}-theory`)
  const outcomes = new Map<RelationName, Outcome>()
  function findingOf(relation: RelationName, trial: Trial): Finding {
    try {
      const why = exemption(relation, trial)
      return (
        why ??
        (relation === 'no effect' ? effects.try(trial, subject.window) : relations[relation](trial, subject, random))
      )
    } catch (error) {
      if (error instanceof EndedEarly) return 'its run has too many events for the check'
      const { message } = error as Error
      if (model.system !== undefined && / at t=0 s failed: .*expected/s.test(message))
        return 'a part refuses the setting'
      return [message.replace(/\(.*; seed/s, '(seed')]
    }
  }
  for (let i = 0; i < count; i++) {
    const trial = settings.next()
    for (const relation of asked) {
      const outcome = getOrInsert(outcomes, relation, () => ({ applied: 0, breaches: [], reasons: new Map() }))
      const finding = findingOf(relation, trial)
      if (typeof finding === 'string') outcome.reasons.set(finding, (outcome.reasons.get(finding) ?? 0) + 1)
      else {
        outcome.applied++
        if (finding.length > 0)
          outcome.breaches.push(`${finding.slice(0, 3).join('; ')}. Setting ${i}: ${String(trial)}`)
      }
    }
  }
  for (const breach of effects.unnamed()) outcomes.get('no effect')!.breaches.push(breach)
  return { outcomes, settings }
}
