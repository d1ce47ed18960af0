import { useMemo, useRef, useState } from 'preact/hooks'
import type { View } from '../../experiments/explorer/view-link.ts'
import type { PlainValue } from '../../models/contract/parameters/parameter.ts'
import { useLimit } from '../limit/use-limit.ts'
import { WhereItBreaks } from '../limit/where-it-breaks.tsx'
import { pictureIsDrawn } from '../runs/first-picture.ts'
import { Why } from '../limit/why.tsx'
import { Stage } from '../stage/stage.tsx'
import { withChanges } from '../setting/changes.ts'
import { ByFormula } from '../findings/by-formula.tsx'
import { Findings } from '../findings/findings.tsx'
import { mainMetrics } from '../setting/opening.ts'
import { useCompared } from '../findings/use-compared.ts'
import { useSetting } from '../setting/use-setting.ts'
import { Sweep } from '../sweep/sweep.tsx'
import { OpenWatch } from '../watch/open-watch.tsx'
import type { Selection } from './add-part.ts'
import { Board } from './board.tsx'
import { withCopies } from './copies.ts'
import './draw.css'
import { withFixed, withValueOf } from './edit-text.ts'
import { FaultsPanel } from './faults-panel.tsx'
import { Heading } from './heading.tsx'
import { LoadField, loadOf } from './load-field.tsx'
import { PartPanel } from './part-panel.tsx'
import { type Read, useProblem } from './read-text.ts'
import { withoutPartAndUses } from './remove-part.ts'
import { showError, TextPane } from './text-pane.tsx'
import { useDrawing } from './use-drawing.ts'
import { settingWarnings, wiringWarnings } from './warnings.ts'
import { inOrder, isService } from './wiring.ts'

interface DrawProps {
  /** The text in the address; without one, the last drawing. */
  readonly given: string | undefined
  /** What else the address says. */
  readonly view: View | undefined
  readonly isDamaged: boolean
}

/** A system that is drawn and written at once: whatever is done to the drawing is done to the text, and the other way round. */
export function Draw({ given, view, isDamaged }: DrawProps) {
  // The drawing itself is the picture.
  pictureIsDrawn()
  const drawing = useDrawing(given, view)
  const { sheet, link, chart, kept } = drawing
  const { text, read, isRead, edit } = sheet
  const { setting, problem } = useSetting(read.content)
  const isSound = isRead && problem === undefined
  const isOld =
    !isSound || JSON.stringify(setting?.content) !== JSON.stringify(withChanges(read.content, setting?.derived ?? {}))
  const textProblem = useProblem(text)
  const other = useSetting(kept).setting
  const baseline =
    other && other.key !== setting?.key
      ? { ...other, label: 'the kept drawing', otherLabel: 'this drawing' }
      : undefined
  const compared = useCompared(setting, baseline)
  const search = useLimit(isSound ? setting : undefined)
  const ofWiring = useMemo(() => wiringWarnings(read), [read])
  const ofSetting = useMemo(() => (setting ? settingWarnings(setting) : []), [setting])
  const warnings = !isRead ? [] : isSound ? [...ofWiring, ...ofSetting] : ofWiring
  const [selected, select] = useState<Selection | undefined>()
  const selection = selected && Object.hasOwn(read.parts, selected.name) ? selected : firstSelection(read)
  const page = useRef<HTMLElement>(null)
  const area = useRef<HTMLTextAreaElement>(null)
  const remove = (name: string): void => {
    if (Object.keys(read.parts).length > 1) edit((now) => withoutPartAndUses(now, name))
    // What had the focus is gone: whoever has no mouse goes on from the part that is selected now.
    requestAnimationFrame(() => page.current?.querySelector<HTMLElement>('[data-part] [aria-pressed=true]')?.focus())
  }
  const set = (name: string, value: PlainValue): void => edit((now) => withParameter(now, read, name, value), name)
  const load = loadOf(read)
  const metrics = setting ? mainMetrics(setting.content, setting.study.model) : []
  const stale = { class: isSound ? undefined : 'old', inert: !isSound }
  return (
    <article class="subject draw" ref={page}>
      <Heading drawing={drawing} />
      {isDamaged && <p role="alert">This link is incomplete, so the page cannot show all that it held.</p>}
      <div class="bench">
        <Board
          {...{ sheet, setting, isOld, warnings, selection }}
          problem={isSound || warnings.length > 0 ? undefined : (textProblem ?? problem ?? '').split('\n')[0]}
          onSelect={select}
          onRemove={remove}
          onShowError={() => showError(area.current!, textProblem ?? '')}
        />
        <fieldset class="controls" disabled={!isRead} aria-label="Settings">
          <div>
            {load && <LoadField key={load} {...{ read, load }} found={search.found} onChange={set} />}
            <div {...stale}>{setting && <WhereItBreaks {...{ setting, search }} />}</div>
          </div>
          {selection && (
            <PartPanel
              key={selection.name}
              {...{ sheet, name: selection.name, without: load }}
              onRenamed={(name) => select({ ...selection, name })}
              onRemove={() => remove(selection.name)}
            />
          )}
        </fieldset>
        {setting && (
          <div>
            <div {...stale}>
              <ByFormula model={setting.study.model} formulas={compared.formulas} metrics={metrics} />
            </div>
            <FaultsPanel
              sheet={sheet}
              window={setting.study.description}
              chosen={selection?.isChosen ? selection.name : undefined}
            />
            <div {...stale}>
              <Stage {...{ setting, baseline }} hasSystem={false} />
              <OpenWatch setting={setting} />
            </div>
          </div>
        )}
      </div>
      <div {...stale}>{setting && <Why {...{ setting, search }} results={compared.results} onSet={set} />}</div>
      <TextPane {...{ sheet, area }} problem={textProblem} />
      <div {...stale}>
        {setting && (
          <Findings
            {...{ setting, compared, link }}
            first={metrics}
            onKeep={other?.key === setting.key ? undefined : drawing.keep}
            sweep={<Sweep setting={setting} given={setting.content} asked={chart} onAsk={drawing.ask} />}
          />
        )}
      </div>
    </article>
  )
}

function firstSelection(read: Read): Selection | undefined {
  const all = inOrder(read)
  const name = all.find((one) => isService(read, one)) ?? all[0]
  return name === undefined ? undefined : { name, isChosen: false }
}

/** The text with another value of a parameter of the system, such as `web.servers`. */
function withParameter(text: string, { parts }: Read, name: string, value: PlainValue): string {
  const [part = '', ...rest] = name.split('.')
  if (rest.length === 0 || !Object.hasOwn(parts, part)) return withFixed(text, name, value)
  return rest[0] === 'copies' ? withCopies(text, part, Number(value)) : withValueOf(text, part, rest.join('.'), value)
}
