import { requireNotNegative, requireNumber, SimulationError } from '../../errors.ts'
import type { OptionNames } from '../../options.ts'

/** The rules by which flows share links; results record its name. */
export interface FluidPreset {
  /** Name used in records and reports. */
  readonly name: string
  /** A flow waits this many times the latency of its route before it takes part in the sharing; >= 0. */
  readonly latencyFactor: number
  /** Payload per byte on the wire, in (0, 1]: headers take the rest. */
  readonly bandwidthFactor: number
  /** Fraction of its rate that a flow also uses on the return route, for acknowledgements; in [0, 1). */
  readonly crossTraffic: number
  /** TCP window, bytes: caps a flow's rate at window / (2 * latency of its route). Infinity: no window. */
  readonly window: number
  /**
   * Flows on a full link have rates in proportion to their weights (`equal`), or to weight / (latency of the route + sum
   * of `weightS` / bandwidth of its links), as TCP's unfairness by round-trip time (`round trip`; without latency the
   * divisor is 1).
   */
  readonly sharing: 'equal' | 'round trip'
  /** Adds `weightS` / bandwidth per link to the latency used by `round trip` sharing; bytes, >= 0. */
  readonly weightS: number
  /**
   * A fat pipe caps each flow by itself (`each`), or stops all when the fastest is at the cap (`largest`, as SimGrid
   * does). They differ where weights differ.
   */
  readonly fatPipe: 'each' | 'largest'
}

/** @source SimGrid 3.32, network models CM02 and LV08; Velho and Legrand, SIMUTools 2009, for the factors of LV08. */
const simgrid = {
  latencyFactor: 1,
  bandwidthFactor: 1,
  crossTraffic: 0.05,
  window: 4_194_304,
  sharing: 'round trip',
  weightS: 0,
  fatPipe: 'largest',
} as const

/** The named presets. */
export const fluidPresets = {
  /** Weighted max-min sharing and nothing else: the default. */
  'max-min': { ...simgrid, name: 'max-min', crossTraffic: 0, window: Infinity, sharing: 'equal', fatPipe: 'each' },
  /** Max-min sharing with weights of 1 / latency: SimGrid's CM02 without its TCP factors. */
  'round-trip': { ...simgrid, name: 'round-trip', crossTraffic: 0, window: Infinity },
  /** SimGrid's CM02: shares as 1 / latency, a TCP window, cross-traffic. */
  'tcp-cm02': { ...simgrid, name: 'tcp-cm02' },
  /** SimGrid's default LV08: as CM02, with factors fitted to packet-level simulations of TCP. */
  'tcp-lv08': { ...simgrid, name: 'tcp-lv08', latencyFactor: 13.01, bandwidthFactor: 0.97, weightS: 20_537 },
} as const satisfies Record<string, FluidPreset>

/** Name of a preset. */
export type FluidPresetName = keyof typeof fluidPresets

/** @throws SimulationError when there is none of that name, or a number of it is out of its range */
export function findPreset(preset: FluidPresetName | FluidPreset): FluidPreset {
  if (typeof preset === 'string') {
    const found: FluidPreset | undefined = Object.hasOwn(fluidPresets, preset) ? fluidPresets[preset] : undefined
    if (found !== undefined) return found
    const known = Object.keys(fluidPresets).join(', ')
    throw new SimulationError(`There is no fluid preset "${String(preset)}": expected one of ${known}, or its rules.`)
  }
  const { latencyFactor, bandwidthFactor, crossTraffic, window, weightS } = preset
  const owner = `Fluid preset "${preset.name}"`
  requireNotNegative(owner, 'latencyFactor', latencyFactor)
  const isShare = bandwidthFactor > 0 && bandwidthFactor <= 1
  requireNumber(isShare, owner, 'bandwidthFactor', bandwidthFactor, 'a number in (0, 1]')
  requireNumber(crossTraffic >= 0 && crossTraffic < 1, owner, 'crossTraffic', crossTraffic, 'a number in [0, 1)')
  requireNumber(window > 0, owner, 'window', window, 'a number of bytes > 0, or Infinity')
  requireNotNegative(owner, 'weightS', weightS, 'number of bytes')
  return preset
}

/** Options of a flow. */
export interface FlowOptions {
  /** Maximum rate, bits per second, > 0; default: no limit. */
  rateLimit?: number | undefined
  /** Sharing weight: the rate is proportional to it, > 0; default 1. */
  weight?: number | undefined
  /** Links of the return route, each once, for presets with cross-traffic; default: none, so no cross-traffic. */
  reverse?: ArrayLike<number> | undefined
  /**
   * How often the flow crosses each link of the route (and of the return route), >= 1, such as 2 for a radio cell that
   * holds both ends. Default 1.
   */
  passes?: ArrayLike<number> | undefined
}

/** Their names. */
export const flowOptions: OptionNames<FlowOptions> = { rateLimit: true, weight: true, reverse: true, passes: true }
