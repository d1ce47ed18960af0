import type { ChartSpec } from './chart-spec.ts'

const notAboveZero = 'are not positive (log axis)'

/** Counts the values that a chart leaves out because they cannot be drawn. */
export class Gaps {
  readonly #chart: ChartSpec
  readonly #found = new Map<string, number>()

  constructor(chart: ChartSpec) {
    this.#chart = chart
  }

  /** Whether a value can be drawn; when it cannot, that is counted. */
  canDraw(metric: string, x: number | string, y: number): boolean {
    const reason = this.reason(x, y, metric)
    if (reason !== undefined) this.#found.set(reason, (this.#found.get(reason) ?? 0) + 1)
    return reason === undefined
  }

  /** Why a value cannot be drawn; nothing when it can. */
  reason(x: number | string, y: number, metric = ''): string | undefined {
    const { kind, xScale, yScale } = this.#chart
    return (
      gapReason(metric, y, yScale === 'log' && kind !== 'bar') ??
      (typeof x === 'number' ? gapReason(this.#chart.x, x, xScale === 'log') : undefined)
    )
  }

  /** One sentence for each kind of gap, and how many values a log axis has no place for. */
  told(): { warnings: string[]; offAxis: number } {
    const found = [...this.#found]
    return {
      warnings: found.map(([what, n]) => `Chart "${this.#chart.id}": ${what}, left as gaps: ${n}.`),
      offAxis: found.reduce((sum, [what, n]) => sum + (what.endsWith(notAboveZero) ? n : 0), 0),
    }
  }
}

function gapReason(name: string, value: number, isLog: boolean): string | undefined {
  if (!Number.isFinite(value)) return `missing values of ${name}`
  if (isLog && value <= 0) return `values of ${name} that ${notAboveZero}`
  return undefined
}
