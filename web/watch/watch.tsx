import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Condition, Span } from '../../experiments/explorer/protocol.ts'
import { Select } from '../select.tsx'
import type { Setting } from '../setting/setting.ts'
import { Outcome } from './outcome.tsx'
import { Player, seen, type Watched } from './player.ts'
import { Processes } from './processes.tsx'
import { StopCondition } from './stop-condition.tsx'
import { TimeControls } from './time-controls.tsx'
import { fading, windowAt } from './time-window.ts'
import { hasView, View } from './view.tsx'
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
