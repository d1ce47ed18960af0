import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { ComponentChildren } from 'preact'
import type { HistoryReply } from '../../workers/protocol.ts'
import type { History } from '../../workers/watch/history.ts'
import { isOnNetwork, OpenNetwork } from '../network/open-network.tsx'
import { pictureIsDrawn } from '../runs/first-picture.ts'
import { debounceMs } from '../runs/pool.ts'
import type { Baseline, Setting } from '../setting/setting.ts'
import { Curves } from '../stage/curves.tsx'
import { problemInWords, type Run, valueAt } from '../stage/run.ts'
import { MoreTime, Time } from '../stage/time.tsx'
import { type Clock, prefersStillness, useClock, useReading } from '../stage/clock.ts'
import type { Shown } from '../stage/use-runs.ts'
import { quantity, timeText } from '../words/amounts.ts'
import { metricLabel, metricText } from '../words.ts'
import { newWorker } from '../runs/node-worker.ts'
import { runOfHistory, spanOf, stopsIn, tellingOf, useHistory } from './model-run.ts'
import { fading } from './timeline.tsx'
import { type Sight, ViewFollower } from './view-follower.ts'
import { hasView, View } from './view.tsx'
import '../stage/stage.css'

export interface ModelStageProps {
  readonly setting: Setting
  /** Its curve is dashed. */
  readonly baseline?: Baseline | undefined
  /** The metrics that the study is about, the most important first. */
  readonly first: readonly string[]
}

/** Milliseconds before a run is said to be running: what is done sooner needs no word. */
const patience = 300

const soundOf = (reply: HistoryReply | undefined): History | undefined =>
  reply && !('problem' in reply) ? reply : undefined

/** The run of a setting as soon as some of it is there; until then that of the setting before. */
function useDrawn({ setting, baseline }: ModelStageProps, history: History | undefined) {
  const other = soundOf(useHistory(baseline))
  const last = useRef<{ readonly shown: Shown; readonly history: History } | undefined>(undefined)
  last.current = useMemo(() => {
    if (history === undefined) return last.current
    const old = last.current?.shown
    const { model } = setting.study
    // Metrics of an interval and metrics of the run so far cannot be compared.
    const isAlike = baseline && other?.isCumulative === history.isCumulative
    const before = isAlike ? { ...baseline, run: runOfHistory(model, other) } : undefined
    const isChanged = old !== undefined && (old.isChanged || old.setting.key !== setting.key)
    return { history, shown: { setting, runs: [runOfHistory(model, history)], before, isChanged } }
  }, [history, other, baseline?.label, baseline?.otherLabel])
  return last.current
}

/** How to read the curve, or how far it has come. */
function remarkOn({ end, warmUp, intervals, done, isCumulative }: History, isMetric: boolean, replication = 0): string {
  if (done < intervals) return `Running … ${Math.floor((100 * done) / intervals)} %`
  const step = end / intervals
  return [
    replication === 0 ? 'One run' : `Replication ${replication}`,
    isCumulative && isMetric
      ? 'measured up to each moment'
      : `in intervals of ${step < 60 ? quantity(step, 's', 2) : timeText(step, step)}`,
    warmUp > 0 && `warm-up until ${timeText(warmUp, warmUp)}`,
  ]
    .filter(Boolean)
    .join(', ')
}

