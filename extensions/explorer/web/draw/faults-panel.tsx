import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { FaultOf } from '../../../../models/framework/parameters/faults/part-faults.ts'
import { Select } from '../select.tsx'
import { useDiscard } from '../fields/drafts.ts'
import { TextField } from '../fields/field.tsx'
import { partLabel } from '../words.ts'
import { listed } from '../words/labels.ts'
import { faultLabels, faultProblem, newFault, offered, targetsOf, type Window } from './new-fault.ts'
import { copiesOf } from './edit-parts.ts'
import { faultsIn, partsOfFault, withFault, withFaultValue, withoutFault } from './edit-faults.ts'
import type { Sheet } from './use-drawing.ts'
import './faults-panel.css'

interface FaultsPanelProps {
  readonly sheet: Sheet
  readonly window: Window
  /** The part that a new fault strikes, if it can. */
  readonly chosen: string | undefined
}

/** Buttons that add faults, and a line for each that there is. */
export function FaultsPanel({ sheet, window, chosen }: FaultsPanelProps) {
  const { read, isRead, edit } = sheet
  const buttons = useRef<HTMLDivElement>(null)
  const faults = faultsIn(read.content)
  const remove = (index: number): void => {
    edit((text) => withoutFault(text, index))
    buttons.current!.querySelector('button')!.focus()
  }
  return (
    <fieldset class="faults" disabled={!isRead} aria-labelledby="faults">
      <div class="offer" ref={buttons}>
        <h2 id="faults">Faults</h2>
        {(Object.keys(offered) as (keyof typeof offered)[]).map((kind) => {
          const fault = newFault(read, kind, window, chosen)
          return (
            <button
              key={kind}
              type="button"
              class="button add"
              disabled={fault === undefined}
              onClick={() => edit((text) => withFault(text, fault!))}
            >
              {faultLabels[kind]}
            </button>
          )
        })}
      </div>
      {faults.map((fault, index) => (
        <FaultLine
          key={`${faults.length} ${index}`}
          {...{ sheet, window, fault, index }}
          onRemove={() => remove(index)}
        />
      ))}
    </fieldset>
  )
}

/** The field that says how much, and what it is called. */
const amounts: Partial<Record<FaultOf['kind'], readonly [key: string, label: string]>> = {
  slow: ['by', 'Times slower'],
  load: ['by', 'Times the load'],
  fail: ['share', 'Share of calls'],
  delay: ['by', 'Delay'],
  loss: ['probability', 'Share lost'],
}

/** What an empty field means. */
const defaults: Readonly<Record<string, string>> = { at: '0s', for: 'for ever', share: '100%' }

/** Up to so many copies are offered one by one. */
const mostCopies = 10

interface FaultLineProps extends Pick<FaultsPanelProps, 'sheet' | 'window'> {
  readonly fault: FaultOf
  readonly index: number
  readonly onRemove: () => void
}

function FaultLine({ sheet: { read, edit }, window, fault, index, onRemove }: FaultLineProps) {
  const label = faultLabels[fault.kind] ?? fault.kind
  const set = (key: string, value: unknown): void => edit((text) => withFaultValue(text, index, key, value))
  const struck = partsOfFault(fault).join()
  const targets = targetsOf(read, fault.kind).flatMap((name) => {
    const copies = read.parts[name]!.copies === undefined ? 0 : Math.min(mostCopies, copiesOf(read, name))
    return [name, ...Array.from({ length: copies }, (_, i) => `${name}.${i + 1}`)]
  })
  const amount = amounts[fault.kind]
  const fields = [['at', 'Starts at'], ['for', 'Lasts'], ...(amount ? [amount] : [])] as const
  const rest = Object.keys(fault).filter(
    (key) => !['kind', 'part', 'parts', ...fields.map(([one]) => one)].includes(key),
  )
  return (
    <div class="fault" role="group" aria-label={`Fault ${index + 1}: ${label}`}>
      <strong>{label}</strong>
      <label>
        Part
        <Select value={struck} onChoose={(to) => set('parts' in fault ? 'parts' : 'part', to)}>
          {[...new Set([...targets, struck])].map((target) => (
            <option key={target} value={target}>
              {listed(target.split(',').map(targetLabel))}
            </option>
          ))}
        </Select>
      </label>
      {fields.map(([key, words]) => (
        <label key={key}>
          {words}
          <FaultField
            id={`fault-${index}-${key}`}
            placeholder={defaults[key]}
            value={fault[key]}
            problemOf={(value) => faultProblem(fault, key, value, window)}
            onChange={(value) => set(key, value)}
          />
        </label>
      ))}
      <button type="button" class="button plain" aria-label={`Remove fault ${index + 1}`} onClick={onRemove}>
        Remove
      </button>
      {rest.length > 0 && (
        <small class="quiet">In the study file: {rest.map((key) => `${key}: ${String(fault[key])}`).join(', ')}</small>
      )}
    </div>
  )
}

interface FaultFieldProps {
  readonly id: string
  readonly placeholder: string | undefined
  /** Undefined stands for an empty field. */
  readonly value: unknown
  readonly problemOf: (value: string | undefined) => string | undefined
  readonly onChange: (value: unknown) => void
}

/** As in other fields, invalid text stays with its error, and the value returns to what it was before the typing. */
function FaultField({ id, placeholder, value, problemOf, onChange }: FaultFieldProps) {
  const [draft, setDraft] = useState<{ text: string; problem: string | undefined; before: unknown } | undefined>()
  useDiscard(() => setDraft(undefined))
  // A value that is set elsewhere replaces text that was refused.
  useLayoutEffect(
    () => setDraft((now) => (now?.problem === undefined || now.before === value ? now : undefined)),
    [value],
  )
  const write = (text: string): void => {
    const typed = text.trim() || undefined
    const { before } = draft ?? { before: value }
    const problem = problemOf(typed)
    setDraft({ text, problem, before })
    // An empty field takes effect when it is left: to remove its key would remove its comment too.
    const next = problem === undefined ? (typed ?? before) : before
    if (next !== value) onChange(next)
  }
  const finish = (): void => {
    if (draft === undefined || draft.problem !== undefined) return
    if (draft.text.trim() === '') onChange(undefined)
    setDraft(undefined)
  }
  return (
    <TextField
      {...{ id, placeholder }}
      value={draft?.text ?? String(value ?? '')}
      problem={draft?.problem}
      onWrite={write}
      onBlur={finish}
    />
  )
}

/** `Web servers, copy 2` for `webServers.2`. */
function targetLabel(target: string): string {
  const [name = '', copy] = target.split('.')
  return partLabel(name) + (copy === undefined ? '' : `, copy ${copy}`)
}
