/** Marks on the estimates that are in doubt: a caret above one that is too low, and a ring around any other. */
import { doubtsIn, isTooLow } from '../doubts.ts'
import type { SummaryRow } from '../summary.ts'
import type { ChartData, ChartPoint, DoubtMark } from './chart-data.ts'
import type { Offset } from './measured-layers.ts'
import { type Figure, layer, type Spec } from './spec.ts'
import { ink } from './theme.ts'

/**
 * The flags `AT-MOST=x` and `AT-LEAST=x` bound a fraction. A bound closer than this to the estimate gets no mark,
 * because the marker of the point covers it.
 */
const visible = 0.01

export function doubtMarkOf({ estimate, flags, unit }: SummaryRow): { readonly doubt?: DoubtMark } {
  if (isTooLow({ flags, unit })) return { doubt: 'lower bound' }
  const isHidden = (flag: string): boolean =>
    flag.startsWith('AT-') && Math.abs(Number(flag.split('=')[1]) - estimate) < visible
  return doubtsIn(flags.filter((flag) => !isHidden(flag))).length > 0 ? { doubt: 'uncertain' } : {}
}

/** The marks that a chart has. */
export function doubtMarksIn({ panels }: ChartData): DoubtMark[] {
  const all = panels.flatMap(({ points, cells }) => [...points, ...cells])
  return (['lower bound', 'uncertain'] as const).filter((mark) => all.some(({ doubt }) => doubt === mark))
}

export function doubtLook(mark: DoubtMark, labelSize: number): Spec {
  const shape = mark === 'lower bound' ? 'M-0.8,0.45L0,-0.45L0.8,0.45' : 'circle'
  return { shape, size: labelSize * labelSize, fill: 'transparent', stroke: ink, strokeWidth: 0.7 }
}

export function doubtLayers({ data, grid }: Figure, points: readonly ChartPoint[], offset: Offset): Spec[] {
  return doubtMarksIn(data).flatMap((mark) =>
    data.series.flatMap((series, index) => {
      const mine = points.filter((point) => point.doubt === mark && point.series === series)
      const move = offset(index)
      const { labelSize } = grid.look
      const yOffset = mark === 'lower bound' ? -0.7 * labelSize : 0
      const look = { ...doubtLook(mark, labelSize), opacity: 1, yOffset, ...move.mark }
      return mine.length === 0 ? [] : [layer('point', look, mine, { ...move.encoding, color: { value: ink } })]
    }),
  )
}