/** One run of a model: its view, one curve over the whole run, and the time. */
export function RunningModel(props: ModelStageProps) {
  const { setting, first } = props
  const { key } = setting
  const reply = useHistory(setting)
  const history = soundOf(reply)
  const drawn = useDrawn(props, history)
  const [run] = drawn?.shown.runs ?? []
  const telling = useMemo(() => (run ? tellingOf(run, first) : []), [run])
  const [wanted, setWanted] = useState('')
  const chosen = run && wanted in run.series ? wanted : ''
  const isScenario = !chosen && drawn?.shown.setting.study.description.terminating === true
  const ofScenario = isScenario ? ['meanLatency', 'throughput'].filter((name) => name in run!.series) : []
  const metric = chosen || (ofScenario[0] ?? telling[0] ?? Object.keys(run?.series ?? {})[0])
  const frame = useRef<HTMLElement>(null)
  const clock = useClock(frame, run?.horizon || undefined)
  useLayoutEffect(() => {
    if (drawn?.shown.isChanged && !prefersStillness()) clock.set({ time: 0, isPlaying: true })
  }, [drawn?.shown.setting.key])
  const [slow, setSlow] = useState('')
  useEffect(() => {
    const timer = setTimeout(() => setSlow(key), patience)
    return () => clearTimeout(timer)
  }, [key])
  const isOld = history === undefined
  const isDone = history !== undefined && history.done === history.intervals
  const problem = reply && 'problem' in reply ? problemInWords(reply.problem, reply.overflow) : undefined
  useEffect(() => void (problem !== undefined && clock.set({ isPlaying: false })), [problem])
  const [hasView, setHasView] = useState(true)
  const isConstant = drawn !== undefined && drawn.history.done === drawn.history.intervals && telling.length === 0
  const isBare = problem === undefined && isConstant && (!hasView || metric === undefined)
  const isEmpty = isBare && !isOnNetwork(setting)
  useEffect(() => void ((isBare || problem !== undefined) && pictureIsDrawn()), [isBare, problem])
  const isMetric = metric !== undefined && metric in setting.study.model.metrics
  return (
    <>
      {isEmpty && (
        <p class={isOld ? 'no-stage quiet old' : 'no-stage quiet'}>
          At this setting no statistic changes during a run, so there is no curve over time.
        </p>
      )}
      <section hidden={isEmpty} class="stage run model-stage" aria-label="The run" ref={frame} data-ran={isDone}>
        <LiveView {...{ setting, history, clock }} onKnown={setHasView}>
          {run && <Readings {...{ run, clock, isOld }} metrics={telling} shown={metric} onChoose={setWanted} />}
        </LiveView>
        <div class={drawn && metric ? 'plot' : 'plot empty'}>
          <div class={isOld ? 'old' : undefined} aria-busy={isOld}>
            {drawn && metric && (
              <Curves
                {...{ clock, shown: drawn.shown, metrics: [metric, ...ofScenario.slice(1)], height: 204 }}
                remark={remarkOn(drawn.history, isMetric, setting.replication)}
              />
            )}
          </div>
          <div role="status">
            {problem !== undefined && <p class="state wrong">{problem}</p>}
            {reply === undefined && slow === key && <p class="state">Running …</p>}
          </div>
        </div>
        <Time {...{ clock, run, metric }} />
        <MoreTime
          {...{ clock, run, chosen }}
          stops={run && metric ? stopsIn(run, metric, drawn!.history.warmUp) : []}
          slowest={hasView && history ? spanOf(history, { rows: [] }) / 8 : undefined}
          onChoose={setWanted}
        />
        <OpenNetwork {...{ setting, clock }} />
      </section>
    </>
  )
}

/** Statistics that stand side by side. */
const most = 4

interface ReadingsProps {
  readonly run: Run
  readonly clock: Clock
  /** The most telling first. */
  readonly metrics: readonly string[]
  /** The one that has the curve. */
  readonly shown: string | undefined
  readonly isOld: boolean
  readonly onChoose: (metric: string) => void
}

/** The main statistics at the play head, for a model with nothing to draw. Each is a button that shows its curve. */
function Readings({ run, clock, metrics, shown, isOld, onChoose }: ReadingsProps) {
  const { model, series, horizon, step } = run
  const time = useReading(clock, () => Math.floor(clock.time / step + 1e-9) * step)
  if (metrics.length < 2) return null
  return (
    <div class={isOld ? 'readings old' : 'readings'} role="group" aria-label="Statistics now" aria-busy={isOld}>
      {metrics.slice(0, most).map((metric) => (
        <button
          key={metric}
          type="button"
          class="reading"
          aria-pressed={metric === shown}
          onClick={() => onChoose(metric)}
        >
          <span>{metricLabel(model, metric)}</span>{' '}
          <strong>{metricText(model, metric, valueAt(series[metric]!, horizon, Math.min(time, horizon)))}</strong>
        </button>
      ))}
    </div>
  )
}

interface LiveViewProps {
  readonly setting: Setting
  /** The history of this setting; undefined until it is there. */
  readonly history: History | undefined
  readonly clock: Clock
  /** Is told whether the model has a view at all. */
  readonly onKnown: (hasView: boolean) => void
  /** What stands in its place where the model has no view. */
  readonly children: ComponentChildren
}

/** The nodes, messages or servers of a model at the play head. */
function LiveView({ setting, history, clock, onKnown, children }: LiveViewProps) {
  const { key } = setting
  const [sight, setSight] = useState<(Sight & { readonly key: string }) | undefined>()
  const follower = useRef<ViewFollower | undefined>(undefined)
  useEffect(() => {
    const timer = setTimeout(() => {
      follower.current = new ViewFollower({
        worker: newWorker('watch', false),
        run: { study: JSON.stringify(setting.study.content), replication: setting.replication ?? 0 },
        clock,
        isStill: prefersStillness(),
        onSight: (next) => setSight({ ...next, key }),
      })
    }, debounceMs)
    return () => {
      clearTimeout(timer)
      follower.current?.close()
      follower.current = undefined
    }
  }, [key])
  const isThere = sight && hasView(sight.frame)
  useEffect(() => void (isThere !== undefined && onKnown(isThere)), [isThere])
  // Not recomputed as a pool gains rows: the worker keeps nothing from before the span that was asked for.
  const span = useMemo(
    () => (history && sight?.key === key ? spanOf(history, sight.frame) : undefined),
    [history, sight?.key, key],
  )
  useEffect(() => follower.current?.setSpan(span), [span, sight?.key])
  if (sight === undefined) return <div class="above" />
  if (!isThere) return <div class="above">{children}</div>
  const isOld = sight.key !== key || sight.isBehind
  return (
    <div class={isOld ? 'above old' : 'above'} aria-busy={isOld}>
      <View frame={sight.frame} window={sight.window} underWay={fading * clock.speed} isCompact />
    </div>
  )
}
