import { requireNumber, SimulationError } from '../../errors.ts'
import { checkOptions, type OptionNames } from '../../options.ts'
import type { RandomStream } from '../../random/stream.ts'
import type { Coordinates } from '../topology/topology.ts'
import { requireHosts, requireSeconds, type LatencyModel } from './latency-model.ts'

/** Positions of hosts in a plane. */
export type Places = Coordinates

/** Options of `coordinates`. */
export interface CoordinatesOptions {
  /** Seconds for each unit of distance, >= 0: 0.001 when coordinates are in milliseconds. */
  secondsPerUnit: number
  /** Seconds added to every latency: access lines, processing. Default 0. */
  base?: number
  /** Side of a square that wraps around (a torus), to avoid edge effects. Default: a plane. */
  wrap?: number
}

const known: OptionNames<CoordinatesOptions> = { secondsPerUnit: true, base: true, wrap: true }

/**
 * Latency in proportion to the distance of hosts that have coordinates.
 * @source Ng, Zhang, Predicting Internet network distance with coordinates-based approaches, INFOCOM 2002, for the idea
 */
export function coordinates({ x, y }: Places, given: CoordinatesOptions): LatencyModel {
  const { secondsPerUnit, base = 0, wrap = Infinity } = checkOptions('byDistance', given, known)
  requireSeconds('coordinates', 'secondsPerUnit', secondsPerUnit)
  requireSeconds('coordinates', 'base', base)
  requireNumber(wrap > 0, 'Latency model "coordinates"', 'wrap', wrap, 'a number > 0')
  if (x.length !== y.length || x.length === 0) {
    throw new SimulationError(
      `Latency model "coordinates", ${x.length} x and ${y.length} y: expected the same number of each, at least one.`,
    )
  }
  for (let host = 0; host < x.length; host++) {
    const inside = wrap === Infinity || (x[host]! >= 0 && x[host]! <= wrap && y[host]! >= 0 && y[host]! <= wrap)
    if (Number.isFinite(x[host]) && Number.isFinite(y[host]) && inside) continue
    const expected = wrap === Infinity ? 'finite coordinates' : `coordinates from 0 to ${wrap}`
    throw new SimulationError(
      `Latency model "coordinates", host ${host} at (${x[host]}, ${y[host]}): expected ${expected}.`,
    )
  }
  const half = wrap / 2
  const between = (a: number, b: number): number => {
    const d = a < b ? b - a : a - b
    return d > half ? wrap - d : d
  }
  return {
    hosts: x.length,
    latency(from, to) {
      const dx = between(x[from]!, x[to]!)
      const dy = between(y[from]!, y[to]!)
      return base + secondsPerUnit * Math.sqrt(dx * dx + dy * dy)
    },
  }
}

/** Places hosts uniformly in a square from (0, 0) to (side, side). */
export function placesInSquare(hosts: number, side: number, stream: RandomStream): Places {
  requireHosts('Latency model "coordinates"', 'hosts', hosts)
  requireNumber(side > 0 && side < Infinity, 'placesInSquare', 'side', side, 'a finite number > 0')
  const x = new Float64Array(hosts)
  const y = new Float64Array(hosts)
  for (let host = 0; host < hosts; host++) {
    x[host] = side * stream.uniform01()
    y[host] = side * stream.uniform01()
  }
  return { x, y }
}
