import type { PlainValue } from '../../../../models/framework/parameters/parameter.ts'
import { clientsOf } from './load.ts'
import type { Setting } from '../setting/setting.ts'
import { Field } from '../fields/field.tsx'
import { keyOf } from '../../../../models/parts/setting-of.ts'

/** The factors on the rates of several clients; none unless all clients have a rate, and the same factor. */
export function pacesOf({ study }: Setting): string[] {
  const values = study.points[0]!
  const names = clientsOf(study).map((part) =>
    values[keyOf(part, 'open-clients.rate')] === 'none' ? '' : keyOf(part, 'open-clients.pace'),
  )
  const isShared = (name: string): boolean =>
    name in study.model.parameters && (values[name] ?? 1) === (values[names[0]!] ?? 1)
  return names.length > 1 && names.every(isShared) ? names : []
}

/** One slider for the load of all clients. */
export function AllClients(props: { setting: Setting; onChange: (names: string[], value: PlainValue) => void }) {
  const names = pacesOf(props.setting)
  const { model, points } = props.setting.study
  if (names[0] === undefined) return null
  const field = { name: 'pace', parameter: model.parameters[names[0]]!, value: points[0]![names[0]] ?? 1 }
  return <Field {...field} label="Load factor, all clients" onChange={(_, value) => props.onChange(names, value)} />
}
