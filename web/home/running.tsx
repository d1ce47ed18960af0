import { useEffect, useState } from 'preact/hooks'
import { linkToView } from '../../experiments/explorer/view-link.ts'
import { homeIncident } from '../catalogue.ts'
import { NotLoaded } from '../not-loaded.tsx'
import { type OnStage, Stage } from '../stage/stage.tsx'
import type { Setting } from '../setting/setting.ts'
import { useAwaited } from '../use-awaited.ts'
import { endingOf, slowFor, timeoutIn } from './incident.ts'
import './running.css'

const parameter = 'retry.attempts'
/** With their runs, which no other page needs. */
const loadSettings = async (): Promise<Setting[]> => (await import('../stage/home-settings.ts')).homeSettings()
const attemptsIn = ({ content }: Setting): number => Number(content.fix?.[parameter])

/**
 * The incident that runs when the page opens, with its lesson's change made.
 * @param onPicture is told when its picture is there
 */
export function Running({ onPicture }: { readonly onPicture: () => void }) {
  const loaded = useAwaited(() => loadSettings().catch(() => 'failed' as const), [])
  const [chosen, setChosen] = useState<Setting | undefined>()
  const [shown, setShown] = useState<OnStage | undefined>()
  useEffect(() => shown && onPicture(), [shown])
  if (loaded === 'failed') return <NotLoaded />
  const setting = chosen ?? loaded?.find((one) => attemptsIn(one) === Number(one.content.lesson!.set[parameter]))
  if (loaded === undefined || setting === undefined) return <section class="running waiting" aria-busy />
  const outcome = shown?.key === setting.key ? shown.outcome : undefined
  const isLesson = attemptsIn(setting) === Number(setting.content.system!['retry']!['attempts'])
  const footer = (
    <div class="ask">
      <fieldset>
        <legend>Callers time out after {timeoutIn(setting.content)}&nbsp;s. Attempts per request:</legend>
        <span class="choice">
          {loaded.map((one) => (
            <label key={one.key}>
              <input type="radio" name="attempts" checked={one === setting} onChange={() => setChosen(one)} />
              <span>{attemptsIn(one)}</span>
            </label>
          ))}
        </span>
      </fieldset>
      <a
        class="button primary"
        href={linkToView(`#${homeIncident}`, { set: isLesson ? {} : { [parameter]: attemptsIn(setting) } })}
      >
        See why
        <svg width="14" height="14" aria-hidden="true" fill="none" stroke="currentColor" stroke-width="1.6">
          <path d="M3 7h8M7.5 3.5 11 7l-3.5 3.5" />
        </svg>
      </a>
    </div>
  )
  return (
    <section class="running" aria-labelledby="running">
      <h1 id="running">
        A database was slow for {slowFor(setting.content)} seconds.{' '}
        <span class={outcome?.kind === 'recovered' ? 'ending recovered' : 'ending'} aria-live="polite">
          {outcome && endingOf(setting.content, outcome)}
        </span>
      </h1>
      <p>
        A simulation, running in your browser.{' '}
        <span class="long">
          {outcome?.kind === 'recovered'
            ? 'Allow more attempts and see what they cost.'
            : 'Allow fewer attempts and see what saves the service.'}
        </span>
      </p>
      <Stage {...{ setting, footer }} isCompact onShow={setShown} />
    </section>
  )
}
