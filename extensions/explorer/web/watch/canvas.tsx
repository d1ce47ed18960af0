import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'

const names = ['ink', 'soft', 'line', 'edge', 'accent', 'on-accent', 'warn', 'stage'] as const

/** Colours of the page, which differ between a dark and a light scheme. */
export type Colours = Readonly<Record<(typeof names)[number], string>>

/** What a picture is drawn on. */
export interface Paper {
  readonly pen: CanvasRenderingContext2D
  /** CSS pixels. */
  readonly width: number
  readonly height: number
  readonly colours: Colours
}

interface CanvasProps {
  /** What a screen reader says of it. */
  readonly label: string
  /** CSS pixels; it is as wide as there is room. */
  readonly height: number
  readonly draw: (paper: Paper) => void
  readonly onPick?: ((x: number, y: number, width: number) => void) | undefined
}

/** What the page's own properties say, which hold both schemes: the browser chooses when a property uses them. */
function coloursOf(canvas: HTMLCanvasElement): Colours {
  const { style } = canvas
  const found = names.map((name) => {
    style.color = `var(--${name})`
    return [name, getComputedStyle(canvas).color]
  })
  style.color = ''
  return Object.fromEntries(found) as Colours
}

/** A picture that is drawn again whenever there is something else to see. */
export function Canvas({ label, height, draw, onPick }: CanvasProps) {
  const canvas = useRef<HTMLCanvasElement>(null)
  const colours = useRef<Colours | undefined>(undefined)
  const [, setLooks] = useState(0)
  // A run that stands still has to be drawn again too when the page gets other colours or another width.
  useEffect(() => {
    const scheme = matchMedia('(prefers-color-scheme: dark)')
    const again = (): void => {
      colours.current = undefined
      setLooks((looks) => looks + 1)
    }
    const size = new ResizeObserver(again)
    size.observe(canvas.current!)
    scheme.addEventListener('change', again)
    return () => {
      size.disconnect()
      scheme.removeEventListener('change', again)
    }
  }, [])
  useLayoutEffect(() => {
    const { current } = canvas
    if (current === null) return
    const width = current.clientWidth
    const scale = devicePixelRatio
    if (current.width !== Math.round(width * scale) || current.height !== Math.round(height * scale)) {
      current.width = Math.round(width * scale)
      current.height = Math.round(height * scale)
    }
    const pen = current.getContext('2d')!
    pen.setTransform(scale, 0, 0, scale, 0, 0)
    pen.clearRect(0, 0, width, height)
    pen.font = '12px Inter, system-ui, sans-serif'
    draw({ pen, width, height, colours: (colours.current ??= coloursOf(current)) })
  })
  return (
    <canvas
      ref={canvas}
      role="img"
      aria-label={label}
      style={{ height }}
      onClick={onPick && ((event) => onPick(event.offsetX, event.offsetY, event.currentTarget.clientWidth))}
    />
  )
}

export type Point = readonly [x: number, y: number]

/** Adds a straight line to a path. */
export function line(path: CanvasPath, from: Point, to: Point): void {
  path.moveTo(...from)
  path.lineTo(...to)
}

/** Adds the head of an arrow that points from one place to another. */
export function arrowHead(path: CanvasPath, [x0, y0]: Point, [x, y]: Point): void {
  const angle = Math.atan2(y - y0, x - x0)
  for (const arm of [angle - 0.45, angle + 0.45]) line(path, [x, y], [x - 8 * Math.cos(arm), y - 8 * Math.sin(arm)])
}

/** Adds the cross that marks a loss. */
export function cross(path: CanvasPath, [x, y]: Point): void {
  for (const arm of [-4, 4]) line(path, [x - 4, y + arm], [x + 4, y - arm])
}
