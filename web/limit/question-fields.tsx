import { useId, useState } from 'preact/hooks'
import { withCapital } from '../../analysis/chart/text.ts'
import type { Model } from '../../models/definition.ts'
import { isShare, metricLabel } from '../words.ts'
import type { Question } from './breaking-point.ts'
import { loadsOf } from './load.ts'
import { boundAsText, type Condition, readBound, relationInWords, textOfConditions } from './objective.ts'
import type { LimitSearch } from './use-limit.ts'
import { usualObjective } from './usual-objective.ts'

/** The bounds of the objective and, where there are several, the load that is raised. */
export function QuestionFields({ question, search }: { readonly question: Question; readonly search: LimitSearch }) {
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
