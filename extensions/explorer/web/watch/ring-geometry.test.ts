import seedrandom from 'seedrandom'
import { expect, it } from 'vitest'
import { arc, depthsOf, idWriter, labelCentre, spreadLabels } from './ring-geometry.ts'

it('writes ids rounded down, with decimals only where two would look alike', () => {
  const positions = [3.9, 7.25, 7.75, 20.125, 20.1875, 1023.99].map((id) => id / 1024)
  expect(positions.map(idWriter(positions, 10))).toEqual(['3', '7.2', '7.7', '20.12', '20.18', '1023'])
})

it('bends an arrow towards the centre, also across the top of the ring', () => {
  // Positions an eighth of the circle on either side of the top are 100 cos 45° above the centre.
  for (const { middle } of [arc(0.875, 0.125, 100, 20), arc(0.125, 0.875, 100, 20)])
    expect(middle).toEqual([expect.closeTo(0), expect.closeTo(20 - 100 * Math.SQRT1_2)])
  expect(arc(0.125, 0.375, 100, 20).middle).toEqual([expect.closeTo(100 * Math.SQRT1_2 - 20), expect.closeTo(0)])
})

it('bends arrows between the same nodes differently, so that their numbers stay apart', () => {
  const arrow = { from: 0.1, to: 0.2, depth: 18 }
  expect(depthsOf([arrow, arrow, { ...arrow, from: 0.6, to: 0.7 }], 100, 17)).toEqual([18, 36, 18])
})

it('spreads the labels of a ring until none overlap, however close the nodes are', () => {
  for (let seed = 0; seed < 200; seed++) {
    const random = seedrandom(String(seed))
    const [count, width, start, spread] = seed % 2 === 0 ? [25, 27, 0, 1] : [12, 56, random(), 0.01]
    const positions = Array.from({ length: count }, () => (start + spread * random()) % 1).toSorted((a, b) => a - b)
    const labels = positions.map((position) => ({ position, width, height: 14 }))
    const centres = spreadLabels(labels, 129).map((label) => labelCentre(label, 129))
    const overlapping = centres.filter(([x, y], i) =>
      centres.slice(0, i).some(([u, v]) => Math.abs(x - u) < width && Math.abs(y - v) < 14),
    )
    expect({ seed, overlapping }).toEqual({ seed, overlapping: [] })
  }
})
