import { describe, expect, it } from 'vitest'
import { RandomStream } from '../../random/stream.ts'
import { BottleneckFair } from './bottleneck-fair.ts'
import { checkBottleneckFair } from './invariants.ts'
import { EACH, SHARED, Shares, type Degradation, type Policy } from './shares.ts'

interface Variable {
  penalty?: number
  bound?: number
  /** [constraint, weight, largest part]. */
  uses: [number, number, number?][]
}
type Constraint = [capacity: number, policy?: Policy, degradation?: Degradation]

function solve(constraints: Constraint[], variables: Variable[]): number[] {
  const shares = new Shares()
  for (const [capacity, policy = SHARED, degradation] of constraints)
    shares.addConstraint(capacity, policy, degradation)
  const numbers = variables.map(({ penalty = 1, bound = Infinity, uses }) => {
    const v = shares.addVariable(penalty === 0 ? 1 : 1 / penalty, bound, uses.length)
    for (const [i, [c, weight, largest]] of uses.entries()) shares.setUse(v, i, c, weight, largest)
    if (penalty > 0) shares.activate(v)
    return v
  })
  const solver = new BottleneckFair()
  solver.solve(shares)
  for (let i = 0; i < solver.changedCount; i++) shares.rate[solver.changed[i]!] = solver.found[solver.changed[i]!]!
  checkBottleneckFair(shares)
  return numbers.map((v) => shares.rate[v]!)
}

const on = (...weights: number[]): Variable => ({ uses: weights.map((weight, c) => [c, weight]) })

describe('bottleneck max fairness', () => {
  it.each<[string, Constraint[], Variable[], number[]]>([
    ['equal parts of the capacity, not equal rates', [[3]], [on(1), on(10)], [1.5, 0.15]],
    ['penalties', [[1]], [on(1), { ...on(1), penalty: 2 }], [2 / 3, 1 / 3]],
    ['a bound', [[1]], [{ ...on(2), bound: 0.1 }, on(1)], [0.1, 0.8]],
    [
      'bounds that do not bind',
      [[1]],
      [
        { ...on(1), bound: 1 },
        { ...on(1), bound: 1 },
      ],
      [0.5, 0.5],
    ],
    ['one idle', [[1]], [on(1), { ...on(1), penalty: 0 }], [1, 0]],
    ['capacity C/n, one', [[1, SHARED, (n) => 1 / n]], [on(1)], [1]],
    ['capacity C/n, two', [[1, SHARED, (n) => 1 / n]], [on(1), on(1)], [0.25, 0.25]],
    ['a fat pipe', [[3, EACH]], [on(1), on(1)], [3, 3]],
    ['opposite weights', [[1], [1]], [on(1, 10), on(10, 1)], [1 / 11, 1 / 11]],
    ['large numbers', [[1e6]], [on(1), on(1)], [5e5, 5e5]],
    ['cross-traffic', [[1], [1]], [on(1, 0.05), on(1, 0.05), on(0.05, 1)], [1 / 2.1, 1 / 2.1, 1 / 1.05]],
    ['parts 5 + 7 and 7 + 5', [[5]], [{ uses: [[0, 12, 7]] }, { uses: [[0, 12, 7]] }], [5 / 24, 5 / 24]],
    ['parts 10 + 5 and 10', [[5]], [{ uses: [[0, 15, 10]] }, { uses: [[0, 10]] }], [5 / 25, 5 / 25]],
    [
      'bounds, one of which binds',
      [[10], [8]],
      [
        { ...on(5, 1), bound: 1.5 },
        { ...on(1, 1), bound: 3 },
      ],
      [1.4, 3],
    ],
    [
      'penalties and bounds',
      [[4e8]],
      [
        { ...on(1), penalty: 0.25, bound: 4e8 },
        { ...on(1), bound: 1e8 },
      ],
      [3.2e8, 8e7],
    ],
  ])('%s', (_, constraints, variables, expected) => {
    const found = solve(constraints, variables)
    for (const [i, rate] of expected.entries()) expect(found[i]! - rate).toBeCloseTo(0, rate > 1e3 ? 4 : 12)
  })

  it('finds one of several solutions where there are several', () => {
    // The check in `solve` accepts any; SimGrid's test has 1/3, 4/9, 4/9, its comment 2/5.
    const found = solve([[1], [1], [1]], [on(1, 1, 1), on(1, 0.5, 0.75), on(0.5, 1, 0.75)])
    for (const rate of found) expect(rate).toBeCloseTo(2 / 5, 12)
  })

  it.each(Array.from({ length: 60 }, (_, i) => i))('gives each a bottleneck on random platforms: %i', (seed) => {
    const random = new RandomStream('bottleneck', `case ${seed}`)
    const pick = (n: number): number => Math.floor(random.uniform01() * n)
    const constraints = Array.from({ length: 1 + pick(8) }, (): Constraint => [
      1 + pick(5),
      pick(6) === 0 ? EACH : SHARED,
    ])
    const variables = Array.from({ length: 1 + pick(12) }, (): Variable => {
      const all = constraints.map((_, c) => c)
      const uses = Array.from({ length: 1 + pick(Math.min(4, constraints.length)) }, (): [number, number] => [
        all.splice(pick(all.length), 1)[0]!,
        0.1 + 2 * random.uniform01(),
      ])
      return { penalty: 1 + pick(2), bound: pick(4) === 0 ? 0.1 + random.uniform01() : Infinity, uses }
    })
    for (const rate of solve(constraints, variables)) expect(rate).toBeGreaterThan(0)
  })
})
