import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { HistoryReply } from '../../experiments/explorer/protocol.ts'
import type { History } from '../../experiments/explorer/watch/history.ts'
import { pictureIsDrawn } from '../runs/first-picture.ts'
import type { Baseline, Setting } from '../setting/setting.ts'
import { Curves } from '../stage/curves.tsx'
import { problemInWords } from '../stage/problem.ts'
import '../stage/stage.css'
import { MoreTime, Time } from '../stage/time.tsx'
import { prefersStillness, useClock } from '../stage/use-clock.ts'
import type { Shown } from '../stage/use-shown.ts'
import { quantity } from '../words/amounts.ts'
import { timeText } from '../words/times.ts'
import { LiveView } from './live-view.tsx'
import { runOfHistory, spanOf, stopsIn, tellingOf } from './model-run.ts'
import { Readings } from './readings.tsx'
import { useHistory } from './use-history.ts'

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
  const metric = chosen || (telling[0] ?? Object.keys(run?.series ?? {})[0])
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
  const problem = reply && 'problem' in reply ? reply.problem : undefined
  useEffect(() => void (problem !== undefined && clock.set({ isPlaying: false })), [problem])
  const [hasView, setHasView] = useState(true)
  const isConstant = drawn !== undefined && drawn.history.done === drawn.history.intervals && telling.length === 0
  const isEmpty = problem === undefined && isConstant && (!hasView || metric === undefined)
  useEffect(() => void ((isEmpty || problem !== undefined) && pictureIsDrawn()), [isEmpty, problem])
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
                {...{ clock, shown: drawn.shown, metrics: [metric], height: 204 }}
                remark={remarkOn(drawn.history, isMetric, setting.replication)}
              />
            )}
          </div>
          <div role="status">
            {problem !== undefined && <p class="state wrong">{problemInWords(problem)}</p>}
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
      </section>
    </>
  )
}
