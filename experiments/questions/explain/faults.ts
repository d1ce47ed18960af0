import { percent } from '../../../analysis/methods/words.ts'
import type { PartFault } from '../../../models/contract/faults/part-faults.ts'
import type { PlainValue } from '../../../models/contract/parameters/parameter.ts'
import type { Model } from '../../../models/definition.ts'
import type { Sentence } from './story.ts'

/** Every parameter of a model. */
type Values = Readonly<Record<string, PlainValue>>

/** The faults of a system at one design point. */
export function faultsAt(model: Model, values: Values): readonly PartFault[] {
  const parameter = model.parameters['faults']
  if (parameter === undefined || model.system?.faults === undefined) return []
  return parameter.resolve(values['faults']!) as readonly PartFault[]
}

/** Faults that come at a known time, once. */
export function faultsOf(model: Model, values: Values): Sentence[] {
  return faultsAt(model, values).flatMap((fault) => {
    if (fault.kind === 'churn' || fault.every !== undefined) return []
    const by = 'by' in fault ? ` by ${String(fault.by)}` : ''
    const share =
      'share' in fault && fault.share !== undefined ? `, ${percent(Number(fault.share), 3)} of the calls` : ''
    const lasts = fault.for === undefined ? '' : `, for ${String(fault.for)} s`
    return [{ time: fault.at ?? 0, text: `fault: ${fault.kind} ${fault.parts.join(', ')}${by}${share}${lasts}` }]
  })
}
