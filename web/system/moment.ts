import type { Recording, Series } from '../../experiments/explorer/recording/recording.ts'

/** A moment of a run, s; `average` for the mean after the warm-up. */
export type Time = number | 'average'

/** One copy of a part at some time. */
export interface CopyLoad {
  /** From 1. */
  readonly number: number
  /** From 0 to 1; undefined without a limited number of servers. */
  readonly utilisation: number | undefined
  /** Calls that arrive, 1/s. */
  readonly calls: number
  /** Calls that fail, 1/s. */
  readonly failed: number
}

/** The index of the interval that holds a time. */
export function intervalAt({ ends }: Recording, time: number): number {
  const index = ends.findIndex((end) => time < end)
  return index < 0 ? ends.length - 1 : index
}

/** What reads the series of a recording at a time. */
export function readerAt(recording: Recording, time: Time): (series: Series) => number {
  if (time !== 'average') {
    const index = intervalAt(recording, time)
    return (series) => series[index]!
  }
  const { ends, warmUp } = recording
  const weights = ends.map((end, i) => (end <= warmUp ? 0 : (end - (ends[i - 1] ?? 0)) / (ends.at(-1)! - warmUp)))
  return (series) => series.reduce((sum, value, i) => sum + value * weights[i]!, 0)
}

/** The load of each copy of a part that exists at a time. */
export function copiesAt(recording: Recording, part: string, time: Time): CopyLoad[] {
  const read = readerAt(recording, time)
  return (recording.parts[part] ?? [])
    .filter(({ present }) => read(present) > 0)
    .map(({ number, servers, busy, calls, failed }) => ({
      number,
      utilisation: read(servers) > 0 ? Math.min(1, read(busy) / read(servers)) : undefined,
      calls: read(calls),
      failed: read(failed),
    }))
}
