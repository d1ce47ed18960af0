import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { withCapital } from '../../../../analysis/chart/text.ts'
import { largest } from '../../../../models/framework/values/extremes.ts'
import { judge } from '../../../../analysis/judge.ts'
import type { Results } from '../../../../experiments/api/results.ts'
import { doubtsAt } from '../../../../experiments/study/doubts.ts'
import type { PlainValue } from '../../../../models/framework/parameters/parameter.ts'
import type { Setting } from '../setting/setting.ts'
import { controlLabel, metricLabel, parameterLabel, valueInWords } from '../words.ts'
import type { Executor } from '../../../../experiments/run/executor/executor.ts'
import { webWorkers } from '../runs/pool.ts'
import type { Shortfall } from '../../../capacity/diagnose/remedies.ts'
import type { Enough } from '../../../capacity/diagnose/trials.ts'
import { boundInWords, metricAmount, type Objective, objectiveInWords } from './objective.ts'
import { overloadsInWords } from '../../../capacity/diagnose/causes.ts'
import type { Bar } from '../../../capacity/diagnose/reason.ts'
import { enoughRedrawings, type Redrawing, shortfallOf, withOwnFactors } from './shortfall.ts'
import type { LimitSearch } from './use-limit.ts'
import './why.css'

interface WhyProps {
  readonly setting: Setting
  /** The results of all runs of this setting; undefined while they are under way. */
  readonly results: Results | undefined
  readonly search: LimitSearch
  readonly onSet: (names: string[], value: PlainValue) => void
  /** In the editor: other drawings to try, and what applies one of them to the present text. */
  readonly redraw?: { readonly candidates: () => Redrawing[]; readonly apply: (words: string) => void }
}

interface Examined extends Shortfall {
  readonly setting: Setting
  readonly objective: Objective
  readonly summary: Results['summary']
  /** Why the runs, or the measurements behind a calibrated study, do not show that the objective holds; a sentence each. */
  readonly doubts: readonly string[]
}

/** Undefined unless the results are of this setting of a system, and can be held against the objective. */
function examine(setting: Setting, results?: Results, objective?: Objective): Examined | undefined {
  const { model } = setting.study
  if (results === undefined || objective === undefined || model.system === undefined) return undefined
  const { runs, description, summary } = results
  const isMeasured = objective.until.names.every((name) => description.metrics.some((one) => one.name === name))
  const hasFailed = runs.some(({ stop, soFar }) => stop === 'error' && soFar === undefined)
  if (runs.length === 0 || hasFailed || !isMeasured) return undefined
  const shortfall = shortfallOf(setting, runs, objective)
  const evidence = objective.until.names.map((name) => summary.find(({ metric }) => metric === name)!)
  const { verdict, reason } = judge(objective.test, evidence)
  const { length: misses } = shortfall.diagnosis.missed
  const doubts = [
    ...doubtsAt(setting.study, setting.study.points[0]!),
    ...(verdict === 'undecided' && misses < runs.length ? [`These runs do not decide it: ${reason}.`] : []),
    ...(verdict === 'holds' && misses > 0 && misses < runs.length ? ['Over all runs, the objective holds.'] : []),
  ]
  return { ...shortfall, setting, objective, summary, doubts }
}

/** The part that is full, and what would be enough; of a system that holds, the busiest part. */
export function Why({ setting, results, search, onSet, redraw }: WhyProps) {
  const objective = search.question?.objective
  const present = useMemo(() => examine(setting, results, objective), [setting.key, results, objective?.until.text])
  const remedies = useEnough(
    present?.diagnosis.missed.length ? present : undefined,
    search.state?.is === 'searching',
    redraw?.candidates,
  )
  const heading = useRef<HTMLHeadingElement>(null)
  // While the next runs are under way the panel keeps its place, dimmed.
  const last = useRef<readonly [Examined, Remedies] | undefined>(undefined)
  if (results !== undefined) last.current = present && [present, remedies]
  if (last.current === undefined) return null
  const [shown, tried] = last.current
  const { diagnosis = shown.diagnosis } = tried
  const { headline, sentences, bars, missed, trials } = diagnosis
  const isOld = shown !== present
  const apply = (remedy: Found): void => {
    // The button is about to go.
    heading.current?.focus({ preventScroll: true })
    if ('text' in remedy) redraw!.apply(remedy.words)
    else onSet([remedy.parameter, ...remedy.twins], remedy.value)
  }
  return (
    <section class={isOld ? 'why old' : 'why'} aria-labelledby="why" aria-busy={isOld}>
      <div>
        <h2 id="why" ref={heading} tabIndex={-1}>
          Why
        </h2>
        <p class="reason">
          <strong>
            {shown.doubts.length === 0 ? headline : headline.replace(/^It holds/, 'It holds in these runs')}
          </strong>{' '}
          {sentences.filter(Boolean).join(' ')}
        </p>
        <Bars bars={bars} />
        {trials && <p>{trials.join(' ')}</p>}
        <p class="quiet small">{footnote({ ...shown, diagnosis })}</p>
      </div>
      {missed.length > 0 ? <EnoughList {...{ shown, tried, isOld, apply }} /> : <Met shown={shown} />}
    </section>
  )
}

/** Which runs the reason is about, and the overloads that it leaves out. */
function footnote({ setting: { study }, diagnosis, doubts }: Examined): string {
  const { missed } = diagnosis
  const all = study.description.replications
  const some = missed.length > 0 && missed.length < all
  const chance = `This is true of the ${missed.length} of ${all} runs that miss the objective.`
  return [...(some ? [chance] : []), ...doubts, ...overloadsInWords(diagnosis.seen, diagnosis)].join(' ')
}

