/**
 * Views of one run of any model, simulated in a worker of its own (`worker.ts`) while it is watched.
 * This file follows a run event by event; `player.ts` requests one frame at a time. `running-model.tsx` is the stage of
 * a model that is not a system: `model-run.ts` gets its curves, and `view-follower.ts` keeps a second run at the play
 * head. Both show their frames with `view.tsx`, from `overlay.tsx`, `matrix.tsx`, `sequence.tsx`, `timeline.tsx`.
 * `open-watch.tsx` and `model-stage.tsx` load them on demand. The worker's logic is in extensions/explorer/workers/.
 * @module
 */
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Condition, Frame, Monitored, Span } from '../../workers/protocol.ts'
import { Select } from '../select.tsx'
import type { Setting } from '../setting/setting.ts'
import type { MetricDescription } from '../../../../analysis/record.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { isShare, metricLabel } from '../words.ts'
import { numberText, withUnit } from '../words/estimates.ts'
import { inWords } from '../../../../analysis/chart/text.ts'
import { parseExpression } from '../../../../experiments/study/expression/expression.ts'
import { clockText, speedText } from '../words/amounts.ts'
import { Player, seen, speeds, type Watched } from './player.ts'
import { fading, Timeline, type TimeWindow, windowAt } from './timeline.tsx'
import { hasView, View } from './view.tsx'
import { withLevels } from '../../../../analysis/levels.ts'
import './watch.css'

const atStart: Watched = { time: 0, speed: 1, isPlaying: false }

/** One run of a setting, event by event. */
export function Watch({ setting }: { readonly setting: Setting }) {
  const { model, description, content } = setting.study
  const [chosen, setChosen] = useState(setting.replication ?? 0)
  const count = Math.max(description.replications, chosen + 1)
  const [watched, setWatched] = useState(atStart)
  const [player, setPlayer] = useState<Player | undefined>()
  const [until, setUntil] = useState<Condition | undefined>()
  const [asked, setAsked] = useState('')
  const furthest = useRef(0)
  useLayoutEffect(() => {
    const one = new Player({ study: JSON.stringify(content), replication: chosen }, setWatched)
    setPlayer(one)
    setWatched(atStart)
    setAsked('')
    furthest.current = 0
    return () => one.close()
  }, [setting.key, chosen])
  useEffect(() => player?.stopAt(until), [player, until])
  const { frame, time, speed } = watched
  if (player === undefined) return null
  const ask = (process: string): void => {
    setAsked(process)
    player.lookAt(process)
  }
  furthest.current = Math.max(furthest.current, time)
  const window = windowAt(time, speed * seen)
  const hasProcesses = (frame?.processRows?.rows.length ?? 0) > 0
  const onPick = hasProcesses ? ({ what }: Span): void => ask(what) : undefined
  const replications = Array.from({ length: count }, (_, i) => String(i))
  return (
    <div class="stage by-event">
      <TimeControls {...{ player, watched, horizon: description.horizon, furthest: furthest.current }} />
      <div class="choices">
        <StopCondition monitors={frame?.monitors ?? []} onChange={setUntil} />
        <label>
          Replication <Select value={String(chosen)} among={replications} onChoose={(one) => setChosen(Number(one))} />
        </label>
      </div>
      {frame === undefined ? (
        <p role="status">Preparing the run …</p>
      ) : (
        <>
          <Latest {...watched} />
          {(hasView(frame) || frame.isCrowded) && <View {...{ frame, window, onPick }} underWay={speed * fading} />}
          {hasProcesses && <Processes {...{ frame, window, asked, onAsk: ask }} />}
          <Outcome {...{ frame, model }} metrics={description.metrics} />
        </>
      )}
    </div>
  )
}

/** Where the run stands, in words. */
function Latest({ frame, isPlaying }: Watched) {
  const { events, latest, isStopped, problem, result } = frame!
  if (problem !== undefined) return <p role="alert">{problem}</p>
  const place = events === 0 ? 'Nothing has happened yet.' : `Event ${events}: ${latest}`
  const why = result !== undefined ? 'The run is over. ' : isStopped ? 'Stopped: the condition holds. ' : ''
  return (
    // Nobody can listen to each event of a run that plays.
    <p class="latest" role="status" aria-live={isPlaying ? 'off' : 'polite'} data-events={events}>
      <strong>{why}</strong>
      {place}
    </p>
  )
}

interface OutcomeProps {
  readonly frame: Frame
  readonly model: Model
  readonly metrics: readonly MetricDescription[]
}

