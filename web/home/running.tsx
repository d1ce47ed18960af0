import { useState } from 'preact/hooks'
import lesson from '../../experiments/studies/systems/retry-storm.yaml'
import { withValue } from '../settings.ts'
import { Stage } from '../stage/stage.tsx'
import { useSetting } from '../subject/use-setting.ts'
import './running.css'

export const runningName = 'systems/retry-storm'
const parameter = 'retry.attempts'

/** The incident that runs when the page opens, with its lesson's change made. */
export function Running() {
  const [attempts, setAttempts] = useState(Number(lesson.lesson!.set[parameter]))
  const { setting } = useSetting(withValue(lesson, parameter, attempts))
  return (
    <section class="running" aria-labelledby="running">
      <h1 id="running">A database was slow for 10 seconds.</h1>
      <p>
        A simulation, running in your browser.{' '}
        <span class="long">Allow fewer attempts and see what saves the service.</span>
      </p>
      {setting && <Stage setting={setting} />}
      <div class="ask">
        <fieldset>
          <legend>Callers time out after 1&nbsp;s. Attempts per request:</legend>
          <span class="choice">
            {[1, 2, 3].map((value) => (
              <label key={value}>
                <input type="radio" name="attempts" checked={value === attempts} onChange={() => setAttempts(value)} />
                <span>{value}</span>
              </label>
            ))}
          </span>
        </fieldset>
        <a class="button primary" href={`#${runningName}?${parameter}=${attempts}`}>
          See why
          <svg width="14" height="14" aria-hidden="true" fill="none" stroke="currentColor" stroke-width="1.6">
            <path d="M3 7h8M7.5 3.5 11 7l-3.5 3.5" />
          </svg>
        </a>
      </div>
    </section>
  )
}
