import { Select } from '../select.tsx'
import { clockText } from '../words/times.ts'
import { type Player, seen, speeds, type Watched } from './player.ts'

interface TimeControlsProps {
  readonly player: Player
  readonly watched: Watched
  /** End of the run, s; Infinity where it ends by itself. */
  readonly horizon: number
  /** The latest time that was seen, s. */
  readonly furthest: number
}

/** Play, pause, step, speed, and any time to go to. */
export function TimeControls({ player, watched, horizon, furthest }: TimeControlsProps) {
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
              {one}×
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
