import { noteTexts, overloadText, unsolved } from '../../../../experiments/study/design/formula-words.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import type { Formulas, PartNote } from '../../../../models/framework/solver/answer.ts'
import { metricLabel, partLabel } from '../words.ts'
import './by-formula.css'
import { Formula, hasAnswer } from './amount.tsx'
import { shownOf } from './summary-rows.ts'

interface ByFormulaProps {
  readonly model: Model
  /** Undefined until the solvers are loaded, and for a model that has none. */
  readonly formulas: Formulas | undefined
  /** The metrics that are shown, as far as they have a formula. */
  readonly metrics: readonly string[]
}

const inWords = (notes: readonly PartNote[]): PartNote[] =>
  notes.map((note) => ({ ...note, part: partLabel(note.part) }))

/** The answer that needs no run, with what it assumes and the parts that have no formula. */
export function ByFormula({ model, formulas, metrics }: ByFormulaProps) {
  if (formulas === undefined) return null
  const { values, bounds, assumptions, overloaded } = formulas
  const known = metrics.filter((metric) => hasAnswer(formulas, metric))
  const methods = new Set(known.map((metric) => (values[metric] ?? bounds[metric]!).method))
  const overload = overloadText({
    ...formulas,
    overloaded: overloaded.map((one) => ({ ...one, part: partLabel(one.part) })),
  })
  if (known.length === 0 && overload === undefined) return null
  return (
    <section class="by-formula" aria-labelledby="by-formula">
      <h2 id="by-formula">By formula, in the long run</h2>
      {known.length > 0 && (
        <dl>
          {known.map((metric) => (
            <div key={metric}>
              <dt>{metricLabel(model, metric)}</dt>
              <dd>
                <Formula
                  {...{ formulas, metric }}
                  shown={shownOf(model, metric, [(values[metric] ?? bounds[metric]!).value])}
                />
              </dd>
            </div>
          ))}
        </dl>
      )}
      {overload !== undefined && <p>No steady state: {overload.replaceAll(' %', '\u00A0%')}.</p>}
      {known.length > 0 && (
        <Notes
          summary={assumptions.length > 0 ? 'Methods and assumptions' : 'Methods'}
          texts={[
            `Solved by: ${[...methods].join('; ')}`,
            ...noteTexts(inWords([...assumptions, ...unsolved(formulas)])),
          ]}
        />
      )}
    </section>
  )
}

function Notes({ summary, texts }: { readonly summary: string; readonly texts: readonly string[] }) {
  return (
    <details>
      <summary>{summary}</summary>
      <ul>
        {texts.map((text) => (
          <li key={text}>{text}.</li>
        ))}
      </ul>
    </details>
  )
}
