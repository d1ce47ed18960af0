import type { PlainValue } from '../../analysis/record.ts'
import { isShare, metricLabel, parameterLabel } from '../words.ts'
import { behind } from '../words/amounts.ts'
import { numberText } from '../words/estimates.ts'
import type { Figure, Line, Sheet } from './figure.ts'
import type { Dot } from './plot.ts'
import { dotText, levelText, metricUnit, ratioText } from './texts.ts'

/** What one curve has at a place of the x axis. */
export interface Reading {
  readonly line: Line
  readonly dot: Dot
  readonly text: string
  /** Against the curve of the present setting, where they differ beyond their intervals; else empty. */
  readonly ratio: string
  /** The closed form; empty where there is none. */
  readonly theory: string
}

/** The places of the x axis at which a panel has values, in order. */
export function stopsOf({ levels, x }: Figure, { lines }: Sheet): PlainValue[] {
  const all = new Set(lines.flatMap(({ dots }) => dots.map((dot) => dot.x)))
  return x.is === 'factor'
    ? levels.filter((level) => all.has(level))
    : [...all].toSorted((a, b) => Number(a) - Number(b))
}

export const xLabel = ({ model, x }: Figure): string =>
  x.is === 'time' ? 'Time' : (x.is === 'factor' ? parameterLabel : metricLabel)(model, x.name)

export function stopText({ model, x }: Figure, at: PlainValue): string {
  if (x.is === 'factor') return levelText(model, x.name, at)
  const { unit, factor } = metricUnit(model, x, [Number(at)])
  return numberText(Number(at) * factor, 4) + behind(unit)
}

export function readingsAt({ model, chart }: Figure, { lines }: Sheet, at: PlainValue): Reading[] {
  const dotOf = (dots: readonly Dot[]): Dot | undefined => dots.findLast(({ x }) => x === at)
  const current = lines.filter(({ role }) => role === 'current')
  const hasRatios = current.length === 1 && chart.kind !== 'box' && !isShare(model, current[0]!.metric.name)
  const base = hasRatios ? dotOf(current[0]!.dots) : undefined
  return lines.flatMap((line) => {
    const [dot, form] = [dotOf(line.dots), dotOf(line.theory)]
    if (dot === undefined) return []
    const ratio = base === undefined ? '' : ratioText(dot, base)
    const theory = form === undefined ? '' : dotText(model, line.metric, form)
    return { line, dot, text: dotText(model, line.metric, dot), ratio, theory }
  })
}
