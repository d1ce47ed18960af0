import { isMap } from '../../experiments/study/place.ts'

/** A parameter with its levels as they were typed. */
export interface Varied {
  readonly name: string
  readonly levels: string
}

/** A sweep that is put together on the page. Without `x` it shows the metric over time. */
export interface OwnSweep {
  readonly x?: Varied | undefined
  readonly by?: Varied | undefined
  readonly metric: string
}

/** Which chart is shown. Links hold it, so its keys are released. */
export interface Asked {
  /** What is run for the present setting; `study` is the sweep of the study file. */
  readonly sweep?: OwnSweep | 'study' | undefined
  /** The id of a chart of the study; without it that of the own sweep, or the first. */
  readonly chart?: string | undefined
  /** Scales, where they are not those that the chart declares. */
  readonly logX?: boolean | undefined
  readonly logY?: boolean | undefined
}

const flag = (value: unknown): boolean | undefined => (typeof value === 'boolean' ? value : undefined)

function variedOf(value: unknown): Varied | undefined {
  if (!isMap(value)) return undefined
  const { name, levels } = value
  return typeof name === 'string' && typeof levels === 'string' ? { name, levels } : undefined
}

function sweepOf(value: unknown): Asked['sweep'] {
  if (value === 'study') return value
  if (!isMap(value) || typeof value['metric'] !== 'string') return undefined
  const [x, by] = [variedOf(value['x']), variedOf(value['by'])]
  const isSound = (x !== undefined || value['x'] === undefined) && (by !== undefined || value['by'] === undefined)
  return isSound ? { x, by, metric: value['metric'] } : undefined
}

/** What has the right shape in a value from an address. Names and levels are checked when the sweep is read. */
export function readAsked(value: unknown): Asked {
  if (!isMap(value)) return {}
  const { sweep, chart, logX, logY } = value
  return {
    sweep: sweepOf(sweep),
    chart: typeof chart === 'string' ? chart : undefined,
    logX: flag(logX),
    logY: flag(logY),
  }
}

/** As a link holds it; undefined when nothing is asked. */
export function writtenAsked(asked: Asked): unknown {
  const text = JSON.stringify(asked)
  return text === '{}' ? undefined : JSON.parse(text)
}
