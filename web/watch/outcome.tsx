import type { MetricDescription } from '../../analysis/record.ts'
import type { Model } from '../../models/definition.ts'
import { isShare, metricLabel } from '../words.ts'
import type { Frame } from '../../experiments/explorer/protocol.ts'
import { numberText, withUnit } from '../words/estimates.ts'

interface OutcomeProps {
  readonly frame: Frame
  readonly model: Model
  readonly metrics: readonly MetricDescription[]
}

/** What the run has found, once it is over: the row that it has in `runs.csv`. */
export function Outcome({ frame: { result }, model, metrics }: OutcomeProps) {
  if (result === undefined) return null
  return (
    <details open>
      <summary>Results of this run</summary>
      <table>
        <tbody>
          {metrics.map(({ name, doc, unit }) => (
            <tr key={name}>
              <th scope="row" title={doc}>
                {metricLabel(model, name)}
              </th>
              <td>
                <data value={result[name] ?? ''}>
                  {isShare(model, name) && typeof result[name] === 'number'
                    ? `${numberText(100 * result[name], 4)} %`
                    : withUnit(result[name] ?? NaN, unit)}
                </data>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  )
}
