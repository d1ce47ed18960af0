import { useRef, useState } from 'preact/hooks'
import type { DrawnPart } from '../../analysis/record.ts'
import { layOut } from '../../analysis/report/graph-layout.ts'
import { arrowsOf, kindOf, widthOf } from '../../analysis/report/system-drawing.ts'

const height = 50

interface CanvasProps {
  readonly parts: readonly DrawnPart[]
  /** Whether a part can call others. */
  readonly isCaller: (part: DrawnPart) => boolean
  readonly selected: string | undefined
  readonly onSelect: (name: string) => void
  /** An arrow was drawn from one part to another. */
  readonly onWire: (from: string, to: string) => void
  readonly onRemove: (name: string) => void
}

/** An arrow that follows the pointer. */
interface Wire {
  readonly from: string
  readonly x: number
  readonly y: number
}

const placed = (left: number, top: number, width: number, height: number): string =>
  `left: ${left}px; top: ${top}px; width: ${width}px; height: ${height}px`

/** The parts as buttons, and arrows to those that they call, which can be drawn from the knob of one to another. */
export function Canvas({ parts, isCaller, selected, onSelect, onWire, onRemove }: CanvasProps) {
  const paper = useRef<HTMLDivElement>(null)
  const [wire, setWire] = useState<Wire | undefined>()
  if (parts.length === 0) return <p class="canvas">Nothing to draw yet. Add clients and a service.</p>
  const arrows = arrowsOf(parts)
  const boxes = parts.map((part) => ({ name: part.name, width: widthOf(part) + 8, height }))
  const drawn = layOut(boxes, arrows, 'down')
  const pulled = (from: string, { clientX, clientY }: PointerEvent): void => {
    const { left, top } = paper.current!.getBoundingClientRect()
    setWire({ from, x: clientX - left, y: clientY - top })
  }
  const dropped = (from: string, { clientX, clientY }: PointerEvent): void => {
    setWire(undefined)
    const box = document.elementFromPoint(clientX, clientY)?.closest<HTMLElement>('[data-part]')
    const to = box?.dataset['part']
    if (to !== undefined && to !== from) onWire(from, to)
  }
  return (
    <div class="canvas">
      <div class="paper" ref={paper} style={placed(0, 0, drawn.width, drawn.height + 12)}>
        <svg width={drawn.width} height={drawn.height + 12} aria-hidden="true">
          <marker id="wire" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="7" markerHeight="7" orient="auto">
            <path d="M0 0L8 4L0 8z" />
          </marker>
          {drawn.arrows.map((corners, i) => (
            <polyline key={i} class={arrows[i]!.kind} points={corners.join(' ')} marker-end="url(#wire)" />
          ))}
          {wire && (
            <polyline class="pulled" points={`${knobOf(wire.from)} ${wire.x},${wire.y}`} marker-end="url(#wire)" />
          )}
        </svg>
        {boxes.map(({ name, width }, i) => {
          const [x, y] = drawn.boxes.get(name)!
          return (
            <div key={name} class="part" data-part={name} style={placed(x - width / 2, y - height / 2, width, height)}>
              <button
                type="button"
                aria-pressed={name === selected}
                onClick={() => onSelect(name)}
                onKeyDown={({ key }) => key === 'Delete' && onRemove(name)}
              >
                <strong>{name}</strong>
                <span>{kindOf(parts[i]!)}</span>
              </button>
              {isCaller(parts[i]!) && (
                <i
                  class="knob"
                  title="Drag to the part that it calls"
                  onPointerDown={(event) => {
                    event.currentTarget.setPointerCapture(event.pointerId)
                    pulled(name, event)
                  }}
                  onPointerMove={(event) => wire && pulled(name, event)}
                  onPointerUp={(event) => wire && dropped(name, event)}
                  onPointerCancel={() => setWire(undefined)}
                />
              )}
            </div>
          )
        })}
      </div>
    </div>
  )

  function knobOf(name: string): string {
    const [x, y] = drawn.boxes.get(name)!
    return `${x},${y + height / 2}`
  }
}
