/**
 * The home page: the five main models (`main-models.tsx`), a running retry storm, a small example system
 * (`own-system.tsx`), and links to the bundled studies.
 * The runs of the retry storm are simulated when the page is built (`../stage/home-settings.ts`), so the first picture
 * needs no worker. The lists come from `virtual:overview`.
 * @module
 */
import { useEffect, useState } from 'preact/hooks'
import overview from 'virtual:overview'
import { incidentsTopic, llmTopic } from '../topics.ts'
import { type Content, homeIncident } from '../catalogue.ts'
import { linkToView } from '../../workers/view-link.ts'
import { NotLoaded } from '../not-loaded.tsx'
import { useAwaited } from '../use-awaited.ts'
import { type OnStage, Stage } from '../stage/stage.tsx'
import type { Setting } from '../setting/setting.ts'
import type { Outcome } from '../stage/outcome.ts'
import { MainModels } from './main-models.tsx'
import { OwnSystem } from './own-system.tsx'
import './home.css'
import './running.css'

interface HomeProps {
  /** Opens the models panel, at a topic if one is given. */
  readonly onModels: (topic?: string) => void
}

/** As many incidents as fit beside the stage, with a line for the others. */
const listed = 12

/** The first page: the main models, an incident that runs, and the ways to all else. */
export function Home({ onModels }: HomeProps) {
  const [hasPicture, setHasPicture] = useState(false)
  return (
    <div class="home">
      <MainModels />
      <div class="failures">
        <Running onPicture={() => setHasPicture(true)} />
        <Incidents onModels={onModels} />
      </div>
      <OwnSystem mayRun={hasPicture} />
      <LlmServices />
      <Topics onModels={onModels} />
      <Trust />
    </div>
  )
}

function Incidents({ onModels }: HomeProps) {
  const { incidents } = overview
  return (
    <nav class="incidents" aria-labelledby="incidents">
      <h2 id="incidents">{incidents.length} incidents to run</h2>
      <ol>
        {incidents.slice(0, listed).map(({ name, title, teaser }) => (
          <li key={name}>
            <a href={`#${name}`} aria-current={name === homeIncident ? 'true' : undefined}>
              <strong>{title}</strong> <span>{teaser}</span>
            </a>
          </li>
        ))}
      </ol>
      <button type="button" class="button plain" aria-haspopup="dialog" onClick={() => onModels(incidentsTopic)}>
        All {incidents.length} incidents
      </button>
    </nav>
  )
}

function LlmServices() {
  return (
    <section class="llm" aria-labelledby="llm">
      <h2 id="llm">{llmTopic}</h2>
      <p class="quiet">
        Questions about <a href="#parts/agents">agents</a>, the rate limits of providers, and{' '}
        <a href="#parts/llm-server">servers of your own</a>. They need no key and no GPU.
      </p>
      <ol>
        {overview.llmLessons.map(({ name, title, teaser }) => (
          <li key={name}>
            <a href={`#${name}`}>
              <strong>{title}</strong> <span>{teaser}</span>
            </a>
          </li>
        ))}
      </ol>
    </section>
  )
}

function Topics({ onModels }: HomeProps) {
  const { topics } = overview
  return (
    <section class="by-topic" aria-labelledby="by-topic">
      <div>
        <h2 id="by-topic">{topics.reduce((sum, { count }) => sum + count, 0)} studies by topic</h2>
        <button type="button" class="button" aria-haspopup="dialog" onClick={() => onModels()}>
          <svg width="15" height="15" aria-hidden="true" fill="none" stroke="currentColor" stroke-width="1.6">
            <circle cx="6.2" cy="6.2" r="4.4" />
            <path d="m9.6 9.6 3.6 3.6" />
          </svg>
          Search models <kbd aria-hidden="true">/</kbd>
        </button>
      </div>
      <ul>
        {topics.map(({ name, count }) => (
          <li key={name}>
            <button type="button" class="topic" aria-haspopup="dialog" onClick={() => onModels(name)}>
              {name} <span class="count">{count}</span>
            </button>
          </li>
        ))}
      </ul>
    </section>
  )
}

const inMs = (seconds: number): number => Math.round(seconds * 1000)

function Trust() {
  const { mean, halfWidth, theory } = overview.wait
  return (
    <section class="trust" aria-labelledby="trust">
      <h2 id="trust">Why you can trust the numbers</h2>
      <ul>
        <li>
          <strong>Intervals.</strong> Every estimate comes from independent runs, with its 95&nbsp;% confidence
          interval.
        </li>
        <li>
          <strong>Theory.</strong> Models are checked against closed forms. Mean wait in{' '}
          <a href="#queueing/mmc">M/M/c</a>:{' '}
          <span class="amount">
            {inMs(mean)} ± {inMs(halfWidth)} ms
          </span>{' '}
          simulated, {inMs(theory)}&nbsp;ms by Erlang&nbsp;C.
        </li>
        <li>
          <strong>Same bytes.</strong> The command line gives the same files:{' '}
          <code>
            meanwhile sweep <span class="amount">{homeIncident}</span>
          </code>
        </li>
        <li>
          <strong>Sources.</strong> Each incident names the report or paper that it comes from.
        </li>
      </ul>
    </section>
  )
}

const parameter = 'retry.attempts'
/** With their runs, which no other page needs. */
const loadSettings = async (): Promise<Setting[]> => (await import('../stage/home-settings.ts')).homeSettings()
const attemptsIn = ({ content }: Setting): number => Number(content.fix?.[parameter])

/**
 * The incident that runs when the page opens, with its lesson's change made.
 * @param onPicture is told when its picture is there
 */
function Running({ onPicture }: { readonly onPicture: () => void }) {
  const loaded = useAwaited(() => loadSettings().catch(() => 'failed' as const), [])
  const [chosen, setChosen] = useState<Setting | undefined>()
  const [shown, setShown] = useState<OnStage | undefined>()
  useEffect(() => shown && onPicture(), [shown])
  if (loaded === 'failed') return <NotLoaded />
  const setting = chosen ?? loaded?.find((one) => attemptsIn(one) === Number(one.content.lesson!.set[parameter]))
  if (loaded === undefined || setting === undefined) return <section class="running waiting" aria-busy />
  const outcome = shown?.key === setting.key ? shown.outcome : undefined
  // The lesson's page opens with these attempts, so the link need not set them.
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
      <h2 id="running">
        A database was slow for {slowFor(setting.content)} seconds.{' '}
        <span class={outcome?.kind === 'recovered' ? 'ending recovered' : 'ending'} aria-live="polite">
          {outcome && endingOf(setting.content, outcome)}
        </span>
      </h2>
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

const seconds = (time: unknown): number => Number.parseFloat(String(time))
const faultIn = ({ faults }: Content): Readonly<Record<string, unknown>> => (faults as Record<string, unknown>[])[0]!

const slowFor = (content: Content): number => seconds(faultIn(content)['for'])

const timeoutIn = ({ system }: Content): number => seconds(system!['retry']!['timeout'])

/** How the run ends, as the second sentence of the title. */
function endingOf(content: Content, { kind, time, result }: Outcome): string {
  if (kind === 'not recovered') return 'The service never recovered.'
  if (kind !== 'recovered') return `${result}.`
  const later = Math.round(time! - seconds(faultIn(content)['at']) - slowFor(content))
  return `The service was back ${later} seconds later.`
}
