import { defaultOf } from '../../models/contract/parameters/defaults.ts'
import type { Parameters, PlainValue } from '../../models/contract/parameters/parameter.ts'
import { type Boundary, Field } from './field.tsx'

interface FieldsProps {
  readonly parameters: Parameters
  /** What differs from the defaults. */
  readonly fix: Readonly<Record<string, PlainValue>>
  /** The parameters that are always shown. */
  readonly first: readonly string[]
  readonly labelOf: (name: string) => string
  /** The values over which the study varies its factors. */
  readonly levels?: Readonly<Record<string, readonly PlainValue[]>> | undefined
  readonly boundary?: (Boundary & { readonly parameter: string }) | undefined
  readonly onChange: (name: string, value: PlainValue) => void
}

/** A field for each parameter: those that matter, and the others on request. */
export function Fields({ parameters, fix, first, labelOf, levels = {}, boundary, onChange }: FieldsProps) {
  const shown = [...new Set(first)].filter((name) => Object.hasOwn(parameters, name))
  const rest = Object.keys(parameters).filter((name) => !shown.includes(name))
  const field = (name: string) => (
    <Field
      key={name}
      name={name}
      label={labelOf(name)}
      parameter={parameters[name]!}
      value={fix[name] ?? defaultOf(parameters, name, fix)}
      levels={levels[name]}
      boundary={boundary?.parameter === name ? boundary : undefined}
      isExplained={rest.includes(name)}
      onChange={onChange}
    />
  )
  return (
    <form class="fields" onSubmit={(event) => event.preventDefault()}>
      {shown.map(field)}
      {rest.length > 0 && (
        <details>
          <summary>
            {rest.length} more setting{rest.length > 1 && 's'}
          </summary>
          <div>{rest.map(field)}</div>
        </details>
      )}
    </form>
  )
}