/** What the run has found, once it is over: the row that it has in `runs.csv`. */
function Outcome({ frame: { result }, model, metrics }: OutcomeProps) {
  if (result === undefined) return null
  return (
    <details open>
      <summary>Results of this run</summary>
      <table>
        <tbody>
          {withLevels({ metrics }, [{ responses: result }]).metrics.map(({ name, doc, unit }) => (
            <tr key={name}>
              <th scope="row" title={doc}>
                {metricLabel(model, name)}
              </th>
              <td>
                <data value={result[name] ?? ''}>
                  {isShare(model, name) && typeof result[name] === 'number'
                    ? `${numberText(100 * result[name], 4)} %`
                    : withUnit(result[name] ?? NaN, unit)}
                </data>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  )
}

interface StopConditionProps {
  readonly monitors: readonly Monitored[]
  readonly onChange: (condition: Condition | undefined) => void
}

/** What a text without names comes to, `200ms` or `95%`; NaN where it is no number. */
function numberIn(text: string): number {
  try {
    const value = parseExpression(text, []).evaluate({})
    return typeof value === 'number' ? value : NaN
  } catch {
    return NaN
  }
}

/** Where a run that plays is to stop: `servers.queue > 20`. */
function StopCondition({ monitors, onChange }: StopConditionProps) {
  const [written, setWritten] = useState({ monitor: '', is: '>' as Condition['is'], text: '' })
  const { monitor, is, text } = written
  const change = (next: Partial<typeof written>): void => {
    const all = { ...written, ...next }
    setWritten(all)
    const value = numberIn(all.text)
    const isWhole = all.monitor !== '' && !Number.isNaN(value)
    onChange(isWhole ? { monitor: all.monitor, is: all.is, value } : undefined)
  }
  return (
    <div class="stop-condition" role="group" aria-label="Stop when">
      Stop when
      <Select aria-label="Monitor" value={monitor} onChoose={(name) => change({ monitor: name })}>
        <option value="">the run ends</option>
        {monitors.map(({ name }) => (
          <option key={name} value={name}>
            {inWords(name)}
          </option>
        ))}
      </Select>
      {monitor !== '' && (
        <>
          <Select aria-label="Comparison" value={is} onChoose={(sign) => change({ is: sign as Condition['is'] })}>
            <option value=">">is more than</option>
            <option value="<">is less than</option>
            <option value="=">is</option>
          </Select>
          <input
            type="text"
            size={6}
            aria-label="Value"
            value={text}
            aria-invalid={text.trim() !== '' && Number.isNaN(numberIn(text))}
            onInput={({ currentTarget }) => change({ text: currentTarget.value })}
          />
          <span>Now: {numberText(monitors.find(({ name }) => name === monitor)?.value ?? NaN, 4)}</span>
        </>
      )}
    </div>
  )
}

interface TimeControlsProps {
  readonly player: Player
  readonly watched: Watched
  /** End of the run, s; Infinity where it ends by itself. */
  readonly horizon: number
  /** The latest time that was seen, s. */
  readonly furthest: number
}

/** Play, pause, step, speed, and any time to go to. */
function TimeControls({ player, watched, horizon, furthest }: TimeControlsProps) {
  const { time, speed, isPlaying, frame } = watched
  const end = horizon < Infinity ? horizon : Math.max(furthest, speed * seen)
  // The player begins at 0 once it is prepared, whatever it was told before.
  const isPrepared = frame !== undefined
  const canGoOn = isPrepared && frame.result === undefined
  return (
    <div class="time-controls">
      <button
        type="button"
        disabled={!canGoOn && !isPlaying}
        onClick={() => (isPlaying ? player.pause() : player.play())}
      >
        {isPlaying ? 'Pause' : 'Play'}
      </button>
      <button type="button" disabled={(frame?.events ?? 0) === 0} onClick={() => player.step(-1)}>
        Previous event
      </button>
      <button type="button" disabled={!canGoOn} onClick={() => player.step(1)}>
        Next event
      </button>
      <button type="button" disabled={!canGoOn} onClick={() => player.finish()}>
        To the end
      </button>
      <label>
        Speed{' '}
        <Select value={String(speed)} onChoose={(one) => player.setSpeed(Number(one))}>
          {speeds.map((one) => (
            <option key={one} value={one}>
              {speedText(one)}
            </option>
          ))}
        </Select>
      </label>
      <label class="moment">
        <span>Time {clockText(time, speed * seen)}</span>
        <input
          type="range"
          class="range"
          style={{ '--part': time / end }}
          min="0"
          max={end}
          step="any"
          value={time}
          disabled={!isPrepared}
          aria-valuetext={clockText(time, speed * seen)}
          onInput={({ currentTarget }) => player.goTo(currentTarget.valueAsNumber)}
        />
      </label>
    </div>
  )
}

/** Names that are given at most. */
const most = 12

interface ProcessesProps {
  readonly frame: Frame
  readonly window: TimeWindow
  /** The process whose details are shown; empty for none. */
  readonly asked: string
  readonly onAsk: (name: string) => void
}

/** The processes of the engine over time, and what one of them waits for. */
function Processes({ frame, window, asked, onAsk }: ProcessesProps) {
  const { processRows } = frame
  return (
    <details open>
      <summary>Processes and what they wait for</summary>
      <Waits {...{ frame, asked, onAsk }} />
      {processRows && (
        <Timeline
          group={processRows}
          window={window}
          rowHeight={18}
          onPick={({ what }) => onAsk(what.split(': ')[0]!)}
        />
      )}
    </details>
  )
}

/** What one process waits for, and who is in its way. */
function Waits({ frame: { processes }, asked, onAsk }: Pick<ProcessesProps, 'frame' | 'asked' | 'onAsk'>) {
  const one = processes.find(({ name }) => name === asked)
  const others = one?.heldUpBy ?? []
  return (
    <div class="waits">
      <label>
        What does it wait for?{' '}
        <Select value={asked} among={processes.map(({ name }) => name)} onChoose={onAsk}>
          <option value="">choose or click a process</option>
          {asked !== '' && one === undefined && <option>{asked}</option>}
        </Select>
      </label>
      {asked !== '' && (
        <p>
          {one === undefined ? (
            `${asked} does not exist at this time.`
          ) : (
            <>
              {one.name} waits for: <strong>{one.waitsFor}</strong>
              {one.place && `, at position ${one.place.is} of ${one.place.of} in the queue`}.
            </>
          )}
          {others.length > 0 && (
            <>
              {' '}
              Blocked by:{' '}
              {others.slice(0, most).map((name) => (
                <button key={name} type="button" onClick={() => onAsk(name)}>
                  {name}
                </button>
              ))}
              {others.length > most && ` and ${others.length - most} more`}
            </>
          )}
        </p>
      )}
    </div>
  )
}
