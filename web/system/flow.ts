import type { Recording, WireRecording } from '../../experiments/explorer/recording/recording.ts'
import { intervalAt, readerAt, type Time } from './moment.ts'

const kinds = ['calls', 'repeated', 'answers', 'failures', 'late'] as const

/** Each in 1/s: see `WireRecording`. */
export type Flow = Readonly<Record<(typeof kinds)[number], number>>

/** Intervals that a rate is the mean of at most, and the standard deviations of a Poisson count that chance explains. */
const longest = 8
const byChance = 2.5

const flowOf = (rateOf: (kind: keyof Flow) => number): Flow =>
  Object.fromEntries(kinds.map((kind) => [kind, rateOf(kind)])) as Flow

/**
 * The rates on a wire. At a moment they include the intervals before it for as long as these differ only by chance: a steady
 * load reads steady, and a change shows at once.
 */
export function flowAt(recording: Recording, wire: WireRecording, time: Time): Flow {
  if (time === 'average') return flowOf((kind) => readerAt(recording, time)(wire[kind]))
  const { ends } = recording
  const lengthOf = (i: number): number => ends[i]! - (ends[i - 1] ?? 0)
  const last = intervalAt(recording, time)
  let flow = flowOf((kind) => wire[kind][last]!)
  let span = lengthOf(last)
  for (let i = last - 1; i >= 0 && i > last - longest; i--) {
    const [mean, before, length] = [flow, span, lengthOf(i)]
    const differs = (kind: keyof Flow): boolean => {
      const [seen, expected] = [wire[kind][i]! * length, mean[kind] * length]
      return Math.abs(seen - expected) > byChance * Math.sqrt((seen + expected) / 2)
    }
    if (kinds.some(differs)) break
    span += length
    flow = flowOf((kind) => (mean[kind] * before + wire[kind][i]! * length) / (before + length))
  }
  return flow
}
