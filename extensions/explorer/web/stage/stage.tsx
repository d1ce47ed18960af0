/**
 * The stage: one run of a system as a diagram, curves over time and a timeline, all at one play head.
 * `use-runs.ts` runs and caches up to five replications as time series. `run.ts` adds the disturbances and symptoms
 * that `meanwhile explain` finds; `outcome.ts` and `moments.ts` put them into words. `picture.ts` chooses the metrics,
 * which `curves.tsx` and `panel.tsx` draw, with `scales.ts` for the axes and `place.ts` for the labels.
 * Playing simulates nothing: `clock.ts` moves the play head over stored series, and only the components that read the
 * clock are rendered again. The previous setting stays, dimmed, until the first run of the next is there.
 * @module
 */
import type { ComponentChildren } from 'preact'
import { useEffect, useId, useMemo, useRef, useState } from 'preact/hooks'
import type { Baseline, Setting } from '../setting/setting.ts'
import { LiveSystem } from '../system/live-system.tsx'
import { largest } from '../../../../models/framework/values/extremes.ts'
import { perCent, quantity, timeText } from '../words/amounts.ts'
import { average } from '../../../../analysis/statistics/moments.ts'
import { median } from '../../../capacity/explain/timeline.ts'
import type { Picture } from '../catalogue.ts'
import { copiesAt, type CopyLoad, fullUtilisation } from '../system/loads.ts'
import { useRecording } from '../system/use-recording.ts'
import { partLabel } from '../words.ts'
import { Bars, meanText } from './bars.tsx'
import { type Clock, prefersStillness, useClock, useReading, usualSpeed } from './clock.ts'
import { Curves } from './curves.tsx'
import { type Outcome, outcomeOf } from './outcome.ts'
import { metricsOverTime, pictureOf } from './picture.ts'
import { mostRuns, roundStep, type Run, type Series, seriesSpecs } from './run.ts'
import { MoreTime, Time } from './time.tsx'
import { type Runs, useRuns, useShown } from './use-runs.ts'
import { momentsOf } from './moments.ts'
import { valueAxisOf } from './scales.ts'
import './stage.css'
import './happened.css'

/** What a stage shows of the present setting. */
export interface OnStage {
  /** The key of the setting. */
  readonly key: string
  /** The metric of the first curve. */
  readonly metric: string
  readonly outcome: Outcome
  /** Whether all runs are there; until then the outcome may become `chance`. */
  readonly isDone: boolean
}

interface StageProps {
  readonly setting: Setting
  readonly baseline?: Baseline | undefined
  /** What stands beside the stage; the story of the run follows below both. */
  readonly side?: ComponentChildren
  /** The stage alone, with the first replication: no other runs, no row of Step, no story. */
  readonly isCompact?: boolean
  /** What stands in the stage below the time. */
  readonly footer?: ComponentChildren
  /** A further view on the clock of the stage, at its end. */
  readonly onClock?: (clock: Clock) => ComponentChildren
  /** Whether the system stands above the curve. Default: it does. */
  readonly hasSystem?: boolean
  /** Whether the setting is no longer the one on the screen. */
  readonly isOld?: boolean
  /** Is told what is shown; undefined while that is of another setting. */
  readonly onShow?: (shown: OnStage | undefined) => void
}

