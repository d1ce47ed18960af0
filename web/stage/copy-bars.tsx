import { largest } from '../../analysis/extremes.ts'
import { average } from '../../analysis/statistics/moments.ts'
import { median } from '../../experiments/questions/explain/story.ts'
import type { Picture } from '../catalogue.ts'
import type { Baseline, Setting } from '../setting/setting.ts'
import { copiesAt, type CopyLoad } from '../system/moment.ts'
import { useRecording } from '../system/use-recording.ts'
import { partLabel } from '../words.ts'
import { perCent, quantity } from '../words/amounts.ts'
import { meanText } from './bars.tsx'
import { valueAxisOf } from './scales.ts'

interface CopyBarsProps {
  readonly setting: Setting
  readonly baseline: Baseline | undefined
  readonly picture: Extract<Picture, { copies: string }>
}

/** From this utilisation on a copy is full. */
const full = 0.97

/** The load of each copy of a part after the warm-up. The baseline's is dashed, where it has as many copies. */
export function CopyBars({ setting, baseline, picture: { copies: part, show } }: CopyBarsProps) {
  const [now, before] = [useRecording(setting), useRecording(baseline)]
  const copies = now.recording ? copiesAt(now.recording, part, 'average') : []
  if (copies.length === 0) return <div class="stage-bars waiting" />
  const earlier = baseline && before.recording && !before.isOld ? copiesAt(before.recording, part, 'average') : []
  const dashed = earlier.length === copies.length ? earlier : []
  const valueOf = (copy: CopyLoad): number => copy[show] ?? 0
  const text = (value: number): string => (show === 'calls' ? quantity(value, '1/s') : perCent(value))
  const axis = valueAxisOf(show === 'calls' ? '1/s' : '%', largest([...copies, ...dashed].map(valueOf)))
  const [name, values] = [partLabel(part), copies.map(valueOf)]
  const most = copies[values.indexOf(largest(values))]!
  const ofAll = (calls: number): string => perCent(calls / (average(values) * values.length) || 0)
  const result =
    show === 'utilisation'
      ? `${name} ${most.number} is ${text(valueOf(most))} busy, the median one ${text(median(values))}`
      : most.calls > 1.5 * median(values)
        ? `${name} ${most.number} gets ${ofAll(most.calls)} of all calls`
        : `None gets more than ${ofAll(most.calls)} of all calls`
  const title = `${name}: ${show === 'calls' ? 'calls per second to' : 'utilisation of'} each of ${copies.length}`
  const height = (value: number): string => `${(100 * value) / axis.top}%`
  const every = copies.length <= 16 ? 1 : Math.ceil(copies.length / 8)
  const badness = (copy: CopyLoad): number =>
    show === 'calls' ? Math.min(1, copy.failed / (copy.calls || 1)) : Number(valueOf(copy) >= full)
  const keys = [
    copies.some((copy) => badness(copy) > 0.01) && (show === 'calls' ? 'Hatched: failed' : 'Hatched: full'),
    dashed.length > 0 && `Dashed: ${baseline!.label}`,
  ]
  return (
    <div class={now.isOld ? 'stage-bars old' : 'stage-bars'} aria-busy={now.isOld}>
      <p class="head">
        <strong>{title}</strong> {meanText(now.recording!.warmUp, now.recording!.ends.at(-1)!)}
        <span class="aside">{keys.filter(Boolean).join('. ')}</span>
      </p>
      <p class="result">{result}</p>
      <div class="columns" role="img" aria-label={`${title}. ${result}`} data-top={axis.label(axis.top)}>
        {copies.map((copy, i) => (
          <div
            key={copy.number}
            title={`${name} ${copy.number}: ${text(valueOf(copy))}`}
            data-number={copy.number % every === 0 ? copy.number : undefined}
          >
            <i style={{ height: height(valueOf(copy)) }} />
            {badness(copy) > 0.01 && <i class="bad" style={{ height: height(badness(copy) * valueOf(copy)) }} />}
            {dashed[i] && <i class="before" style={{ height: height(valueOf(dashed[i])) }} />}
          </div>
        ))}
      </div>
    </div>
  )
}
