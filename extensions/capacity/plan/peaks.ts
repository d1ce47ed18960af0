/** The peaks of the loads of a setting, and when they happen. */
import { largest } from '../../../models/framework/values/extremes.ts'
import { isPattern } from '../../../models/framework/parameters/arrivals/arrival-kinds.ts'
import type { Values } from '../../../models/framework/model/load.ts'
import { isChanging } from '../../../models/framework/parameters/arrivals/population.ts'
import { roundedQuantity } from '../../../models/framework/values/quantity.ts'
import type { Window } from '../../../models/framework/run-length/sufficient-window.ts'
import { loadsIn } from '../../../models/framework/parameters/widened.ts'

const time = (seconds: number): string => roundedQuantity(seconds, 's', 4)

/** A peak of the load, and when it lasts, s. */
interface Peak {
  readonly what: string
  readonly from: number
  readonly to: number
}

/** Whether the measurement window covers at least half of a peak, or the peak fills a tenth of the window. */
export function isMeasured({ from, to }: Peak, { warmUp, horizon }: Window): boolean {
  return Math.min(to, horizon) - Math.max(from, warmUp) >= Math.min((to - from) / 2, (horizon - warmUp) / 10)
}

/** A load that changes by the clock. */
interface ChangingLoad {
  readonly name: string
  /** Infinity unless it repeats, s. */
  readonly period: number
  readonly highest: number
  /** The times of its highest value, in its first cycle. */
  readonly peaks: readonly Peak[]
}

/** The parameters whose number of clients or arrival rate follows a fixed schedule, each with its peaks. */
export function changingLoads(resolved: Values): ChangingLoad[] {
  return loadsIn(resolved).flatMap(([name, value]) => {
    const load = isChanging(value) ? value.clients : isPattern(value) && !value.isDrawn ? value.rates : undefined
    if (load === undefined || load.changes.length < 2) return []
    const { period } = load
    const changes = load.changes.filter(([, level], i) => level !== load.changes[i - 1]?.[1])
    const highest = largest(changes.map(([, level]) => level))
    const peaks = changes.flatMap(([from, level], i) =>
      level === highest
        ? { what: `the peak of ${name} at ${time(from)}`, from, to: changes[i + 1]?.[0] ?? period }
        : [],
    )
    return { name, period, highest, peaks }
  })
}
