import type { NamedColumn } from '../data/data-column.ts'
import { tellOfFile } from '../data/input-texts.ts'
import { formatQuantity, roundedQuantity } from '../values/quantity.ts'

/** Lengths of intervals to choose from, s. */
const lengths = [1, 10, 60, 300, 900, 3600]
/** Of so many Poisson arrivals, chance makes a count differ by a tenth. */
const fewestInInterval = 100
const mostIntervals = 1_000_000

/**
 * The arrival rate in each whole interval of a log of requests, from its first request on.
 * @param given length of the intervals, s; default: the shortest whose counts are more than noise
 * @throws RangeError where the log is shorter than one interval
 */
export function countedArrivals({ path, column }: NamedColumn, given?: number): { rates: number[]; interval: number } {
  const times = column.cells.map(({ text }) => Number(text))
  const length = times.at(-1)!
  const fitting = lengths.filter((one, i) => i === 0 || one <= length / 4)
  const interval = given ?? fitting.find((one) => (times.length * one) / length >= fewestInInterval) ?? fitting.at(-1)!
  // The last request comes a little before the end of the time that the log covers.
  const count = Math.floor(length / interval + 0.02)
  const shown = formatQuantity(interval, 's')
  if (count < 1 || count > mostIntervals)
    throw new RangeError(
      `${path} covers ${roundedQuantity(length, 's')}; expected 1 to ${mostIntervals} intervals of ${shown}`,
    )
  if (given === undefined)
    tellOfFile(`${path}: requests are counted per ${shown}; for other intervals write profile(${path}, 5min).`)
  const counts = new Float64Array(count)
  for (const time of times) if (time < count * interval) counts[Math.floor(time / interval)]!++
  return { rates: Array.from(counts, (arrivals) => arrivals / interval), interval }
}