/** A system at work, its curve over the whole run, and the story of that run. */
export function Stage(props: StageProps) {
  const { side, isCompact = false, footer, hasSystem = true, onShow } = props
  const [setting, baseline] = useFitted(props.setting, props.baseline)
  const [shown, runs] = useShown(setting, baseline, isCompact ? 1 : mostRuns)
  const run = shown?.runs[0]
  const frame = useRef<HTMLElement>(null)
  const clock = useClock(frame, run?.horizon)
  if (isCompact && run) clock.speed = usualSpeed(run.horizon)
  const running = useRunningText(setting.key, runs)
  const isOld = props.isOld === true || shown?.setting.key !== setting.key
  const [wanted, setWanted] = useState('')
  const chosen = run && wanted in run.series ? wanted : ''
  const picture = chosen === '' ? pictureOf(setting) : { overTime: [chosen] }
  const drawn = useMemo(() => {
    if (shown === undefined) return undefined
    const compared = [shown.runs[0]!, ...(shown.before ? [shown.before.run] : [])]
    const metrics = metricsOverTime(picture, compared, shown.setting.study.description.terminating)
    return { shown, metrics, outcome: outcomeOf(shown.runs, metrics[0]!) }
  }, [shown, chosen])
  const isDone = runs.done === runs.total
  useEffect(() => {
    onShow?.(
      drawn && !isOld
        ? { key: props.setting.key, metric: drawn.metrics[0]!, outcome: drawn.outcome, isDone }
        : undefined,
    )
  }, [drawn, isOld, isDone])
  const stage = (
    <section class="stage run" aria-label="The run" ref={frame} data-ran={!isOld && isDone}>
      {hasSystem && <SystemNow {...{ setting, clock, isCompact }} step={run?.step} isOld={props.isOld} />}
      {picture && 'copies' in picture && <CopyBars {...{ setting, baseline, picture }} />}
      <div class={drawn ? 'plot' : 'plot empty'}>
        <div class={isOld ? 'old' : undefined} aria-busy={isOld}>
          {shown && picture && 'bars' in picture && <Bars shown={shown} metrics={picture.bars} />}
          {drawn && (
            <Curves
              {...drawn}
              clock={clock}
              height={picture === undefined || 'overTime' in picture ? 204 : 84}
              remark={isOld ? '' : running || remarkOn(runs)}
            />
          )}
        </div>
        <State {...{ runs, running }} />
      </div>
      <Time {...{ clock, run }} metric={drawn?.metrics[0]} />
      {!isCompact && <MoreTime {...{ clock, run, chosen }} onChoose={setWanted} />}
      {footer}
      {props.onClock?.(clock)}
    </section>
  )
  if (isCompact) return stage
  const reveal = (): void => frame.current!.querySelector('.plot')!.scrollIntoView({ block: 'nearest' })
  return (
    <>
      {side === undefined ? (
        stage
      ) : (
        <div class="bench">
          {stage}
          {side}
        </div>
      )}
      {run && <Happened {...{ run, clock, isOld }} outcome={drawn!.outcome} onGo={reveal} />}
    </>
  )
}

interface SystemNowProps {
  readonly setting: Setting
  readonly clock: Clock
  /** The length of an interval, s. */
  readonly step: number | undefined
  readonly isCompact: boolean
  readonly isOld: boolean | undefined
}

/** The system at the play head. While that moves, it is rendered once in an interval. */
function SystemNow({ setting, clock, step = 1, isCompact, isOld }: SystemNowProps) {
  const isRunning = useReading(clock, () => clock.isRunning)
  const time = useReading(clock, () => (clock.isRunning ? Math.floor(clock.time / step + 1e-9) * step : clock.time))
  return <LiveSystem {...{ setting, time, isOld }} isMoving={isRunning && !prefersStillness()} hasKey={!isCompact} />
}

/** Milliseconds before runs are said to be running: what is done sooner needs no word. */
const patience = 300

/** `Running … 2 of 5 runs done`, once the runs of a setting have taken a while; otherwise empty. */
function useRunningText(key: string, { done, total, series, problem }: Runs): string {
  const [slow, setSlow] = useState<string | undefined>()
  useEffect(() => {
    const timer = setTimeout(() => setSlow(key), patience)
    return () => clearTimeout(timer)
  }, [key])
  if (slow !== key || done === total || (problem !== undefined && series.length === 0)) return ''
  return total === 1 ? 'Running …' : `Running … ${done} of ${total} runs done`
}

