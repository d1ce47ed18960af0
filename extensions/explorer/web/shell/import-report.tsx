import type { PercentileError } from '../../../import/traces/errors.ts'
import type { ImportResult } from '../../../import/traces/import.ts'
import { capacityTexts, unseenLimits } from '../../../../experiments/study/imported.ts'
import { save } from '../save.ts'
import { counted, duration, rate as perSecond, wholePerCent } from '../words/amounts.ts'

const verdicts = {
  fits: 'The imported model fits the traces, at their load.',
  undecided: 'Too few traces to tell whether the imported model fits.',
  'does not fit': 'The imported model does not fit the traces.',
}

function errorText({ recorded, simulated, error, fit }: PercentileError): string {
  const off = Number.isFinite(error) ? `${wholePerCent(Math.abs(error))} off, ` : ''
  return `${duration(recorded)} traced, ${duration(simulated)} simulated (${off}${fit})`
}

/** How far a study that was made of traces can be trusted. */
export function ImportReport(result: ImportResult) {
  const { text, fit, cause, requests, rate, comparisons, unmeasured, names, notes } = result
  const [overall, ...errors] = comparisons.map(({ name, p50, p99 }) => (
    <p key={name}>
      <code>{names[name] ?? name}</code>: p50 {errorText(p50)}; p99 {errorText(p99)}.
    </p>
  ))
  return (
    <section class="stage import-report small" aria-label="Import">
      <strong role={fit === 'fits' ? 'status' : 'alert'}>{[verdicts[fit], cause].join(' ').trim()}</strong>
      {overall}
      <p>
        Read {counted(requests, 'requests')}; the users send {perSecond(rate)}. {notes.join(' ')}
      </p>
      <p>
        <b>{capacityTexts(unmeasured).join(' ')}</b> {unseenLimits} Options such as --cpu need{' '}
        <a href="#docs/systems/traces">meanwhile import</a>.
      </p>
      <details>
        <summary>Errors of each endpoint, against the traces that were set aside</summary>
        {errors}
      </details>
      <button onClick={() => save('imported.yaml', 'text/yaml', text)}>Save the imported study</button>
    </section>
  )
}
