import { Counter, type Monitor, type Simulation, TimeWeighted } from '../../../../engine/index.ts'

/** One value for each interval of a run so far; NaN where there is none. */
export interface Statistic {
  readonly name: string
  /** A metric of the model, the mean level of a monitor, or the rate of a counter in 1/s. */
  readonly kind: 'metric' | 'level' | 'rate'
  readonly values: readonly number[]
}

/** Monitors that are listed at most: a model of a thousand machines has several for each. */
const most = 40

/** Whether a statistic has two different values. */
export function changes({ values }: Pick<Statistic, 'values'>): boolean {
  const known = values.filter((value) => !Number.isNaN(value))
  // The mean of a constant level differs in its last digits.
  return known.some((value) => Math.abs(value - known[0]!) > 1e-9 * Math.abs(value))
}

const totalOf = (monitor: Monitor): number =>
  monitor instanceof TimeWeighted ? monitor.lifetimeIntegral : monitor instanceof Counter ? monitor.count : NaN

/** Collects the metrics, messages, levels and counts of a run, interval by interval. */
export class Samples {
  private readonly sim: Simulation
  private readonly metrics = new Map<string, number[]>()
  private readonly monitors = new Map<Monitor, { readonly values: number[]; before: number }>()
  private readonly sent = { name: 'messages sent', count: 0, values: [] as number[] }
  private readonly lost = { name: 'messages lost', count: 0, values: [] as number[] }
  private count = 0

  constructor(sim: Simulation) {
    this.sim = sim
    sim.messageObserver = {
      message: (_carrier, _from, _to, _sentAt, _arrivesAt, fate) => {
        this.sent.count++
        if (fate !== 'arrives') this.lost.count++
      },
    }
  }

  /**
   * An interval has ended.
   * @param length its length, s
   */
  add(metrics: Readonly<Record<string, number | null>>, length: number): void {
    // A run can make a monitor, and first have a metric, at any time.
    const none = (): number[] => Array.from({ length: this.count }, () => NaN)
    for (const name of Object.keys(metrics)) if (!this.metrics.has(name)) this.metrics.set(name, none())
    for (const monitor of this.sim.monitors)
      if (!this.monitors.has(monitor) && !Number.isNaN(totalOf(monitor)))
        this.monitors.set(monitor, { values: none(), before: 0 })
    for (const [name, values] of this.metrics) values.push(metrics[name] ?? NaN)
    for (const [monitor, { values, before }] of this.monitors) {
      const added = totalOf(monitor) - before
      // The warm-up has ended within the interval, and the count before that is gone.
      values.push(added < 0 && monitor instanceof Counter ? NaN : added / length)
    }
    for (const one of [this.sent, this.lost]) {
      one.values.push(one.count / length)
      one.count = 0
    }
    this.count++
  }

  /** The next interval begins. */
  begin(): void {
    for (const [monitor, one] of this.monitors) one.before = totalOf(monitor)
  }

  /** All metrics, and the monitors that change; those of numbered copies come last. */
  get statistics(): Statistic[] {
    const isCopy = ({ name }: Statistic): number => Number(/\d/.test(name))
    const monitors = [...this.monitors]
      .map(([one, { values }]): Statistic => ({
        name: one.name,
        kind: one instanceof Counter ? 'rate' : 'level',
        values,
      }))
      .filter(changes)
      .toSorted((a, b) => isCopy(a) - isCopy(b))
    const metrics = [...this.metrics].map(([name, values]): Statistic => ({ name, kind: 'metric', values }))
    const messages = [this.sent, this.lost].map(({ name, values }): Statistic => ({ name, kind: 'rate', values }))
    return [...metrics, ...messages.filter(changes), ...monitors.slice(0, most)]
  }
}
