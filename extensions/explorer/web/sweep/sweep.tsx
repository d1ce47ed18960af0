/**
 * Charts over a parameter: the published results at once, and over them a sweep of the present setting.
 * Data: `asked.ts` turns the reader's choice (`fields.tsx`, `levels.ts`) into a study, which `use-sweep.ts` runs;
 * `whole-study.ts` does the same for the study file with its variants, and `published.ts` loads stored results.
 * Chart: `shown.ts` picks the chart, `plot.ts` reads its points with analysis/chart, `standing.ts` locates the present
 * setting among them, and `figure.ts` joins both. `layout.ts` converts to pixels, with `axes.ts` and
 * `direct-labels.ts`. `panel.tsx` and `marks.tsx` draw the SVG, and `notes.ts` writes the caption.
 * A saved chart (`keep.tsx`) is not this SVG: Vega draws it, as on the command line. Vega also draws a chart on the
 * page if the page's own drawing would leave something out (`isPaper`).
 * @module
 */
import { useEffect, useId, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { hasLogY, isDistribution } from '../../../../analysis/chart/check-chart.ts'
import type { Content } from '../catalogue.ts'
import type { Files } from '../findings/share.tsx'
import type { Setting } from '../setting/setting.ts'
import { useAwaited } from '../use-awaited.ts'
import { mainMetrics } from '../setting/opening.ts'
import { type Asked, mostPoints, type OwnSweep, readAsked, sweepContent, writtenAsked } from './asked.ts'
import { Fields } from './fields.tsx'
import { SaveChart, ValuesAndFiles } from './keep.tsx'
import {
  absenceOf,
  chartNames,
  comparisonOf,
  headingOf,
  isOfOther,
  methodOf,
  overloadsOf,
  subtitleOf,
} from './notes.ts'
import { loadPublished, type Swept } from './published.ts'
import { chartSvg, paperTable, type Shown, shownOf, studyYaml, tableCsv } from './shown.ts'
import { firstSweep, sweepOver } from './suggestions.ts'
import { type ToSweep, useSweep } from './use-sweep.ts'
import { changesIn, countPoints, drawnCharts, leftOut, type Variants, withChangedVariant } from './whole-study.ts'
import { HeatMap } from './tables.tsx'
import { type Figure, hasMarkers, hasTheory, isJoined, type Line, stateMarksOf } from './figure.ts'
import { gutter, laidOut, type LaidOut } from './layout.ts'
import { dashOf, Marker, StateMark } from './marks.tsx'
import { Panel } from './panel.tsx'
import './sweep.css'
import './chart.css'

interface SweepProps {
  readonly setting: Setting
  /** The study as it was opened. */
  readonly given: Content
  /** `area/name` of a bundled study, whose published charts are shown. */
  readonly name?: string | undefined
  readonly variants?: Variants | undefined
  /** The text of the user's study file, whose comments a saved study keeps. */
  readonly text: string | undefined
  /** Is told the files of the sweep that runs on the page, if any. */
  readonly onFiles: (files: Files | undefined) => void
  /** Whether the sweep of the study file starts by itself, unless it is large. */
  readonly opensOnStudy?: boolean
  /** Which chart is shown: what `onAsk` was told, or anything that an address holds. */
  readonly asked?: unknown
  /** Is told a JSON value for the link, or undefined for the first chart. Without it the choice is kept here. */
  readonly onAsk?: ((asked: unknown) => void) | undefined
}

/** The published results of a study, once it is known whether there are any. */
function usePublished(
  name: string | undefined,
  variant: string | undefined,
): { readonly published: Swept | undefined; readonly isKnown: boolean } {
  const loaded = useAwaited(
    // Without them a sweep can still be run.
    async () => ({
      name,
      swept: name === undefined ? undefined : await loadPublished(name, variant).catch(() => undefined),
    }),
    [name, variant],
  )
  const isKnown = name === undefined || loaded?.name === name
  return { published: loaded?.name === name ? loaded?.swept : undefined, isKnown }
}

function toSweep(
  { setting, given, variants }: SweepProps,
  sweep: Asked['sweep'],
): { readonly wanted?: ToSweep; readonly problem?: string } {
  if (sweep === undefined) return {}
  try {
    const isOfFile = sweep === 'study'
    const changes = changesIn(setting.content, given)
    const varied = isOfFile ? [] : [sweep.x, sweep.by].flatMap((factor) => factor?.name ?? [])
    const changed = [...changes.map(([name]) => name), ...varied]
    if (!isOfFile || variants === undefined)
      return { wanted: { content: sweepContent(setting, sweep), changed, isOfFile } }
    return { wanted: { content: withChangedVariant(variants, changes), changed, variant: variants.name, isOfFile } }
  } catch (problem) {
    return { problem: (problem as Error).message }
  }
}

/** How the results change with a parameter: the published chart at once, and over it a sweep of the present setting. */
export function Sweep(props: SweepProps) {
  const { setting, given, name, variants, opensOnStudy = false, asked: linked, onAsk, onFiles } = props
  const { model } = setting.study
  const whole = variants?.content ?? given
  const hasCharts = (whole.charts ?? []).length > 0
  const points = useAwaited(async () => (opensOnStudy ? await countPoints(whole) : 0), [whole, opensOnStudy]) ?? 0
  const hasSweep = hasCharts || (opensOnStudy && points > 1)
  const [own, setOwn] = useState<unknown>()
  const text = JSON.stringify(onAsk ? linked : own)
  const usual = opensOnStudy && hasSweep && points > 0 && points <= mostPoints ? 'study' : undefined
  const asked = useMemo((): Asked => {
    const read = readAsked(onAsk ? linked : own)
    return { ...read, sweep: read.sweep ?? usual }
  }, [text, usual])
  const ask = (next: Asked): void => (onAsk ?? setOwn)(writtenAsked(next))
  const { published, isKnown } = usePublished(name, variants?.name)
  const { wanted, problem } = useMemo(
    () => toSweep(props, asked.sweep),
    [setting.key, JSON.stringify(setting.content.fix), asked],
  )
  const sweeping = useSweep(wanted, model)
  const { state } = sweeping
  // Until the runs for a new setting come in, the same sweep of the one before stays.
  const last = useRef<{ readonly of: string; readonly swept: Swept } | undefined>(undefined)
  const of = JSON.stringify(asked.sweep)
  if (sweeping.swept) last.current = { of, swept: sweeping.swept }
  const fresh = sweeping.swept ?? (state === 'running' && last.current?.of === of ? last.current.swept : undefined)
  const shown = useMemo(
    () => shownOf(asked, setting.study, published, fresh, mainMetrics(whole, model)),
    [asked, setting.key, published, fresh],
  )
  const [isOpen, setIsOpen] = useState(false)
  const id = useId()

  const isOwn = typeof asked.sweep === 'object'
  useEffect(() => {
    const swept = sweeping.swept
    const saved = swept && { swept, chart: shown?.swept === swept ? shown.chart : {} }
    onFiles(
      wanted && {
        study: saved && (() => studyYaml(saved, props.text)),
        csv: saved && state === 'done' ? (table) => tableCsv(saved, table) : undefined,
      },
    )
  }, [wanted, sweeping.swept, shown, state, props.text])
  const ofStudy = asked.sweep === 'study' && fresh ? fresh : published
  const charts = ofStudy ? drawnCharts(ofStudy.findings.description) : []
  const choices = [
    ...chartNames(ofStudy?.study.model ?? model, charts).map((label, i) => ({ label, chart: charts[i]!.id })),
    ...(isOwn ? [{ label: 'Your sweep', chart: undefined }] : []),
  ]
  const chosen = isOwn && asked.chart === undefined ? undefined : shown?.chart.id
  // The published chart keeps the place of the reader's own until that has runs. It is dimmed, and cannot be saved.
  const isStandIn = isOwn && asked.chart === undefined && shown?.isPublished === true
  const isWhole = shown?.isPublished === true || state === 'done'
  const canRunStudy = isKnown && !published && hasSweep && asked.sweep !== 'study'
  const run = (next: Asked): void => {
    ask(next)
    if (state === 'stopped' || state === 'failed') sweeping.restart()
  }
  const suggestion = useMemo(() => firstSweep(setting, published, shown?.chart), [setting, published, shown?.chart])
  const first = (): OwnSweep => (typeof asked.sweep === 'object' && problem === undefined ? asked.sweep : suggestion)
  const isLogOf = (metric: string): boolean => shown?.chart.y === metric && hasLogY(shown.chart)
  // Where there is no chart to begin with, the fields are always open.
  const isBare = isKnown && !published && !hasCharts
  const notes = [
    variants && isOwn && `This sweep is of the variant “${variants.name}” alone.`,
    shown?.under && 'A saved chart has this sweep alone, without the published results.',
    variants &&
      asked.sweep === 'study' &&
      changesIn(setting.content, given).length > 0 &&
      `Your changes apply to the variant “${variants.name}” alone.`,
    state === 'done' &&
      charts.length === 0 &&
      !isOwn &&
      'The page cannot choose a chart for this study: add one under “charts”.',
    ...leftOut(name === undefined ? whole : { title: whole.title, charts: whole.charts ?? [] }),
  ].filter(Boolean)
  const failed = sweeping.swept?.findings.runs.filter(({ stop }) => stop === 'error') ?? []
  return (
    <section class="sweep" aria-labelledby={id} data-swept={state === 'done'}>
      <h2 id={id}>{headingOf(shown?.model ?? model, shown?.chart)}</h2>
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
          shown={shown}
          isOutdated={isStandIn || (!shown.isPublished && shown.swept !== sweeping.swept)}
          isBusy={state === 'running'}
          onSweep={() => run(sweepOver(setting, published!, shown.chart))}
        />
      )}
      {isKnown && !shown && state === 'none' && (
        <p class="small quiet">Run this setting over a range of values, and see how a metric changes.</p>
      )}
      <Progress sweeping={sweeping} problem={problem ?? sweeping.problem} />
      {failed.length > 0 && (
        <p role="alert" class="small">
          {failed.length} of {sweeping.total} runs failed. The first: {failed[0]!.error}
        </p>
      )}
      {notes.length > 0 && <p class="small quiet">{notes.join(' ')}</p>}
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
        {asked.sweep !== usual && (
          <button type="button" class="button plain" onClick={() => ask({})}>
            Remove sweep
          </button>
        )}
        {shown && <SaveChart shown={shown} isWhole={isWhole && !isStandIn} />}
        {shown?.figure && hasLogY({ ...shown.chart, yScale: 'log' }) && !isDistribution(shown.chart) && (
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
      {shown && !isStandIn && (
        <ValuesAndFiles
          {...{ shown, isWhole }}
          text={props.text}
          onRun={() => run({ ...asked, sweep: 'study', chart: shown.chart.id })}
        />
      )}
    </section>
  )
}

interface ProgressProps {
  readonly sweeping: ReturnType<typeof useSweep>
  readonly problem: string | undefined
}

/** How far a sweep has come, with the button that stops it or starts it again. */
function Progress({ sweeping: { state, done, total, share = 0, stop, restart }, problem }: ProgressProps) {
  if (problem !== undefined)
    return (
      <p role="alert" class="small under-way">
        The sweep cannot be run. {problem}
      </p>
    )
  if (state !== 'running' && state !== 'stopped') return null
  const count = total > 0 ? `${done} of ${total} runs done` : ''
  return (
    <div class="under-way small">
      <span role="status">{state === 'running' ? 'Running …' : 'Stopped.'}</span>
      {state === 'running' && <progress value={total > 0 ? done / total : share} aria-label="Progress of the sweep" />}
      <span>{count}</span>
      <button type="button" class="button" onClick={state === 'running' ? stop : restart}>
        {state === 'running' ? 'Stop' : 'Start again'}
      </button>
    </div>
  )
}

interface CaptionedProps {
  readonly shown: Shown
  /** Whether it only keeps the place of the chart that is asked for, such as the sweep of an earlier setting. */
  readonly isOutdated: boolean
  readonly isBusy: boolean
  /** Sweeps the present setting over the published chart. */
  readonly onSweep: () => void
}

/** A chart with what it shows, which setting it is for, and how its values were made. */
function Captioned({ shown, isOutdated, isBusy, onSweep }: CaptionedProps) {
  const { model } = shown
  const isOld = isOutdated || isOfOther(shown.standing)
  const absence = absenceOf(model, shown)
  const overloads = useMemo(() => overloadsOf(shown), [shown.swept.study])
  return (
    <figure class={isOld ? 'other-setting' : undefined} aria-busy={isBusy}>
      {overloads !== '' && <p class="trouble">{overloads}</p>}
      <p class="small quiet">{subtitleOf(model, shown)}</p>
      {shown.figure ? (
        <Chart figure={shown.figure} />
      ) : shown.chart.kind === 'table' ? (
        <PaperTable shown={shown} />
      ) : shown.isPaper ? (
        <PaperChart shown={shown} isPartial={isBusy && !isOutdated && !shown.isPublished} />
      ) : (
        <HeatMap {...shown} findings={shown.swept.findings} />
      )}
      <figcaption class="small">
        {absence !== undefined && (
          <p class="absence">
            {absence}{' '}
            {shown.isPublished && !isBusy && (
              <button type="button" class="button plain" onClick={onSweep}>
                Sweep this setting
              </button>
            )}
          </p>
        )}
        {!isOld && <p>{comparisonOf(shown)}</p>}
        <p class="quiet">{methodOf(model, shown)}</p>
      </figcaption>
    </figure>
  )
}

/** The chart for papers, as an image. It takes long to draw, so it waits for the end of its sweep. */
function PaperChart({ shown: { swept, chart }, isPartial }: { readonly shown: Shown; readonly isPartial: boolean }) {
  const onPage = { ...chart, size: 'lncs', theme: 'light', width: undefined, height: undefined } as const
  const drawn = useAwaited(
    async () => (isPartial ? undefined : await chartSvg({ swept, chart: onPage }).catch((problem: Error) => problem)),
    [isPartial || swept, chart.id],
  )
  if (drawn === undefined) return <div class="waiting" />
  if (drawn instanceof Error) return <p class="small quiet">{drawn.message}</p>
  return (
    <img
      class="on-paper"
      src={`data:image/svg+xml,${encodeURIComponent(drawn)}`}
      alt={chart.title ?? `Chart ${chart.id}`}
    />
  )
}

function PaperTable({ shown }: { readonly shown: Shown }) {
  const table = useAwaited(() => paperTable(shown).catch((problem: Error) => problem), [shown.swept, shown.chart.id])
  if (table === undefined) return <div class="waiting" />
  if (table instanceof Error) return <p class="small quiet">{table.message}</p>
  return (
    <div
      class="chart scrolls"
      tabIndex={0}
      role="group"
      aria-label={shown.chart.id}
      dangerouslySetInnerHTML={{ __html: table.html() }}
    />
  )
}

/** A figure at the width that there is, in the type and colours of the page. */
function Chart({ figure }: { readonly figure: Figure }) {
  const box = useRef<HTMLDivElement>(null)
  const [width, setWidth] = useState(0)
  useLayoutEffect(() => {
    const measure = (): void => setWidth(Math.floor(box.current?.clientWidth ?? 0))
    const observer = new ResizeObserver(measure)
    observer.observe(box.current!)
    measure()
    return () => observer.disconnect()
  }, [])
  const panels = useMemo(() => (width === 0 ? [] : laidOut(figure, width)), [figure, width])
  return (
    <div class="chart" ref={box}>
      <div class="panels" style={{ columnGap: `${gutter}px` }}>
        {panels.map((panel, i) => (
          <div key={i} style={{ width: `${panel.frame.width}px` }}>
            {panels.length > 1 && <h3>{panel.frame.yAxis.title}</h3>}
            <Panel {...panel} />
          </div>
        ))}
      </div>
      {panels.length > 0 && <Legend figure={figure} panels={panels} />}
    </div>
  )
}

function Legend({ figure, panels }: { readonly figure: Figure; readonly panels: readonly LaidOut[] }) {
  const lines = figure.sheets.flatMap((sheet) => sheet.lines)
  const own = panels[0]!.labels ? [] : lines.filter(({ role, label }) => role !== 'earlier' && label !== '')
  const named = own.filter((line, i) => own.findIndex(({ label }) => label === line.label) === i)
  const roleOf = ({ label }: Line): string =>
    own.some((line) => line.label === label && line.role === 'current') ? 'current' : 'other'
  const marked = panels.find(
    ({ sheet: { here }, frame }) => here !== undefined && Math.abs(frame.xAxis.place(here) - 0.5) <= 0.5,
  )?.sheet
  const isDot =
    figure.isPoint &&
    marked?.lines.some(
      ({ role, dots }) => role === 'current' && dots.some(({ x, y }) => x === marked.here && y !== Infinity),
    )
  const entry = (label: string, role: string, symbol: preact.ComponentChildren) => (
    <li key={label} class={role}>
      <svg width={26} height={14} overflow="visible" aria-hidden="true">
        <g class={`line ${role}`}>{symbol}</g>
      </svg>
      {label}
    </li>
  )
  const sample = (line: Line, style: number) => (
    <>
      {isJoined(figure) && (
        <path
          class="curve"
          d="M0 7h26"
          stroke-dasharray={hasMarkers(figure, line) || roleOf(line) === 'current' ? undefined : dashOf(style)}
        />
      )}
      {hasMarkers(figure, line) && <Marker at={[13, 7]} style={style} />}
    </>
  )
  const marks = new Set(lines.flatMap((line) => stateMarksOf(figure, line)).map(({ mark }) => mark))
  const earlier = lines.find(({ role }) => role === 'earlier')
  return (
    <ul class="legend">
      {named.map((line) => entry(line.label, roleOf(line), sample(line, line.style)))}
      {earlier && lines[0]!.label === '' && entry('this sweep', lines[0]!.role, sample(lines[0]!, 0))}
      {earlier && entry('published', 'earlier', sample(earlier, 0))}
      {lines.some((line) => hasTheory(figure, line)) && entry('closed form', '', <path class="theory" d="M0 7h26" />)}
      {Array.from(marks, (mark) => entry(mark, '', <StateMark at={[13, 7]} mark={mark} />))}
      {marked &&
        entry(
          'this setting',
          '',
          isDot ? <circle class="here" cx={13} cy={7} r={5.5} /> : <path class="between" d="M13 0v14" />,
        )}
    </ul>
  )
}
