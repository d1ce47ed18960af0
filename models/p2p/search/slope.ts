import { math } from '../../../engine/index.ts'

/** Slope of ln y over ln x by least squares, over the points with y > 0; undefined when all x are equal. */
export function slope(x: Float64Array, y: Float64Array): number | undefined {
  const points = [...x.keys()].filter((i) => y[i]! > 0)
  const centred = (values: Float64Array): number[] => {
    const logarithms = points.map((i) => math.ln(values[i]!))
    const mean = logarithms.reduce((sum, each) => sum + each, 0) / points.length
    return logarithms.map((each) => each - mean)
  }
  const [dx, dy] = [centred(x), centred(y)]
  const variance = dx.reduce((sum, each) => sum + each * each, 0)
  return variance < 1e-12 ? undefined : dx.reduce((sum, each, i) => sum + each * dy[i]!, 0) / variance
}
