import { useState } from 'preact/hooks'
import type { Parameters, PlainValue } from '../../../../models/framework/parameters/parameter.ts'
import { isCodeKind } from '../../../../models/framework/model/description.ts'
import { boolean, integer } from '../../../../models/framework/model/definition.ts'
import { partKinds } from '../../../../models/parts/index.ts'
import { withCapital } from '../../../../analysis/chart/text.ts'
import { Select } from '../select.tsx'
import { Fields, type Refusal, TextField } from '../fields/field.tsx'
import { partLabel } from '../words.ts'
import { entryOfKind } from '../words/labels.ts'
import { parsed } from '../words/values.ts'
import { isReserved, nameFrom, withCopies, withName } from './edit-parts.ts'
import { withCall, withValueOf } from './edit-text.ts'
import type { Sheet } from './use-drawing.ts'
import { calledBy, inOrder, kindOf } from './wiring.ts'
import type { Read } from './read-text.ts'

const copies = integer({
  default: 1,
  unit: 'copies',
  min: 1,
  doc: 'Number of copies of the part; a balancer chooses among them.',
})
const together = boolean({ default: false, doc: 'Whether calls are made in parallel rather than in sequence.' })
/** The keys, besides `calls`, under which any kind of part names another part. Renaming has to follow them. */
const refers = [...partKinds.values()].flatMap(({ refersTo = {} }) => Object.keys(refersTo))

interface PanelProps {
  readonly sheet: Sheet
  readonly name: string
  /** A parameter, by its full name, whose field stands elsewhere. */
  readonly without: string | undefined
  readonly refusal: Refusal | undefined
  /** See `Setting.unstated`. */
  readonly unstated: Readonly<Record<string, PlainValue>>
  readonly onRenamed: (name: string) => void
  readonly onRemove: () => void
}

/** The settings, calls and name of one part. */
export function PartPanel({ sheet, name, without, refusal, unstated, onRenamed, onRemove }: PanelProps) {
  const { read, edit } = sheet
  const part = read.parts[name]!
  const kind = kindOf(read, name)
  const others = inOrder(read).filter((other) => other !== name)
  const isCode = isCodeKind(part.part)
  const parameters: Parameters = Object.fromEntries(
    Object.entries({
      ...((kind?.calls === 'optional' || part.part === 'llm-server' || part.copies !== undefined) && { copies }),
      ...kind?.parameters,
      ...(calledBy(read, name).length > 1 && kind?.calls !== 'choice' && !isCode && { together }),
    }).filter(([key]) => `${name}.${key}` !== without),
  )
  const values = Object.keys(parameters).map(
    (key) => [key, read.content.fix?.[`${name}.${key}`] ?? part[key] ?? unstated[`${name}.${key}`]] as const,
  )
  const given = values.filter(([key, value]) => value !== undefined && parsed(parameters[key]!, value) !== undefined)
  // A part declares its main parameters first. The order stays, so that no field moves while somebody types in it.
  const main = Object.keys(parameters).filter((key) => key !== 'like')
  const isStated = (key: string): boolean =>
    given.some(([one]) => one === key) || read.content.vary?.[`${name}.${key}`] !== undefined
  const [first] = useState(Object.keys(parameters).filter((key) => main.indexOf(key) === 0 || isStated(key)))
  const set = (key: string, value: PlainValue): void =>
    edit((text) =>
      key === 'copies'
        ? withCopies(text, name, Number(copies.parse(value)))
        : withValueOf(text, name, key, value === '' ? undefined : value),
    )
  const rename = (to: string): void =>
    edit((text) => {
      const renamed = withName(text, name, to, refers)
      onRenamed(to)
      return renamed
    })
  return (
    <section class="part-panel" aria-labelledby="selected-part">
      <header>
        <h2 id="selected-part">{partLabel(name)}</h2>
        <button
          type="button"
          class="button plain"
          disabled={others.length === 0}
          aria-label={`Remove ${partLabel(name)}`}
          onClick={onRemove}
        >
          Remove
        </button>
      </header>
      {kind && (
        <p class="small quiet">
          {kind.title}.{isCode && ' Its file, env, hosts and responses are edited in the study file.'}
        </p>
      )}
      {Object.entries(kind?.refersTo ?? {}).map(([word, { doc }]) => (
        <div key={word} class="field">
          <label for={`part-${word}`} title={`The name of ${doc}.`}>
            {partLabel(word)}
          </label>
          <Select id={`part-${word}`} value={String(part[word] ?? '')} onChoose={(to) => set(word, to)}>
            {others.map((other) => (
              <option key={other} value={other}>
                {partLabel(other)}
              </option>
            ))}
          </Select>
        </div>
      ))}
      <Fields
        {...{ parameters, first }}
        fix={Object.fromEntries(given) as Record<string, PlainValue>}
        refusal={
          refusal?.name.startsWith(`${name}.`) && refusal.name !== without
            ? { ...refusal, name: refusal.name.slice(name.length + 1) }
            : undefined
        }
        labelOf={(key) => keyLabel(read, name, key)}
        onChange={set}
      />
      <details>
        <summary>Name and calls</summary>
        <NameField name={name} taken={others} onName={rename} />
        {kind?.calls !== 'nobody' && <Calls {...{ sheet, name }} />}
      </details>
    </section>
  )
}

