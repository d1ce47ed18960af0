import './chart.css'
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'

import { type Figure, isJoined, type Line } from './figure.ts'
import { gutter, type LaidOut, laidOut } from './layout.ts'
import { dashOf, hasMarkers, Marker } from './marks.tsx'
import { Panel } from './panel.tsx'

/** A figure at the width that there is, in the type and colours of the page. */
export function Chart({ figure }: { readonly figure: Figure }) {
  const box = useRef<HTMLDivElement>(null)
  const [width, setWidth] = useState(0)
  useLayoutEffect(() => {
    const measure = (): void => setWidth(Math.floor(box.current?.clientWidth ?? 0))
    const observer = new ResizeObserver(measure)
    observer.observe(box.current!)
    measure()
    return () => observer.disconnect()
  }, [])
  const panels = useMemo(() => (width === 0 ? [] : laidOut(figure, width)), [figure, width])
  return (
    <div class="chart" ref={box}>
      <div class="panels" style={{ columnGap: `${gutter}px` }}>
        {panels.map((panel, i) => (
          <div key={i} style={{ width: `${panel.frame.width}px` }}>
            {panels.length > 1 && <h3>{panel.frame.yAxis.title}</h3>}
            <Panel {...panel} />
          </div>
        ))}
      </div>
      {panels.length > 0 && <Legend figure={figure} panels={panels} />}
    </div>
  )
}

function Legend({ figure, panels }: { readonly figure: Figure; readonly panels: readonly LaidOut[] }) {
  const lines = figure.sheets.flatMap((sheet) => sheet.lines)
  const own = panels[0]!.labels ? [] : lines.filter(({ role, label }) => role !== 'earlier' && label !== '')
  const named = own.filter((line, i) => own.findIndex(({ label }) => label === line.label) === i)
  const roleOf = ({ label }: Line): string =>
    own.some((line) => line.label === label && line.role === 'current') ? 'current' : 'other'
  const marked = panels.find(
    ({ sheet: { here }, frame }) => here !== undefined && Math.abs(frame.xAxis.place(here) - 0.5) <= 0.5,
  )?.sheet
  const isDot =
    figure.isPoint &&
    marked?.lines.some(
      ({ role, dots }) => role === 'current' && dots.some(({ x, y }) => x === marked.here && y !== Infinity),
    )
  const entry = (label: string, role: string, marks: preact.ComponentChildren) => (
    <li key={label} class={role}>
      <svg width={26} height={14} aria-hidden="true">
        <g class={`line ${role}`}>{marks}</g>
      </svg>
      {label}
    </li>
  )
  const sample = (line: Line, style: number) => (
    <>
      {isJoined(figure) && (
        <path
          class="curve"
          d="M0 7h26"
          stroke-dasharray={hasMarkers(figure, line) || roleOf(line) === 'current' ? undefined : dashOf(style)}
        />
      )}
      {hasMarkers(figure, line) && <Marker at={[13, 7]} style={style} />}
    </>
  )
  const earlier = lines.find(({ role }) => role === 'earlier')
  return (
    <ul class="legend">
      {named.map((line) => entry(line.label, roleOf(line), sample(line, line.style)))}
      {earlier && lines[0]!.label === '' && entry('this sweep', lines[0]!.role, sample(lines[0]!, 0))}
      {earlier && entry('published', 'earlier', sample(earlier, 0))}
      {lines.some(({ theory }) => theory.length > 0) && entry('closed form', '', <path class="theory" d="M0 7h26" />)}
      {marked &&
        entry(
          'this setting',
          '',
          isDot ? <circle class="here" cx={13} cy={7} r={5.5} /> : <path class="between" d="M13 0v14" />,
        )}
    </ul>
  )
}
