import type { ChartFont } from '../paper-look.ts'

/** The messages between some hosts during a stretch of time. */
export interface Sequence {
  /** The names of the hosts, in order; at most 12. */
  readonly lanes: readonly string[]
  /** The start of the time shown, in seconds. The axis counts from here. */
  readonly from: number
  /** The end of the time shown, in seconds. */
  readonly until: number
  /** At most 200. */
  readonly arrows: readonly Arrow[]
  readonly bars: readonly Bar[]
}

/** One message. */
export interface Arrow {
  readonly id: number
  /** The index of the sender's lane. */
  readonly from: number
  /** The index of the receiver's lane. */
  readonly to: number
  /** In seconds. */
  readonly sent: number
  /** When it arrived or was dropped, in seconds; Infinity while it is under way. It may be after the time shown. */
  readonly ended: number
  readonly name: string
  /** `delivered`, `under way`, or why it was dropped, such as `lost` or `queue full`. */
  readonly fate: string
  /** Whether it is on the critical path of the operation. None is in a diagram of a window of time. */
  readonly isCritical: boolean
}

/** Time that a host spends in a queue, at work, or waiting for a time-out. Times are in seconds. */
export interface Bar {
  readonly lane: number
  readonly start: number
  readonly end: number
  readonly kind: 'queue' | 'work' | 'time-out'
}

/** The room for a diagram and the size of its letters, in the units of its geometry: points on paper. */
export interface SequenceSize {
  readonly width: number
  /** Default: as much as the labels need, within a limit. */
  readonly height?: number | undefined
  readonly labelSize: number
  /** Font size of the title of the axis; default `labelSize`. */
  readonly titleSize?: number | undefined
  readonly font?: ChartFont | undefined
}

/** Measured from the top left corner. */
export interface Point {
  readonly x: number
  readonly y: number
}

/** One line of text in a box. `x` and `y` are the centre of the box, whose height is the font size. */
export interface Label extends Point {
  readonly text: string
  readonly width: number
  readonly size: number
  /** Clockwise around the centre, in degrees. */
  readonly angle: number
}

/** The visible part of a message. */
export interface PlacedArrow {
  readonly id: number
  /** Two points, or four for a message from a host to itself. */
  readonly points: readonly Point[]
  /** What is at the last point: a head, the cross of a drop, or the edge of the diagram. */
  readonly end: 'head' | 'cross' | 'edge'
  readonly isCritical: boolean
}

/** The name of a message or of a broadcast, or the reason for a drop. */
export interface ArrowLabel extends Label {
  /** The arrow that it stands beside. */
  readonly id: number
  readonly kind: 'name' | 'fate'
  readonly isCritical: boolean
}

/** A bar as a rectangle, from its top left corner. */
export interface PlacedBar extends Point {
  readonly width: number
  readonly height: number
  readonly kind: Bar['kind']
}

/** An unbroken part of the time axis: its times in seconds, and their places. */
export interface AxisSegment {
  readonly from: number
  readonly until: number
  readonly top: number
  readonly bottom: number
}

/** An entry of the legend. Its sample is drawn around `x` and `y`, and is `width` wide. */
export interface LegendEntry extends Point {
  readonly kind: 'critical' | 'message' | 'dropped' | Bar['kind']
  readonly width: number
  readonly label: Label
}

/** Where everything in a sequence diagram is. Time runs downwards. */
export interface SequenceLayout {
  readonly width: number
  readonly height: number
  /** The time axis is at `left`. Lifelines run from `top` to `bottom`. */
  readonly plot: Readonly<Record<'left' | 'right' | 'top' | 'bottom', number>>
  /** Several if long waits are cut out of the axis. All have the same scale. */
  readonly stretches: readonly AxisSegment[]
  /** The bands between the stretches. Each says how much time is left out. */
  readonly breaks: readonly { readonly top: number; readonly bottom: number; readonly label: Label }[]
  readonly ticks: readonly { readonly y: number; readonly label: Label }[]
  readonly axisTitle: Label
  /** One for each lane. A line starts at `top`, just below its name. */
  readonly lifelines: readonly { readonly x: number; readonly top: number; readonly label: Label }[]
  /** In the order of drawing, as are the arrows. */
  readonly bars: readonly PlacedBar[]
  readonly arrows: readonly PlacedArrow[]
  readonly labels: readonly ArrowLabel[]
  readonly legend: readonly LegendEntry[]
}
