import { largest } from '../../../../models/framework/values/extremes.ts'
import type { SequenceDiagram } from '../../../../models/framework/model/spectator.ts'
import { quantity } from '../words/amounts.ts'
import { arrowHead, Canvas, cross, line, type Paper, type Point } from './canvas.tsx'
import { toDigits } from '../../../../models/framework/values/numbers.ts'
import { between } from '../system/paths.ts'

/** CSS pixels from one lane to the next. */
const apart = 104

/** Lanes with arrows between them. Events are evenly spaced: to scale, a message would vanish beside a time-out. */
export function Sequence({ name, outcome, lanes, steps }: SequenceDiagram) {
  const rounded = (time: number): number => toDigits(time, 12)
  const times = [...new Set(steps.flatMap(({ start, end }) => [start, end].map(rounded)))].toSorted((a, b) => a - b)
  const draw = ({ pen, width, height, colours }: Paper): void => {
    const gutter = 12 + largest(lanes.map((lane) => pen.measureText(lane).width))
    const x = (time: number) => gutter + (times.indexOf(rounded(time)) * (width - gutter - 6)) / (times.length - 1 || 1)
    const y = (lane: number): number => 24 + lane * apart
    /** Where the text at each height ends. Words that would overlap it are left out. */
    const written = new Map<number, number>()
    const write = (text: string, [middle, base]: Point): void => {
      const length = pen.measureText(text).width
      const left = Math.max(0, Math.min(middle - length / 2, width - length))
      if (left < (written.get(base) ?? 0)) return
      written.set(base, left + length + 6)
      pen.clearRect(left, base - 11, length, 15)
      pen.fillText(text, left, base)
    }
    pen.fillStyle = colours.soft
    for (const time of times) write(quantity(time - times[0]!, 's'), [x(time), height - 4])
    for (const [i, lane] of lanes.entries()) {
      write(lane, [0, y(i) + 4])
      pen.fillRect(gutter, y(i), width, 1)
    }
    for (const { label, from, to, start, end, failed } of steps.toSorted((a, b) => a.start - b.start)) {
      const tail: Point = [x(start), y(from)]
      const head = between(tail, [x(end), y(to)], failed && from !== to ? 0.6 : 1)
      pen.strokeStyle = pen.fillStyle = failed ? colours.warn : colours.accent
      pen.lineWidth = from === to ? 7 : 1.5
      pen.beginPath()
      // A gap tells one activity from the next.
      line(pen, tail, from === to ? [head[0] - 2, head[1]] : head)
      if (from !== to && failed) cross(pen, head)
      else if (from !== to) arrowHead(pen, tail, head)
      pen.stroke()
      if (from === to) write(label, [(tail[0] + head[0]) / 2, y(from) + (from === 0 ? -10 : 18)])
      else write(label, between(tail, [x(end), y(to) + 12], 0.25))
    }
  }
  const words = steps.map(({ label, from, to, failed }) => (failed && from !== to ? `${label} lost` : label))
  return (
    <figure>
      <figcaption>
        <strong>{name}</strong> <span data-is="lost">lost</span> <span>time since it began, not to scale</span>
      </figcaption>
      <Canvas label={`${name}: ${words.join(', ')}`} height={lanes.length * apart - 36} draw={draw} />
      <p class="outcome">{times.length > 0 ? `Began at ${quantity(times[0]!, 's')}: ${outcome}.` : '…'}</p>
    </figure>
  )
}
