import { useId, useState } from 'preact/hooks'
import type { Setting } from '../setting/setting.ts'
import { largest, smallest } from '../../../../models/framework/values/extremes.ts'
import type { Probe } from '../../../capacity/search/boundary.ts'
import { figure } from '../words/amounts.ts'
import { withCapital } from '../../../../analysis/chart/text.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { isShare, metricLabel } from '../words.ts'
import { commandOf, modelAlone, type LimitQuestion } from './breaking-point.ts'
import {
  boundAsText,
  type Condition,
  objectiveInWords,
  readBound,
  relationInWords,
  textOfConditions,
  usualObjective,
} from './objective.ts'
import type { LimitSearch } from './use-limit.ts'
import { type Load, loadInWords, loadsOf } from './load.ts'
import './limit.css'

/** Factor on the size of the runs with each request to search further. */
const further = 8

/** The question, and its answer in one sentence. */
export function WhereItBreaks({ setting, search }: { readonly setting: Setting; readonly search: LimitSearch }) {
  const { question, state } = search
  if (question === undefined) return null
  const isSearching = state?.is === 'searching'
  const { model } = setting.study
  return (
    <section class="limit" aria-label="Where it breaks">
      <button type="button" class="button" onClick={isSearching ? search.stop : () => search.start()}>
        {isSearching ? (
          <>
            Searching … <span class="stop">Stop</span>
          </>
        ) : (
          'Where does it break?'
        )}
      </button>
      {isSearching && (
        <>
          <progress aria-label="Search" value={shareDone(state.probes)} />
          <p class="quiet">{tellProgress(state.asked.load, state.probes)}</p>
        </>
      )}
      <p role="status">
        {state?.is === 'stopped' && 'The search was stopped.'}
        {state?.is === 'done' && (
          <>
            {state.text.before}
            <strong>{state.text.number}</strong>
            {state.text.after}
          </>
        )}
      </p>
      {state?.is === 'failed' && <p role="alert">The search failed. {state.problem}</p>}
      {state?.is === 'done' && state.answer.isCutShort && state.text.value === undefined && (
        <button type="button" class="button plain" onClick={() => search.start(further * state.effort)}>
          Search higher loads (slower)
        </button>
      )}
      <details>
        <summary>Objective: {objectiveInWords(model, question.objective)}</summary>
        <QuestionFields {...{ question, search }} />
        <p class="quiet">
          A queue that keeps growing also misses the objective. ± reaches to the loads that are shown to meet and to
          miss it. The same search on the command line
          {modelAlone(setting) === undefined && ', with the saved study file'}:
        </p>
        <code>{commandOf(state?.is === 'done' ? state.answer : question)}</code>
      </details>
    </section>
  )
}

/** Where a search stands: `Between 60 and 120 requests per second …`. */
function tellProgress(load: Load, probes: readonly Probe[]): string {
  const [good = [], bad = []] = [true, false].map((side) =>
    probes.filter(({ holds }) => holds === side).map(({ value }) => value),
  )
  if (probes.length === 0) return `Trying ${loadInWords(load, load.now)}.`
  if (bad.length === 0) return `It seems to hold at ${loadInWords(load, largest(good))}.`
  if (good.length === 0) return `It seems to fail at ${loadInWords(load, smallest(bad))}.`
  const ends = [largest(good), smallest(bad)]
  return `Between ${figure(smallest(ends))} and ${loadInWords(load, largest(ends))} so far.`
}

/** About the share of a search that is done: most try a dozen loads, and some several times as many. */
const shareDone = ({ length }: readonly Probe[]): number => length / (length + 6)

/** The bounds of the objective and, where there are several, the load that is raised. */
function QuestionFields({ question, search }: { readonly question: LimitQuestion; readonly search: LimitSearch }) {
  const { setting, load, objective } = question
  const { model } = setting.study
  const loads = loadsOf(setting)
  const change = (i: number, changed: Condition): void =>
    search.choose({ objective: textOfConditions(model, objective.conditions.with(i, changed)) })
  return (
    <>
      {objective.conditions.map((condition, i) => (
        <Bound
          key={`${condition.metric}${condition.relation}`}
          {...{ model, condition }}
          onChange={(bound) => change(i, { ...condition, bound })}
        />
      ))}
      {objective.until.text !== usualObjective(setting)?.until.text && (
        <button
          type="button"
          class="button plain"
          onClick={() => search.choose({ objective: undefined, used: undefined })}
        >
          Reset the objective
        </button>
      )}
      {loads.length > 1 && (
        <label class="load">
          Load to raise
          <select value={load.parameter} onChange={({ currentTarget }) => search.choose({ load: currentTarget.value })}>
            {loads.map(({ parameter, words }) => (
              <option key={parameter} value={parameter}>
                {withCapital(words)}
              </option>
            ))}
          </select>
        </label>
      )}
    </>
  )
}

interface BoundProps {
  readonly model: Model
  readonly condition: Condition
  readonly onChange: (bound: number) => void
}

function Bound({ model, condition, onChange }: BoundProps) {
  const id = useId()
  const { metric } = condition
  const present = boundAsText(model, condition)
  /** What is being typed, and whether it has been refused. */
  const [typed, setTyped] = useState<{ readonly text: string; readonly isWrong?: true }>()
  const take = (text: string): void => {
    // Beside a share in per cent, a bare 95 is not meant as a ratio.
    const bound = readBound(model, metric, isShare(model, metric) && Number(text) > 1 ? `${text}%` : text)
    setTyped(bound === undefined ? { text, isWrong: true } : undefined)
    if (bound !== undefined) onChange(bound)
  }
  return (
    <>
      <label>
        {metricLabel(model, metric)} {relationInWords(condition)}
        <input
          type="text"
          value={typed?.text ?? present}
          aria-invalid={typed?.isWrong}
          aria-describedby={typed?.isWrong && id}
          onInput={({ currentTarget }) => setTyped({ text: currentTarget.value })}
          onChange={({ currentTarget }) => take(currentTarget.value)}
        />
      </label>
      {typed?.isWrong && (
        <p role="alert" id={id}>
          Expected {isShare(model, metric) ? 'a share from 0 to 100%' : 'a value of 0 or more'}, such as {present}.
        </p>
      )}
    </>
  )
}
