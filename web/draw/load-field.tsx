import type { PlainValue } from '../../models/contract/parameters/parameter.ts'
import type { LimitSearch } from '../limit/use-limit.ts'
import { Field } from '../fields/field.tsx'
import { keyLabel } from './key-label.ts'
import type { Read } from './read-text.ts'
import { inOrder, isClients, kindOf } from './wiring.ts'

/** The parameter that sets the load of the first clients: their rate, or their number. */
export function loadOf(read: Read): string | undefined {
  const clients = inOrder(read).find((name) => isClients(read, name))
  return clients && `${clients}.${Object.keys(kindOf(read, clients)!.parameters)[0]!}`
}

interface LoadFieldProps {
  readonly read: Read
  readonly load: string
  readonly found: LimitSearch['found']
  readonly onChange: (name: string, value: PlainValue) => void
}

/** The load, which stays in sight whichever part is selected. */
export function LoadField({ read, load, found, onChange }: LoadFieldProps) {
  const [name, key] = load.split('.') as [string, string]
  const parameter = kindOf(read, name)!.parameters[key]!
  const value = read.content.fix?.[load] ?? (read.parts[name]![key] as PlainValue | undefined) ?? parameter.default
  const boundary = found?.parameter === load ? found : undefined
  return <Field name={load} label={keyLabel(read, name, key)} {...{ parameter, value, boundary, onChange }} />
}
