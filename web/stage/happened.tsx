import { useId, useMemo } from 'preact/hooks'
import { timeText } from '../words/times.ts'
import type { Clock } from './clock.ts'
import './happened.css'
import { momentsOf } from './moments.ts'
import type { Outcome } from './outcome.ts'
import type { Run } from './run.ts'
import { useReading } from './use-clock.ts'

interface HappenedProps {
  readonly run: Run
  readonly outcome: Outcome
  readonly clock: Clock
  readonly isOld: boolean
  /** Is told that a line has led to its moment. */
  readonly onGo: () => void
}

/** The story of the run that is shown. Each line leads to its moment; those that have passed are filled. */
export function Happened({ run, outcome, clock, isOld, onGo }: HappenedProps) {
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
