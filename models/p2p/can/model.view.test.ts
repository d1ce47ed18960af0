import { expect, it } from 'vitest'
import { nodesIn, shownBy } from '../../parts/testing/shown.ts'
import model from './model.ts'

it.each([1, 2, 3])(
  'A CAN in %i dimensions is shown as zones, each around its node; of two they fill the square',
  (dimensions) => {
    const { nodes: shown } = shownBy(model, { nodes: 50, dimensions, failedFraction: 0.2, lookups: 1 })
    let area = 0
    for (const node of shown.present()) {
      const [left, right, bottom, top] = shown.zone!(node)
      area += (right - left) * (top - bottom)
      expect(shown.place(node)).toEqual([(left + right) / 2, (bottom + top) / 2])
    }
    if (dimensions < 3) expect(area).toBeCloseTo(1, 12)
    else expect(area).toBeGreaterThan(1)
    expect(nodesIn('failed', shown)).toHaveLength(10)
  },
)
