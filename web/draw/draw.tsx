import { useRef, useState } from 'preact/hooks'
import { linkTo } from '../../experiments/study/study-link.ts'
import { partKinds } from '../../models/parts/index.ts'
import { followInAddress } from '../address.ts'
import { resultsOf, useExplored } from '../runs/use-explored.ts'
import { oneSetting } from '../settings.ts'
import { Estimates } from '../subject/estimates.tsx'
import { Sweep } from '../sweep/sweep.tsx'
import { OpenWatch } from '../watch/open-watch.tsx'
import { withNewPart } from './add-part.ts'
import { Canvas } from './canvas.tsx'
import { NotEditable } from './code-calls.ts'
import './draw.css'
import { withCall, withoutPart, withValueOf } from './edit-text.ts'
import { Palette } from './palette.tsx'
import { PartPanel } from './part-panel.tsx'
import { type Read, readText, useProblem } from './read-text.ts'
import { withName } from './rename-part.ts'
import { TextPane } from './text-pane.tsx'
import { useSheet } from './use-sheet.ts'

const refers = [...partKinds.values()].flatMap(({ refersTo = {} }) => Object.keys(refersTo))

/** A system that is drawn and written at once: whatever is done to the drawing is done to the text, and the other way round. */
export function Draw({ given }: { readonly given: string }) {
  const sheet = useSheet(given, (text) => followInAddress(linkTo(text, 'drawing')))
  const { text, write, undo } = sheet
  const [chosen, setChosen] = useState<string | undefined>()
  const problem = useProblem(text)
  const last = useRef<Read>({ content: { title: '' }, parts: {}, kinds: partKinds, drawn: [] })
  let isRead = true
  try {
    last.current = readText(text)
  } catch {
    // What was drawn before stays until the text can be read again.
    isRead = false
  }
  const { content, parts, kinds, drawn } = last.current
  const selected = chosen !== undefined && Object.hasOwn(parts, chosen) ? chosen : Object.keys(parts)[0]
  const setting = oneSetting(content)
  const explored = useExplored(setting)
  const { study } = explored
  const clients = drawn.filter(({ name }) => !drawn.some(({ calls }) => calls.includes(name))).map(({ name }) => name)
  const first = Object.keys(study?.model.metrics ?? {}).filter((metric) =>
    [...clients, selected].includes(metric.split('.')[0]),
  )
  const [refused, setRefused] = useState('')
  const edit = (change: () => string, what?: string): void => {
    try {
      write(change(), what)
      setRefused('')
    } catch (error) {
      setRefused(
        error instanceof NotEditable
          ? error.message
          : 'This part uses YAML features, such as an alias, that can only be edited in the study file.',
      )
    }
  }
  const remove = (name: string): void => {
    edit(() => withoutPart(text, name))
    // What had the focus is gone: whoever has no mouse goes on from the part that is selected now.
    requestAnimationFrame(() => document.querySelector<HTMLElement>('.canvas [aria-pressed=true]')?.focus())
  }
  return (
    <article class="draw">
      <h1>{content.title}</h1>
      <section class="drawn" aria-label="The drawing">
        <Palette
          isOff={!isRead}
          kinds={partKinds}
          onAdd={(kind) =>
            edit(() => {
              const added = withNewPart(text, parts, kind, kinds, selected ?? '')
              setChosen(added.name)
              return added.text
            })
          }
        />
        {refused !== '' && <p role="alert">{refused}</p>}
        <Canvas
          parts={drawn}
          isCaller={({ kind }) => kinds.get(kind)?.calls !== 'nobody'}
          selected={selected}
          onSelect={setChosen}
          onWire={(from, to) => edit(() => withCall(text, from, to))}
          onRemove={remove}
        />
        <button type="button" disabled={undo === undefined} onClick={undo}>
          Undo
        </button>
      </section>
      <fieldset class="side" disabled={!isRead}>
        {selected !== undefined && (
          <PartPanel
            name={selected}
            parts={parts}
            fix={content.fix ?? {}}
            kinds={kinds}
            onName={(name) =>
              edit(() => {
                const renamed = withName(text, selected, name, refers)
                setChosen(name)
                return renamed
              })
            }
            onCall={(to) => edit(() => withCall(text, selected, to))}
            onValue={(key, value) =>
              edit(() => withValueOf(text, selected, key, value === '' ? undefined : value), `${selected}.${key}`)
            }
            onRemove={() => remove(selected)}
          />
        )}
      </fieldset>
      {explored.problem === undefined || explored.needsNode === true ? (
        <Estimates first={first} compared={{ ...explored, results: resultsOf(explored), comparison: undefined }} />
      ) : (
        <p role="status">Nothing runs until the study file is fixed.</p>
      )}
      <TextPane
        text={text}
        problem={problem}
        onWrite={(next) => edit(() => next, 'text')}
        onOpen={(next) => edit(() => next)}
      />
      {study && (
        <div class="more" key={drawn.map(({ name }) => name).join()}>
          <OpenWatch setting={{ study, content, levels: {}, key: JSON.stringify(study.content) }} />
          <Sweep setting={{ study, content, levels: {}, key: JSON.stringify(study.content) }} given={content} />
        </div>
      )}
    </article>
  )
}
