import { useMemo } from 'preact/hooks'
import { largest } from '../../analysis/extremes.ts'
import { metricLabel } from '../words.ts'
import { Hatching, namesOf, TimeAxis } from './axes.tsx'
import type { Clock } from './clock.ts'
import { Notes } from './notes.tsx'
import type { Outcome } from './outcome.ts'
import { PlayHead, Readout } from './play-head.tsx'
import { areaPath, gutter, linePath, stretchesOf, valueAxis } from './scales.ts'
import { observed } from './series.ts'
import type { Shown } from './use-shown.ts'

interface PanelProps {
  readonly shown: Shown
  readonly metric: string
  readonly outcome: Outcome | undefined
  readonly clock: Clock
  readonly width: number
  /** Of the plot alone, px. */
  readonly height: number
  /** The first names the disturbances, the last has the axis of time. */
  readonly isFirst: boolean
  readonly isLast: boolean
  /** What stands at the right of its name. */
  readonly remark: string
}

/** One metric over the whole run: thick for the run that is shown, thin for the others, dashed for the baseline. */
export function Panel({ shown, metric, outcome, clock, width, height, isFirst, isLast, remark }: PanelProps) {
  const { runs, before, setting, isChanged } = shown
  const run = runs[0]!
  const { model, horizon } = run
  const drawn = useMemo(() => {
    const all = [...runs, ...(before ? [before.run] : [])]
    const axis = valueAxis(model, metric, largest(all.flatMap(({ series }) => observed(series[metric] ?? []))))
    const x = (time: number): number => gutter + ((width - gutter) * Math.min(time, horizon)) / horizon
    const names = isFirst ? namesOf(run, x, width) : []
    const top = 8 + 15 * largest([0, ...names.map(({ row }) => row + 1)])
    const scales = { x, y: (value: number): number => top + height * (1 - value / axis.top) }
    const curves = all.map((one) => {
      const values = (one.series[metric] ?? []).map((value, i) => (i * one.step < horizon ? value : null))
      return stretchesOf(values, one.horizon, scales)
    })
    const plot = { left: gutter, top, width: width - gutter, height }
    const [main, others, dashed] = [curves[0]!, curves.slice(1, runs.length), curves[runs.length]]
    return { axis, names, scales, plot, main, others, dashed }
  }, [shown, metric, width, height, isFirst])
  const { axis, names, scales, plot, main, others, dashed } = drawn
  const bottom = plot.top + height
  const hasFailures = metric.endsWith('.success')
  const name = metricLabel(model, metric)
  const said = [
    `${name} over time`,
    ...names.map(({ text }) => text),
    outcome?.result,
    outcome?.detail?.replace(/\.$/, ''),
  ]
  const alternative = [...said, before && `Dashed: ${before.label}`].filter(Boolean).join('. ')
  const shares = height > 150 ? [0, 0.25, 0.5, 0.75, 1] : [0, 0.5, 1]
  return (
    <div class="panel">
      <p class="head">
        <strong>{name}</strong> <Readout {...{ clock, run, metric }} /> {remark && <span class="remark">{remark}</span>}
      </p>
      <div class="paper">
        <svg width={width} height={bottom + (isLast ? 24 : 6)} role="img" aria-label={alternative}>
          {hasFailures && <path class="bad-area" d={areaPath(main, plot.top)} />}
          <path class="good-area" d={areaPath(main, bottom)} />
          {shares.map((share) => {
            const y = scales.y(share * axis.top)
            return (
              <g key={share}>
                <line class={share === 0 ? 'base' : 'grid'} x1={gutter} x2={width} y1={y} y2={y} />
                {share % 0.5 === 0 && (
                  <text class="axis" x={gutter - 8} y={y + 4} text-anchor="end">
                    {axis.label(share * axis.top)}
                  </text>
                )}
              </g>
            )
          })}
          {isLast && <TimeAxis {...{ horizon, plot }} x={scales.x} />}
          <Hatching {...{ run, plot, names }} x={scales.x} />
          <path class="curve other" d={linePath(others.flat())} />
          {dashed && <path class="curve before" d={linePath(dashed)} />}
          <path key={setting.key} class={isChanged ? 'curve now drawn' : 'curve now'} d={linePath(main)} />
          <PlayHead {...{ clock, run, metric, scales, plot }} />
        </svg>
        <Notes
          {...{ outcome, plot, main, others, dashed, hasFailures }}
          label={isFirst ? before?.label : undefined}
          x={scales.x}
        />
      </div>
    </div>
  )
}
