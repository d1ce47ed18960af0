import type { Idle } from '../../models/contract/dependencies.ts'
import { idleSettings } from '../../models/contract/idle-settings.ts'
import type { SingleRunStudy } from '../study/single-run.ts'
import type { Study } from '../study/study.ts'
import type { LintRule } from './rule.ts'

const codeOf = ({ trait }: Idle): string => (trait === 'key' ? 'one-key' : 'no-effect')

const found =
  (code: string): LintRule['find'] =>
  ({ study }, report) => {
    for (const idle of idleSettings(study.model, study.points))
      if (codeOf(idle) === code) report(pathOf(study, idle.name), idle.text)
  }

/** What a run sets in vain, but for what its study accepts. */
export function idleInRun({ model, values, accepted = [] }: SingleRunStudy): string[] {
  return idleSettings(model, [values]).flatMap((idle) => (accepted.includes(codeOf(idle)) ? [] : [idle.text]))
}

/** What a study sets in vain. */
export const idleRules: readonly LintRule[] = [
  {
    code: 'one-key',
    severity: 'warning',
    why: 'How much a cache saves, and how work is spread by key, depends on how many things are asked for, and how often each.',
    find: found('one-key'),
  },
  {
    code: 'no-effect',
    severity: 'warning',
    why: 'Whoever reads a setting takes it for a part of what was simulated.',
    find: found('no-effect'),
  },
]

/** Where a study says something of a parameter, or of a part of its system. */
export function pathOf({ content, description }: Study, name: string): string[] {
  if (description.factors.some((factor) => factor.name === name)) return ['vary', name]
  if (Object.hasOwn(content.fix ?? {}, name)) return ['fix', name]
  return content.system === undefined ? [] : ['system', ...name.split('.')]
}
