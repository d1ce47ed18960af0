import { useState } from 'preact/hooks'
import { inWords } from '../../analysis/chart/text.ts'
import { parseExpression } from '../../experiments/study/expression/expression.ts'
import { Select } from '../select.tsx'
import type { Condition, Monitored } from '../../experiments/explorer/protocol.ts'
import { numberText } from '../words/estimates.ts'

interface StopConditionProps {
  readonly monitors: readonly Monitored[]
  readonly onChange: (condition: Condition | undefined) => void
}

/** What a text without names comes to, `200ms` or `95%`; NaN where it is no number. */
function numberIn(text: string): number {
  try {
    const value = parseExpression(text, []).evaluate({})
    return typeof value === 'number' ? value : NaN
  } catch {
    return NaN
  }
}

/** Where a run that plays is to stop: `servers.queue > 20`. */
export function StopCondition({ monitors, onChange }: StopConditionProps) {
  const [written, setWritten] = useState({ monitor: '', is: '>' as Condition['is'], text: '' })
  const { monitor, is, text } = written
  const change = (next: Partial<typeof written>): void => {
    const all = { ...written, ...next }
    setWritten(all)
    const value = numberIn(all.text)
    const isWhole = all.monitor !== '' && !Number.isNaN(value)
    onChange(isWhole ? { monitor: all.monitor, is: all.is, value } : undefined)
  }
  return (
    <div class="stop-condition" role="group" aria-label="Stop when">
      Stop when
      <Select aria-label="Monitor" value={monitor} onChoose={(name) => change({ monitor: name })}>
        <option value="">the run ends</option>
        {monitors.map(({ name }) => (
          <option key={name} value={name}>
            {inWords(name)}
          </option>
        ))}
      </Select>
      {monitor !== '' && (
        <>
          <Select aria-label="Comparison" value={is} onChoose={(sign) => change({ is: sign as Condition['is'] })}>
            <option value=">">is more than</option>
            <option value="<">is less than</option>
            <option value="=">is</option>
          </Select>
          <input
            type="text"
            size={6}
            aria-label="Value"
            value={text}
            aria-invalid={text.trim() !== '' && Number.isNaN(numberIn(text))}
            onInput={({ currentTarget }) => change({ text: currentTarget.value })}
          />
          <span>Now: {numberText(monitors.find(({ name }) => name === monitor)?.value ?? NaN, 4)}</span>
        </>
      )}
    </div>
  )
}
