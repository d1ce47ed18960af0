import { useState } from 'preact/hooks'
import type { Parameter, PlainValue } from '../../models/contract/parameter.ts'
import { callsOf, isCodeKind } from '../../models/contract/parts/description.ts'
import type { PartKind } from '../../models/contract/parts/part.ts'
import { boolean, integer } from '../../models/definition.ts'
import { Select } from '../select.tsx'
import { TextField } from '../subject/field.tsx'
import { Fields } from '../subject/fields.tsx'
import { parsed } from '../subject/slider-range.ts'
import type { Parts } from './add-part.ts'

const copies = integer({
  default: 1,
  unit: 'copies',
  min: 1,
  doc: 'Number of copies of the part; a balancer chooses among them.',
})
const together = boolean({ default: false, doc: 'Whether calls are made in parallel rather than in sequence.' })

interface PanelProps {
  readonly name: string
  readonly parts: Parts
  /** What the study fixes, by `web.servers`; it counts more than what the parts say. */
  readonly fix: Readonly<Record<string, PlainValue>>
  readonly kinds: ReadonlyMap<string, PartKind>
  readonly onName: (name: string) => void
  readonly onCall: (to: string) => void
  readonly onValue: (key: string, value: PlainValue) => void
  readonly onRemove: () => void
}

/** What can be said of one part. */
export function PartPanel({ name, parts, fix, kinds, onName, onCall, onValue, onRemove }: PanelProps) {
  const part = parts[name]!
  const kind = kinds.get(part.part)
  if (kind === undefined) return <section aria-label={name} />
  const isCode = isCodeKind(kind.name)
  const called = callsOf(part).map(({ to }) => to)
  const others = Object.keys(parts).filter((other) => other !== name)
  const parameters: Record<string, Parameter> = {
    ...((kind.calls === 'optional' || part.copies !== undefined) && { copies }),
    ...(called.length > 1 && kind.calls !== 'choice' && !isCode && { together }),
    ...kind.parameters,
  }
  const fixed = Object.keys(parameters).map((key) => [key, fix[`${name}.${key}`] ?? part[key]] as const)
  const given = fixed.filter(([key, value]) => value !== undefined && parsed(parameters[key]!, value) !== undefined)
  return (
    <section class="panel" aria-label={`Part ${name}`}>
      <h2>{name}</h2>
      <p class="question">
        {kind.title}.{isCode && ' Its file, env, hosts and responses are edited in the study file.'}
      </p>
      <NameField name={name} taken={others} onName={onName} />
      {kind.calls !== 'nobody' && (
        <fieldset>
          <legend>Calls</legend>
          {others
            .filter((other) => kinds.get(parts[other]!.part)?.isCalled !== false)
            .map((other) => (
              <label key={other}>
                <input type="checkbox" checked={called.includes(other)} onChange={() => onCall(other)} /> {other}
              </label>
            ))}
        </fieldset>
      )}
      {Object.entries(kind.refersTo ?? {}).map(([word, { doc }]) => (
        <div key={word} class="field">
          <label for={`part-${word}`}>{word}</label>
          <Select
            id={`part-${word}`}
            value={String(part[word] ?? '')}
            among={others}
            onChoose={(to) => onValue(word, to)}
          >
            <option value="">none</option>
          </Select>
          <small>The name of {doc}.</small>
        </div>
      ))}
      <Settings
        key={name}
        parameters={parameters}
        given={Object.fromEntries(given) as PanelProps['fix']}
        onValue={onValue}
      />
      <button type="button" disabled={others.length === 0} onClick={onRemove}>
        Remove {name}
      </button>
    </section>
  )
}

interface SettingsProps extends Pick<PanelProps, 'onValue'> {
  readonly parameters: Readonly<Record<string, Parameter>>
  readonly given: PanelProps['fix']
}

/** Parameters that are shown even if they are not given: a part declares its main ones first. */
const mainParameters = 5

/** The fields of a part. Their order is fixed when the part is selected, so that none moves while somebody types in it. */
function Settings({ parameters, given, onValue }: SettingsProps) {
  const [first] = useState([...Object.keys(parameters).slice(0, mainParameters), ...Object.keys(given)])
  return <Fields parameters={parameters} labelOf={String} fix={given} first={first} onChange={onValue} />
}

/** A name, which counts once it is whole: every letter of it would be another part. */
function NameField({ name, taken, onName }: Pick<PanelProps, 'name' | 'onName'> & { taken: readonly string[] }) {
  const [draft, setDraft] = useState<string | undefined>()
  const shown = draft ?? name
  const problem = !/^[a-z][a-zA-Z0-9]*$/.test(shown)
    ? 'Use letters and digits, such as webServer.'
    : taken.includes(shown)
      ? `A part named ${shown} already exists.`
      : undefined
  const finish = (): void => {
    if (problem === undefined && shown !== name) onName(shown)
    setDraft(undefined)
  }
  return (
    <div class="field">
      <label for="part-name">Name</label>
      <TextField id="part-name" value={shown} problem={problem} onWrite={setDraft} onChange={finish} />
    </div>
  )
}