function Calls({ sheet: { read, edit }, name }: Pick<PanelProps, 'sheet' | 'name'>) {
  const called = calledBy(read, name)
  const isFallback = read.parts[name]!.part === 'fallback'
  const toggle = (text: string, to: string): string => withCall(text, name, to)
  // A call that is removed and added again comes last.
  const promote = (to: string): void =>
    edit((text) => called.filter((one) => one !== to).reduce((left, one) => toggle(toggle(left, one), one), text))
  return (
    <fieldset class="calls">
      <legend>Calls</legend>
      {Object.keys(read.parts)
        .filter((other) => other !== name && kindOf(read, other)?.isCalled !== false)
        .map((other) => (
          <div key={other}>
            <label>
              <input
                type="checkbox"
                checked={called.includes(other)}
                onChange={() => edit((text) => toggle(text, other))}
              />
              {partLabel(other)}
              {isFallback && called[0] === other && ' (primary)'}
            </label>
            {isFallback && called.indexOf(other) > 0 && (
              <button type="button" class="button plain" onClick={() => promote(other)}>
                Make primary
              </button>
            )}
          </div>
        ))}
    </fieldset>
  )
}

interface NameFieldProps {
  readonly name: string
  readonly taken: readonly string[]
  readonly onName: (name: string) => void
}

/** The field for a part's name. It renames the part only when the input is committed, not on every keystroke. */
function NameField({ name, taken, onName }: NameFieldProps) {
  const [draft, setDraft] = useState<string | undefined>()
  const wanted = draft === undefined ? name : nameFrom(draft)
  const problem =
    wanted === undefined
      ? 'Use the letters a to z and digits, and begin with a letter.'
      : taken.includes(wanted)
        ? 'Another part has this name.'
        : isReserved(wanted)
          ? 'A study file reserves this word. Choose another name.'
          : undefined
  const finish = (): void => {
    if (problem !== undefined) return
    if (wanted !== name) onName(wanted!)
    setDraft(undefined)
  }
  return (
    <div class="field">
      <label for="part-name">Name</label>
      <TextField
        id="part-name"
        class="long"
        value={draft ?? partLabel(name)}
        problem={problem}
        onWrite={setDraft}
        onChange={finish}
      />
    </div>
  )
}

/** What a parameter is called below the name of its part. It needs no model, since a drawing may not run yet. */
export function keyLabel({ parts }: Read, name: string, key: string): string {
  if (key === 'together') return 'Calls in parallel'
  if (key === 'servers' && parts[name]!.copies !== undefined) return 'Servers per copy'
  const entry = entryOfKind('parameters', parts[name]!.part, key)
  // Strips the markers of the label table: a leading `~`, and the pattern for values after `|`.
  return entry === undefined ? partLabel(key) : withCapital(entry.replaceAll(/^~|\|.*/g, ''))
}
