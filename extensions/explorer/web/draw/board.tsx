import { useState } from 'preact/hooks'
import type { Setting } from '../setting/setting.ts'
import { LiveSystem } from '../system/live-system.tsx'
import { partLabel } from '../words.ts'
import { listed } from '../words/labels.ts'
import { partKinds } from '../../../../models/parts/index.ts'
import { copiesOf, press, type Selection, withNewPart } from './edit-parts.ts'
import { withCall } from './edit-text.ts'
import { type Item, moreItems, type Pressed, usualItems } from './items.ts'
import type { Read } from './read-text.ts'
import type { Sheet } from './use-drawing.ts'
import type { Warning } from './warnings.ts'
import { calledBy, callersOf, kindOf } from './wiring.ts'
import './board.css'

interface BoardProps {
  readonly sheet: Sheet
  /** The last one that was sound. */
  readonly setting: Setting | undefined
  /** Whether the text has changed since. */
  readonly isOld: boolean
  /** Why the text does not run, where no warning says so. */
  readonly problem: string | undefined
  readonly warnings: readonly Warning[]
  readonly selection: Selection | undefined
  readonly onSelect: (selection: Selection) => void
  readonly onRemove: (name: string) => void
  readonly onShowError: () => void
}

/** The palette, the system with its mean load, and what is wrong with it. */
export function Board({
  sheet,
  setting,
  isOld,
  problem,
  warnings,
  selection,
  onSelect,
  onRemove,
  onShowError,
}: BoardProps) {
  const { text, read, isRead, edit, refusal } = sheet
  const [last, setLast] = useState<(Pressed & { readonly item: Item; readonly before: string }) | undefined>()
  const take = (item: Item, pressing: (text: string) => Pressed): void =>
    edit((before) => {
      const pressed = pressing(before)
      setLast({ ...pressed, item, before })
      onSelect({ name: pressed.name, isChosen: false })
      return pressed.text
    })
  const latest = last?.text === text && last.name === selection?.name && !selection.isChosen ? last : undefined
  const wire = (from: string, to: string): void => {
    if (to !== from && kindOf(read, to)?.isCalled !== false) edit((now) => withCall(now, from, to))
  }
  const removeFocused = ({ key, target }: KeyboardEvent): void => {
    const name = (target as HTMLElement).closest<HTMLElement>('[data-part]')?.dataset['part']
    if ((key === 'Delete' || key === 'Backspace') && name !== undefined) onRemove(name)
  }
  return (
    <section class="stage board" aria-label="The drawing">
      <Palette isOff={!isRead} onPress={(item) => take(item, (now) => press(now, item, selection))} />
      <p class="hint">
        <span role="status">{refusal ?? (latest ? outcome(read, latest) : hint(selection))}</span>{' '}
        {latest && latest.did !== 'added' && (
          <button
            type="button"
            class="button plain"
            onClick={() => take(latest.item, () => withNewPart(latest.before, latest.item))}
          >
            {latest.did === 'found' ? 'Add another' : 'Add a separate part instead'}
          </button>
        )}
      </p>
      <div class={problem === undefined ? 'picture' : 'picture old'} inert={!isRead} onKeyDown={removeFocused}>
        <LiveSystem
          {...{ setting, isOld }}
          time="average"
          isMoving={!isOld}
          parts={read.drawn}
          selected={selection?.name}
          onSelect={(name) => onSelect({ name, isChosen: true })}
          warnings={Object.fromEntries(warnings.toReversed().map(({ part, brief }) => [part, brief]))}
          extend={({ name }) => (
            <>
              {isPrimary(read, name) && <b class="primary-mark">Primary</b>}
              {kindOf(read, name)?.calls !== 'nobody' && <Knob onWire={(to) => wire(name, to)} />}
            </>
          )}
        />
      </div>
      <div class="warnings" role="status">
        {problem !== undefined && (
          <p>
            <span>The study file has an error, so nothing runs: {problem}</span>
            <button type="button" class="button plain" onClick={onShowError}>
              Show it in the file
            </button>
          </p>
        )}
        {warnings.map(({ text: said, remedies }) => (
          <p key={said}>
            <span>{said}</span>
            {remedies.map(({ label, apply }) => (
              <button key={label} type="button" class="button plain" onClick={() => edit(apply)}>
                {label}
              </button>
            ))}
          </p>
        ))}
      </div>
    </section>
  )
}

/** Whether a fallback tries a part first. */
const isPrimary = (read: Read, name: string): boolean =>
  callersOf(read, name).some((caller) => read.parts[caller]!.part === 'fallback' && calledBy(read, caller)[0] === name)

const hint = (selection: Selection | undefined): string =>
  selection?.isChosen
    ? `The next part goes next to ${partLabel(selection.name)}.`
    : 'Press a part to add it, and again for more copies. Select one in the drawing to change it.'

function outcome(read: Read, { name, did, item }: Pressed & { readonly item: Item }): string {
  const label = partLabel(name)
  if (did === 'copied') return `${label}: ${copiesOf(read, name)} copies.`
  if (did === 'set') return `${label} now has the defaults of ${item.label}.`
  if (did === 'found') return `The system has ${label} already.`
  const callers = callersOf(read, name).map(partLabel)
  return `Added ${label}${callers.length === 0 ? '' : ` behind ${listed(callers)}`}.`
}

type Point = readonly [x: number, y: number]

/** A handle on a part, from which a wire is dragged to the part that it is to call. The keyboard has *Calls* for that. */
function Knob({ onWire }: { readonly onWire: (to: string) => void }) {
  /** From the middle of the knob to the pointer. */
  const [pulled, setPulled] = useState<Point | undefined>()
  const pull = ({ currentTarget, clientX, clientY }: PointerEvent): void => {
    const { left, top, width, height } = (currentTarget as HTMLElement).getBoundingClientRect()
    setPulled([clientX - left - width / 2, clientY - top - height / 2])
  }
  const drop = ({ clientX, clientY }: PointerEvent): void => {
    setPulled(undefined)
    const to = document.elementFromPoint(clientX, clientY)?.closest<HTMLElement>('[data-part]')?.dataset['part']
    if (to !== undefined) onWire(to)
  }
  return (
    <i
      class="knob"
      title="Drag to the part that it calls"
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId)
        pull(event)
      }}
      onPointerMove={(event) => pulled && pull(event)}
      onPointerUp={(event) => pulled && drop(event)}
      onPointerCancel={() => setPulled(undefined)}
    >
      {pulled && (
        <svg width="1" height="1" aria-hidden="true">
          <line x2={pulled[0]} y2={pulled[1]} />
        </svg>
      )}
    </i>
  )
}

interface PaletteProps {
  /** Whether nothing can be added now. */
  readonly isOff: boolean
  readonly onPress: (item: Item) => void
}

/** The parts that can be put into the drawing: the usual ones, and the others on request. */
function Palette({ isOff, onPress }: PaletteProps) {
  const [isOpen, setOpen] = useState(false)
  const button = (item: Item) => (
    <button
      key={item.label}
      type="button"
      class="button add"
      title={partKinds.get(item.kind)!.title}
      onClick={() => onPress(item)}
    >
      {item.label}
    </button>
  )
  return (
    <fieldset class="palette" disabled={isOff} aria-label="Add a part">
      <div>
        {usualItems.map(button)}
        <button type="button" class="button plain more" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          More parts
        </button>
      </div>
      {isOpen &&
        Object.entries(moreItems).map(([group, items]) => (
          <div key={group} class="group" role="group" aria-label={group}>
            <span>{group}</span>
            <div>{items.map(button)}</div>
          </div>
        ))}
    </fieldset>
  )
}
