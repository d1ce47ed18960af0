import './sweep.css'
import { useId, useMemo, useRef, useState } from 'preact/hooks'
import { hasLogY } from '../../analysis/chart/axes.ts'
import type { Content } from '../catalogue.ts'
import type { Setting } from '../setting/setting.ts'
import { useAwaited } from '../use-awaited.ts'
import { type Asked, type OwnSweep, readAsked, writtenAsked } from './asked.ts'
import { Captioned } from './captioned.tsx'
import { Fields } from './fields.tsx'
import { SaveChart, ValuesAndFiles } from './keep.tsx'
import { chartNames, headingOf } from './notes.ts'
import { loadPublished, type Swept } from './published.ts'
import { shownOf } from './shown.ts'
import { firstSweep, sweepOver } from './suggestions.ts'
import { sweepContent } from './sweep-content.ts'
import { Progress } from './progress.tsx'
import { useSweep } from './use-sweep.ts'

interface SweepProps {
  readonly setting: Setting
  /** The study as it was opened. */
  readonly given: Content
  /** `area/name` of a bundled study, whose published charts are shown. */
  readonly name?: string | undefined
  /** Which chart is shown: what `onAsk` was told, or anything that an address holds. */
  readonly asked?: unknown
  /** Is told a JSON value for the link, or undefined for the first chart. Without it the choice is kept here. */
  readonly onAsk?: ((asked: unknown) => void) | undefined
}

/** The published results of a study, once it is known whether there are any. */
function usePublished(name: string | undefined): { readonly published: Swept | undefined; readonly isKnown: boolean } {
  const loaded = useAwaited(
    // Without them a sweep can still be run.
    async () => ({ name, swept: name === undefined ? undefined : await loadPublished(name).catch(() => undefined) }),
    [name],
  )
  const isKnown = name === undefined || loaded?.name === name
  return { published: loaded?.name === name ? loaded?.swept : undefined, isKnown }
}

function contentOf(setting: Setting, sweep: Asked['sweep']): { readonly content?: Content; readonly problem?: string } {
  try {
    return sweep === undefined ? {} : { content: sweepContent(setting, sweep) }
  } catch (problem) {
    return { problem: (problem as Error).message }
  }
}

/** How the results change with a parameter: the published chart at once, and over it a sweep of the present setting. */
export function Sweep({ setting, given, name, asked: linked, onAsk }: SweepProps) {
  const { model } = setting.study
  const [own, setOwn] = useState<unknown>()
  const text = JSON.stringify(onAsk ? linked : own)
  const asked = useMemo(() => readAsked(onAsk ? linked : own), [text])
  const ask = (next: Asked): void => (onAsk ?? setOwn)(writtenAsked(next))
  const { published, isKnown } = usePublished(name)
  const { content, problem } = useMemo(() => contentOf(setting, asked.sweep), [setting.key, asked])
  const sweeping = useSweep(content)
  const { state } = sweeping
  // Until the runs for a new setting come in, the same sweep of the one before stays.
  const last = useRef<{ readonly of: string; readonly swept: Swept } | undefined>(undefined)
  const of = JSON.stringify(asked.sweep)
  if (sweeping.swept) last.current = { of, swept: sweeping.swept }
  const fresh = sweeping.swept ?? (state === 'running' && last.current?.of === of ? last.current.swept : undefined)
  const shown = useMemo(() => shownOf(asked, setting.study, published, fresh), [asked, setting.key, published, fresh])
  const [isOpen, setIsOpen] = useState(false)
  const id = useId()

  const isOwn = typeof asked.sweep === 'object'
  const charts = (asked.sweep === 'study' && fresh ? fresh : published)?.findings.description.charts ?? []
  const choices = [
    ...chartNames(model, charts).map((label, i) => ({ label, chart: charts[i]!.id })),
    ...(isOwn ? [{ label: 'Your sweep', chart: undefined }] : []),
  ]
  const chosen = isOwn && asked.chart === undefined ? undefined : shown?.chart.id
  const isWhole = shown?.isPublished === true || state === 'done'
  const hasCharts = (given.charts ?? []).length > 0
  const canRunStudy = isKnown && !published && hasCharts && asked.sweep !== 'study'
  const run = (next: Asked): void => {
    ask(next)
    if (state === 'stopped' || state === 'failed') sweeping.restart()
  }
  const first = (): OwnSweep =>
    typeof asked.sweep === 'object' && problem === undefined
      ? asked.sweep
      : firstSweep(setting, published, shown?.chart)
  const isLogOf = (metric: string): boolean => shown?.chart.y === metric && hasLogY(shown.chart)
  // Where there is no chart to begin with, the fields are always open.
  const isBare = isKnown && !published && !hasCharts
  return (
    <section class="sweep" aria-labelledby={id} data-swept={state === 'done'}>
      <h2 id={id}>{headingOf(model, shown?.chart)}</h2>
      {choices.length > 1 && (
        <div class="choice" role="radiogroup" aria-label="Chart">
          {choices.map(({ label, chart }) => (
            <label key={chart}>
              <input
                type="radio"
                name={id}
                checked={chart === chosen}
                onChange={() => ask({ sweep: asked.sweep, chart })}
              />
              <span>{label}</span>
            </label>
          ))}
        </div>
      )}
      {!isKnown && <div class="waiting" />}
      {shown && (
        <Captioned
          {...{ model, shown }}
          isOutdated={!shown.isPublished && shown.swept !== sweeping.swept}
          isBusy={state === 'running'}
          onSweep={() => run(sweepOver(setting, published!, shown.chart))}
        />
      )}
      {isKnown && !shown && state === 'none' && (
        <p class="small quiet">Run this setting over a range of values, and see how a metric changes.</p>
      )}
      <Progress sweeping={sweeping} problem={problem ?? sweeping.problem} />
      <div class="acts">
        {canRunStudy && (
          <button type="button" class="button" onClick={() => run({ sweep: 'study' })}>
            Run the study’s sweep
          </button>
        )}
        {!isBare && (
          <button type="button" class="button" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
            Sweep another setting
          </button>
        )}
        {asked.sweep !== undefined && (
          <button type="button" class="button plain" onClick={() => ask({})}>
            Remove sweep
          </button>
        )}
        {shown && <SaveChart shown={shown} isWhole={isWhole} />}
        {shown && hasLogY({ ...shown.chart, yScale: 'log' }) && (
          <label class="tick">
            <input
              type="checkbox"
              checked={hasLogY(shown.chart)}
              onChange={() => ask({ ...asked, logY: !hasLogY(shown.chart) })}
            />{' '}
            Log scale
          </label>
        )}
      </div>
      {(isOpen || isBare) && (
        <Fields
          key={Object.keys(model.parameters).join()}
          {...{ setting, published }}
          first={first()}
          isLog={shown ? shown.chart.xScale === 'log' : asked.logX === true}
          onSweep={(sweep, logX) => run({ sweep, logX, logY: isLogOf(sweep.metric) || undefined })}
        />
      )}
      {shown && (
        <ValuesAndFiles
          {...{ shown, isWhole }}
          onRun={() => run({ ...asked, sweep: 'study', chart: shown.chart.id })}
        />
      )}
    </section>
  )
}
