import { many } from '../../../analysis/methods/words.ts'
import { fewestForInterval } from '../../../analysis/statistics/mean-interval.ts'
import { whyNoControl } from '../../study/controls.ts'
import type { LintRule } from './rule.ts'

export const unusedControl: LintRule = {
  code: 'unused-control',
  severity: 'warning',
  why: 'Without control variates the estimates are plain means.',
  find({ study }, report) {
    if (study.content.run?.control === undefined) return
    const { control } = study.description
    if (control === undefined)
      return report(['run', 'control'], `"control: auto" finds none, since ${whyNoControl(study, study.points)}.`)
    const [needed, { max }] = [control.length + fewestForInterval, study.rules.replications]
    const text = `With ${many(control.length, 'control variate')} a design point needs ${needed} replications, and has ${max}.`
    if (max < needed && study.rules.budget === undefined) report(['run', 'control'], text)
  },
}