/** The label over a curve that is old or missing. */
function State({ runs: { series, problem }, running }: { readonly runs: Runs; readonly running: string }) {
  const isMissing = series.length === 0
  return (
    <div role="status">
      {isMissing && problem !== undefined && <p class="state wrong">{problem}</p>}
      {isMissing && running !== '' && <p class="state">{running}</p>}
    </div>
  )
}

/** What the thin lines are. */
function remarkOn({ series, done }: Runs): string {
  const others = series.length - 1
  const failed = done - series.length
  const thin = others === 1 ? 'Thin line: 1 more run' : `Thin lines: ${others} more runs`
  const lost = `${failed} ${failed === 1 ? 'run' : 'runs'} stopped early`
  return others < 0 ? '' : [others > 0 && thin, failed > 0 && lost].filter(Boolean).join('; ')
}

/** Share of its horizon below which a run that ends by itself would be lost in its picture. */
const least = 0.25

/**
 * The horizon that shows a run well; undefined if its own does.
 * @param series of its first replication
 */
function fitting(setting: Setting | undefined, series: Series | undefined): number | undefined {
  if (setting === undefined || series === undefined) return undefined
  const { horizon, intervals = 1 } = seriesSpecs(setting.study, setting.replication)[0]!
  const used = largest([0, ...Object.values(series).map((values) => values.findLastIndex((one) => one !== null) + 1)])
  if (used === 0 || used >= least * intervals) return undefined
  // Other replications take longer.
  const wanted = (1.25 * used * horizon) / intervals
  const step = roundStep(wanted, 8)
  const shorter = step * Math.ceil(wanted / step)
  return shorter > setting.study.description.warmUp ? shorter : undefined
}

function withHorizon<S extends Setting>(setting: S, horizon: number | undefined): S {
  if (horizon === undefined) return setting
  const { windows: _, ...description } = setting.study.description
  const study = { ...setting.study, description: { ...description, horizon } }
  return { ...setting, study, key: `${setting.key} until ${horizon}` }
}

function useFitting(setting: Setting | undefined): number | undefined {
  const [series] = useRuns(setting, 1).series
  return useMemo(() => fitting(setting, series), [setting?.key, series])
}

function useHorizon(setting: Setting | undefined): number | undefined {
  const first = useFitting(setting)
  // The intervals of a day are too long to tell when a run of a minute has ended.
  const once = setting && withHorizon(setting, first)
  return useFitting(once) ?? first
}

/** A setting and its baseline with a horizon that fits their runs, where these end long before their own: a batch of agents does. */
function useFitted(setting: Setting, baseline: Baseline | undefined): [Setting, Baseline | undefined] {
  const own = useHorizon(setting)
  const other = useHorizon(baseline)
  const horizon = own && Math.max(own, other ?? 0)
  return [withHorizon(setting, horizon), baseline && withHorizon(baseline, horizon)]
}

interface HappenedProps {
  readonly run: Run
  readonly outcome: Outcome
  readonly clock: Clock
  readonly isOld: boolean
  /** Called after a click on a line has moved the play head. */
  readonly onGo: () => void
}

/** The story of the run that is shown. Each line leads to its moment; those that have passed are filled. */
function Happened({ run, outcome, clock, isOld, onGo }: HappenedProps) {
  const id = useId()
  const moments = useMemo(() => momentsOf(run, outcome.line), [run, outcome])
  const passed = useReading(clock, ({ time }) => moments.filter((moment) => moment.time <= time + 1e-9).length)
  const go = (time: number): void => {
    clock.set({ time, isPlaying: false })
    onGo()
  }
  return (
    <section class="happened" aria-labelledby={id} aria-busy={isOld}>
      <h2 id={id}>What happened</h2>
      {moments.length === 0 ? (
        <p class={isOld ? 'quiet old' : 'quiet'}>
          This run has no fault, and no lasting rise in the failures or the latency of its clients.
        </p>
      ) : (
        <ol class={isOld ? 'old' : undefined}>
          {moments.map(({ time, lines, isBad }, i) => (
            <li key={i}>
              <button
                type="button"
                class={`${isBad ? 'bad' : 'good'} ${i < passed ? 'past' : ''}`}
                aria-current={i === passed - 1 ? 'step' : undefined}
                onClick={() => go(time)}
              >
                <strong>{timeText(time, run.horizon)} </strong>
                {lines.map((line) => (
                  <span key={line}>{line} </span>
                ))}
              </button>
            </li>
          ))}
        </ol>
      )}
    </section>
  )
}

