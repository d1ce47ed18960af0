import { expect, it } from 'vitest'
import { Simulation } from '../../../engine/index.ts'
import { LeastLoaded } from './least-loaded.ts'
import { Occupied, onCount } from './service.ts'

const partsOf = (length: number) => Array.from({ length }, () => new Occupied())

it.each([2, 5, 64, 100])('finds the same of %d parts as a look at all of them', (length) => {
  const [parts, random] = [partsOf(length), new Simulation({ seed: 'tree' }).stream('changes')]
  const tree = LeastLoaded.of(parts)
  for (let change = 0; change < 500; change++) {
    random.pick(parts).inside = random.integer(0, 3)
    const least = parts.reduce((low, { inside }) => Math.min(low, inside), Infinity)
    const found = Array.from({ length: tree.tied }, (_, skipped) => tree.indexOf(skipped))
    expect(found).toEqual(parts.flatMap(({ inside }, i) => (inside === least ? i : [])))
  }
})

it('is shared for the same parts, and gives way to a tree of others', () => {
  const parts = partsOf(4)
  const tree = LeastLoaded.of(parts)
  expect(LeastLoaded.of([...parts])).toBe(tree)
  const other = LeastLoaded.of(parts.slice(1))
  expect([tree.isValid, other.isValid, parts[0]![onCount]]).toEqual([false, true, undefined])
})
