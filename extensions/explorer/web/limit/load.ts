import { type Load, loadsOfSystem } from '../../../capacity/diagnose/load.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import { withoutEffect } from '../../../../models/framework/parameters/dependencies.ts'
import type { Setting } from '../setting/setting.ts'
import { parameterLabel } from '../words.ts'
import { withSmall } from '../words/labels.ts'
import { thePart } from './the-part.ts'

export { clientsOf, type Load, loadInWords, wordsBehind } from '../../../capacity/diagnose/load.ts'

/** The loads of a setting; first the one that its study varies. */
export const loadsOf = ({ study, content }: Setting): Load[] =>
  study.model.system === undefined
    ? loadOfModel(study)
    : loadsOfSystem(study.model, study.points[0]!, Object.keys(content.vary ?? {}), thePart)

/** The load of a model without parts, where it has one of the usual names and the setting uses it. */
function loadOfModel({ model, points }: Study): Load[] {
  const values = points[0]!
  const isClosed = 'load' in values ? values['load'] === 'closed' : Number(values['clients']) > 0
  const parameter = (isClosed ? ['clients'] : ['arrivalRate', 'rate', 'load']).find((name) => name in values)
  if (parameter === undefined || withoutEffect(model, values).includes(parameter)) return []
  const { kind, unit } = model.parameters[parameter]!
  const now = values[parameter]
  if (typeof now === 'string' && kind === 'real' && unit === '1/s')
    return [{ parameter, now: 1, kind: 'pattern', words: 'times the present load' }]
  if (typeof now !== 'number' || now <= 0) return []
  if (isClosed) return [{ parameter, now, kind: 'count', words: 'clients' }]
  if (unit === '1/s') return [{ parameter, now, kind: 'rate', words: 'arrivals per second' }]
  return [{ parameter, now, kind: 'factor', words: `(${withSmall(parameterLabel(model, parameter))})` }]
}