interface CopyBarsProps {
  readonly setting: Setting
  readonly baseline: Baseline | undefined
  readonly picture: Extract<Picture, { copies: string }>
}

/** The load of each copy of a part after the warm-up. The baseline's is dashed, where it has as many copies. */
function CopyBars({ setting, baseline, picture: { copies: part, show } }: CopyBarsProps) {
  const now = useRecording(setting)
  const before = useRecording(baseline)
  const copies = now.recording ? copiesAt(now.recording, part, 'average') : []
  if (copies.length === 0) return <div class="stage-bars waiting" />
  const earlier = baseline && before.recording && !before.isOld ? copiesAt(before.recording, part, 'average') : []
  const dashed = earlier.length === copies.length ? earlier : []
  const valueOf = (copy: CopyLoad): number => copy[show] ?? 0
  const text = (value: number): string => (show === 'calls' ? quantity(value, '1/s') : perCent(value))
  const axis = valueAxisOf(show === 'calls' ? '1/s' : '%', largest([...copies, ...dashed].map(valueOf)))
  const name = partLabel(part)
  const values = copies.map(valueOf)
  const most = copies[values.indexOf(largest(values))]!
  const ofAll = (calls: number): string => perCent(calls / (average(values) * values.length) || 0)
  const result =
    show === 'utilisation'
      ? `${name} ${most.number} is ${text(valueOf(most))} busy, the median one ${text(median(values))}`
      : most.calls > 1.5 * median(values)
        ? `${name} ${most.number} gets ${ofAll(most.calls)} of all calls`
        : `None gets more than ${ofAll(most.calls)} of all calls`
  const title = `${name}: ${show === 'calls' ? 'calls per second to' : 'utilisation of'} each of ${copies.length}`
  const height = (value: number): string => `${(100 * value) / axis.top}%`
  const every = copies.length <= 16 ? 1 : Math.ceil(copies.length / 8)
  const badness = (copy: CopyLoad): number =>
    show === 'calls' ? Math.min(1, copy.failed / (copy.calls || 1)) : Number(valueOf(copy) >= fullUtilisation)
  const keys = [
    copies.some((copy) => badness(copy) > 0.01) && (show === 'calls' ? 'Hatched: failed' : 'Hatched: full'),
    dashed.length > 0 && `Dashed: ${baseline!.label}`,
  ]
  return (
    <div class={now.isOld ? 'stage-bars old' : 'stage-bars'} aria-busy={now.isOld}>
      <p class="head">
        <strong>{title}</strong> {meanText(now.recording!.warmUp, now.recording!.ends.at(-1)!)}
        <span class="aside">{keys.filter(Boolean).join('. ')}</span>
      </p>
      <p class="result">{result}</p>
      <div class="columns" role="img" aria-label={`${title}. ${result}`} data-top={axis.label(axis.top)}>
        {copies.map((copy, i) => (
          <div
            key={copy.number}
            title={`${name} ${copy.number}: ${text(valueOf(copy))}`}
            data-number={copy.number % every === 0 ? copy.number : undefined}
          >
            <i style={{ height: height(valueOf(copy)) }} />
            {badness(copy) > 0.01 && <i class="bad" style={{ height: height(badness(copy) * valueOf(copy)) }} />}
            {dashed[i] && <i class="before" style={{ height: height(valueOf(dashed[i])) }} />}
          </div>
        ))}
      </div>
    </div>
  )
}