function Bars({ bars }: { readonly bars: readonly Bar[] }) {
  const longest = largest(bars.map(({ value }) => value))
  return bars.length === 0 ? null : (
    <dl>
      {bars.map(({ label, value, text, isTooMuch }) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd class={isTooMuch ? 'more' : undefined} style={{ '--share': value / longest }}>
            {text}
          </dd>
        </div>
      ))}
    </dl>
  )
}

interface EnoughProps {
  readonly apply: (remedy: Found) => void
  readonly shown: Examined
  readonly tried: Remedies
  readonly isOld: boolean
}

function EnoughList({ shown, tried: { found, isDone, problem }, isOld, apply }: EnoughProps) {
  const objective = objectiveInWords(shown.setting.study.model, shown.objective)
  return (
    <div>
      <h2>{found.length > 1 ? 'Any of these is enough' : 'What would be enough'}</h2>
      {found.length > 0 && (
        <ul>
          {found.map((remedy, i) => (
            <li key={i}>
              <button type="button" class="remedy" disabled={isOld} onClick={() => apply(remedy)}>
                {'text' in remedy
                  ? remedy.words
                  : controlLabel(
                      shown.setting.study,
                      remedy.parameter,
                      remedy.words ?? changeInWords(shown.setting, remedy),
                    )}
              </button>
              {!remedy.isShown && <small class="quiet"> probably</small>}
            </li>
          ))}
        </ul>
      )}
      <p class="quiet small" role="status">
        {!isDone && 'Trying changes …'}
        {problem !== undefined && `The search failed. ${problem}`}
        {isDone &&
          problem === undefined &&
          (found.length > 0
            ? `The objective then holds: ${objective}.${found.every(({ isShown }) => isShown) ? '' : ' “Probably”: the estimates meet it, but the runs were too few to decide.'}`
            : `None of the single changes that were tried meets the objective: ${objective}.`)}
      </p>
    </div>
  )
}

function changeInWords({ study: { model } }: Setting, { parameter, value }: Enough): string {
  const words = valueInWords(model, parameter, value)
  // The name of a policy alone does not say what it is a policy of.
  const isBare = model.parameters[parameter]!.kind === 'choice' && !words.includes(' ')
  return isBare ? `${parameterLabel(model, parameter)}: ${words}` : withCapital(words)
}

function Met({ shown: { setting, objective, diagnosis, summary } }: { readonly shown: Examined }) {
  const { model } = setting.study
  // As in the table of results, which pools a percentile over the runs. A metric that drifts has no estimate there.
  const valueOf = (name: string): number => {
    const { estimate } = summary.find(({ metric }) => metric === name)!
    return Number.isNaN(estimate) ? diagnosis.seen.responses[name]! : estimate
  }
  return (
    <div>
      <h2>Every run meets the objective</h2>
      {objective.conditions.length === 0 && <code>{objective.until.text}</code>}
      <ul>
        {objective.conditions.map((one) => (
          <li key={one.metric + one.relation} class="met">
            {metricLabel(model, one.metric)} <strong>{metricAmount(model, one.metric, valueOf(one.metric))}</strong>
            <small class="quiet">Objective: {boundInWords(model, one)}</small>
          </li>
        ))}
      </ul>
    </div>
  )
}

type Found = Enough | (Redrawing & Pick<Enough, 'isShown'>)

/** The remedies of a setting, as far as they have been tried. */
interface Remedies {
  /** After the runs without its faults. */
  readonly diagnosis?: Shortfall['diagnosis']
  readonly found: readonly Found[]
  readonly isDone: boolean
  readonly problem?: string
}

const none: Remedies = { found: [], isDone: false }

/** Milliseconds between two looks at whether a pause is over. */
const pace = 200

/**
 * Tries remedies in the background, and stops when it is given another shortfall or none.
 * @param isPaused while the reader waits for other runs, which then have the processors to themselves
 */
function useEnough(shortfall: Examined | undefined, isPaused: boolean, redrawings?: () => Redrawing[]): Remedies {
  const paused = useRef(isPaused)
  paused.current = isPaused
  const [latest, setLatest] = useState<Remedies & { readonly of?: Shortfall }>(none)
  useEffect(() => {
    if (shortfall === undefined) return
    const stop = new AbortController()
    let state = none
    const show = (news: Partial<Remedies>): void => {
      state = { ...state, ...news }
      if (!stop.signal.aborted) setLatest({ ...state, of: shortfall })
    }
    const optionsFor = ({ content }: { readonly content: object }) => {
      const executor: Executor = {
        async *execute(specs, signal) {
          while (paused.current && !stop.signal.aborted) await new Promise((resolve) => setTimeout(resolve, pace))
          yield* webWorkers(JSON.stringify(content), 'background').execute(specs, signal)
        },
      }
      return { executor, signal: stop.signal }
    }
    const search = async (): Promise<void> => {
      const { findEnough, tryFaults } = await import('../../../capacity/diagnose/trials.ts')
      const [study, content] = await withOwnFactors(shortfall.setting)
      const options = optionsFor({ content })
      const tested = await tryFaults({ ...shortfall, study }, options)
      show({ diagnosis: tested.diagnosis })
      for (const some of [enoughRedrawings(redrawings?.() ?? [], tested, optionsFor), findEnough(tested, options)])
        for await (const enough of some) show({ found: [...state.found, enough] })
      show({ isDone: true })
    }
    search().catch((error: Error) => show({ isDone: true, problem: error.message }))
    return () => stop.abort()
  }, [shortfall])
  return latest.of === shortfall ? latest : none
}
