import type { RandomStream } from '../../../engine/index.ts'

/** One row of the table: degree and coefficients of a primitive polynomial, and the first direction integers. */
export type JoeKuoRow = readonly [coefficients: number, ...direction: number[]]

/**
 * Direction numbers of the Sobol sequence for dimensions 2 to 40 (dimension 1 needs none): the inner coefficients of the
 * primitive polynomial as one integer, then m_1, m_2, ..., of which there are as many as its degree.
 * @source S. Joe and F. Y. Kuo, Constructing Sobol sequences with better two-dimensional projections, SIAM J. Sci. Comput.
 *   30 (2008) 2635-2654; the data file new-joe-kuo-6.21201 that comes with it.
 */
const joeKuo: readonly JoeKuoRow[] = [
  [0, 1],
  [1, 1, 3],
  [1, 1, 3, 1],
  [2, 1, 1, 1],
  [1, 1, 1, 3, 3],
  [4, 1, 3, 5, 13],
  [2, 1, 1, 5, 5, 17],
  [4, 1, 1, 5, 5, 5],
  [7, 1, 1, 7, 11, 19],
  [11, 1, 1, 5, 1, 1],
  [13, 1, 1, 1, 3, 11],
  [14, 1, 3, 5, 5, 31],
  [1, 1, 3, 3, 9, 7, 49],
  [13, 1, 1, 1, 15, 21, 21],
  [16, 1, 3, 1, 13, 27, 49],
  [19, 1, 1, 1, 15, 7, 5],
  [22, 1, 3, 1, 15, 13, 25],
  [25, 1, 1, 5, 5, 19, 61],
  [1, 1, 3, 7, 11, 23, 15, 103],
  [4, 1, 3, 7, 13, 13, 15, 69],
  [7, 1, 1, 3, 13, 7, 35, 63],
  [8, 1, 3, 5, 9, 1, 25, 53],
  [14, 1, 3, 1, 13, 9, 35, 107],
  [19, 1, 3, 1, 5, 27, 61, 31],
  [21, 1, 1, 5, 11, 19, 41, 61],
  [28, 1, 3, 5, 3, 3, 13, 69],
  [31, 1, 1, 7, 13, 1, 19, 1],
  [32, 1, 3, 7, 5, 13, 19, 59],
  [37, 1, 1, 3, 9, 25, 29, 41],
  [41, 1, 3, 5, 13, 23, 1, 55],
  [42, 1, 3, 7, 3, 13, 59, 17],
  [50, 1, 3, 1, 3, 5, 53, 69],
  [55, 1, 1, 5, 5, 23, 33, 13],
  [56, 1, 1, 7, 7, 1, 61, 123],
  [59, 1, 1, 7, 9, 13, 61, 49],
  [62, 1, 3, 3, 5, 3, 55, 33],
  [14, 1, 3, 1, 15, 31, 13, 49, 245],
  [21, 1, 3, 5, 15, 31, 59, 63, 97],
  [22, 1, 3, 1, 11, 11, 11, 77, 249],
]

/** Dimensions for which there are direction numbers. */
export const largestSobolDimension = joeKuo.length + 1

const bits = 32

/**
 * The first points of a Sobol sequence in [0, 1)^dimension, the origin included: any 2^n of them, beginning at a multiple
 * of 2^n, fill the cube evenly.
 * @param count number of points, an integer >= 1; powers of 2 keep the balance of the sequence
 * @param dimension an integer from 1 to 40
 * @param shift a stream that draws one digital shift (an XOR of all digits, the same for all points): the points stay as
 *   even as they were, and the corner (0, 0, ...) goes away. None: the sequence as published.
 * @source I. M. Sobol, USSR Comput. Math. and Math. Phys. 7(4) (1967) 86-112; Gray-code order: I. A. Antonov and V. M.
 *   Saleev, same journal, 19(1) (1979) 252-256.
 */
export function sobolPoints(count: number, dimension: number, shift?: RandomStream): number[][] {
  const directions = Array.from({ length: dimension }, (_, d) => directionsOf(d))
  const offsets = directions.map(() => (shift === undefined ? 0 : shift.integer(0, 0xffffffff)))
  const state = new Uint32Array(dimension)
  return Array.from({ length: count }, (_, i) => {
    if (i > 0) {
      // The Gray codes of i - 1 and i differ in one bit: that of the lowest zero of i - 1.
      const change = 31 - Math.clz32(~(i - 1) & i)
      for (let d = 0; d < dimension; d++) state[d] = state[d]! ^ directions[d]![change]!
    }
    return Array.from(state, (x, d) => ((x ^ offsets[d]!) >>> 0) / 4294967296)
  })
}

/** The direction integers of a dimension (from 0), shifted to the top of 32 bits. */
function directionsOf(d: number): Uint32Array {
  const v = new Uint32Array(bits)
  if (d === 0) {
    for (let i = 0; i < bits; i++) v[i] = 1 << (31 - i)
    return v
  }
  const [coefficients, ...first] = joeKuo[d - 1]!
  const degree = first.length
  for (let i = 0; i < bits; i++) {
    if (i < degree) {
      v[i] = first[i]! << (31 - i)
      continue
    }
    let x = v[i - degree]! ^ (v[i - degree]! >>> degree)
    for (let k = 1; k < degree; k++) if (((coefficients >>> (degree - 1 - k)) & 1) === 1) x ^= v[i - k]!
    v[i] = x
  }
  return v
}
