import { math } from '../../../engine/index.ts'

/** Degrees, east and north. */
export interface Place {
  readonly longitude: number
  readonly latitude: number
}

/** Mean radius of the Earth, km. @source Moritz, Geodetic Reference System 1980, Journal of Geodesy 74 (2000) */
const EARTH_RADIUS = 6371.0088
const DEGREE = Math.PI / 180

/**
 * Kilometres between two places on a sphere of the Earth's size.
 * @source Sinnott, Virtues of the haversine, Sky and Telescope 68 (1984)
 */
export function greatCircle(a: Place, b: Place): number {
  const across = math.sin(((a.longitude - b.longitude) * DEGREE) / 2)
  const up = math.sin(((a.latitude - b.latitude) * DEGREE) / 2)
  const haversine = up * up + math.cos(a.latitude * DEGREE) * math.cos(b.latitude * DEGREE) * across * across
  // Beyond a quarter of the Earth the way to the opposite point is the shorter one, and found more exactly.
  const angle = haversine > 0.5 ? Math.PI - angleOf(Math.max(0, 1 - haversine)) : angleOf(haversine)
  return EARTH_RADIUS * angle
}

/** The angle of a haversine of at most 1/2, by Newton's method: five steps reach the last digits. */
function angleOf(haversine: number): number {
  const sine = Math.sqrt(haversine)
  let half = sine
  for (let step = 0; step < 5; step++) half -= (math.sin(half) - sine) / math.cos(half)
  return 2 * half
}
