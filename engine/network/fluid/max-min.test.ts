import { describe, expect, it } from 'vitest'
import { RandomStream } from '../../random/stream.ts'
import { checkMaxMin } from './invariants.ts'
import { MaxMin } from './max-min.ts'
import { EACH, LARGEST, SHARED, Shares, type Degradation, type Policy } from './shares.ts'
import { plainRates } from './testing/plain-sharing.ts'

interface Variable {
  /** Reciprocal of the share; 0: idle. */
  penalty?: number
  bound?: number
  /** [constraint, weight]. */
  uses: [number, number][]
}
type Constraint = [capacity: number, policy?: Policy, degradation?: Degradation]

/** Adds a variable and lets it rise. */
function put(shares: Shares, { penalty = 1, bound = Infinity, uses }: Variable): number {
  const v = shares.addVariable(penalty === 0 ? 1 : 1 / penalty, bound, uses.length)
  for (const [i, [c, weight]] of uses.entries()) shares.setUse(v, i, c, weight)
  if (penalty > 0) shares.activate(v)
  return v
}

function settle(shares: Shares, solver: MaxMin): void {
  solver.solve(shares)
  for (let i = 0; i < solver.changedCount; i++) {
    const v = solver.changed[i]!
    shares.rate[v] = solver.found[v]!
  }
}

function solve(constraints: Constraint[], variables: Variable[]): number[] {
  const shares = new Shares()
  for (const [capacity, policy = SHARED, degradation] of constraints)
    shares.addConstraint(capacity, policy, degradation)
  const numbers = variables.map((variable) => put(shares, variable))
  settle(shares, new MaxMin())
  checkMaxMin(shares)
  return numbers.map((v) => shares.rate[v]!)
}

const tenPerCentEach: Degradation = (n) => 1 - 0.1 * (n - 1)
const on = (c: number, weight = 1): [number, number] => [c, weight]

describe('weighted max-min sharing', () => {
  it.each<[string, Constraint[], Variable[], number[]]>([
    ['penalties', [[3]], [{ uses: [on(0)] }, { penalty: 2, uses: [on(0)] }], [2, 1]],
    ['weights', [[3]], [{ uses: [on(0)] }, { uses: [on(0, 2)] }], [1, 1]],
    ['both', [[20]], [{ uses: [on(0)] }, { penalty: 2, uses: [on(0, 2)] }], [10, 5]],
    [
      'two constraints',
      [[20], [60]],
      [{ uses: [on(0), on(1, 2)] }, { penalty: 2, uses: [on(0, 2)] }, { uses: [on(1)] }],
      [10, 5, 40],
    ],
    ['fat pipe, penalties', [[10, LARGEST]], [{ uses: [on(0)] }, { penalty: 2, uses: [on(0)] }], [10, 5]],
    ['fat pipe, weights', [[10, LARGEST]], [{ uses: [on(0)] }, { uses: [on(0, 2)] }], [5, 5]],
    ['fat pipe, both', [[10, LARGEST]], [{ uses: [on(0)] }, { penalty: 2, uses: [on(0, 2)] }], [10, 5]],
    [
      'two fat pipes',
      [
        [10, LARGEST],
        [60, LARGEST],
      ],
      [{ uses: [on(0), on(1, 2)] }, { penalty: 2, uses: [on(0, 2)] }, { uses: [on(1)] }],
      [10, 5, 60],
    ],
    [
      'a cap on each, which weights leave alone',
      [[10, EACH]],
      [{ uses: [on(0)] }, { penalty: 2, uses: [on(0)] }],
      [10, 10],
    ],
    ['one user of a degrading constraint', [[10, SHARED, tenPerCentEach]], [{ uses: [on(0)] }], [10]],
    ['two', [[10, SHARED, tenPerCentEach]], [{ uses: [on(0)] }, { uses: [on(0)] }], [4.5, 4.5]],
    [
      'three',
      [[10, SHARED, tenPerCentEach]],
      [{ uses: [on(0)] }, { penalty: 2, uses: [on(0)] }, { penalty: 2, uses: [on(0)] }],
      [4, 2, 2],
    ],
    [
      'one active, one idle',
      [[10, SHARED, tenPerCentEach]],
      [{ uses: [on(0)] }, { penalty: 0, uses: [on(0)] }],
      [10, 0],
    ],
    [
      'cross-traffic',
      [[1], [1]],
      [{ uses: [on(0), on(1, 0.05)] }, { uses: [on(0), on(1, 0.05)] }, { uses: [on(0, 0.05), on(1)] }],
      [1 / 2.05, 1 / 2.05, 1 / 2.05],
    ],
    [
      'cross-traffic is no user of a degrading constraint',
      [[10, SHARED, tenPerCentEach]],
      [{ uses: [on(0)] }, { uses: [on(0, 0.05)] }],
      [10 / 1.05, 10 / 1.05],
    ],
    ['bounds, which leave room to others', [[10]], [{ bound: 1, uses: [on(0)] }, { uses: [on(0)] }], [1, 9]],
    [
      'shares that differ by twelve orders',
      [[1]],
      [{ penalty: 1e-12, bound: 0.5, uses: [on(0)] }, { uses: [on(0)] }],
      [0.5, 0.5],
    ],
    ['no capacity', [[0]], [{ uses: [on(0)] }], [0]],
    ['endless capacity', [[Infinity], [2]], [{ uses: [on(0)] }, { uses: [on(0), on(1)] }], [Infinity, 2]],
  ])('%s', (_, constraints, variables, expected) => {
    const found = solve(constraints, variables)
    for (const [i, rate] of expected.entries()) {
      if (rate === Infinity) expect(found[i]).toBe(rate)
      else expect(found[i]).toBeCloseTo(rate, 12)
    }
  })
})

describe('incremental solutions', () => {
  it.each(Array.from({ length: 40 }, (_, i) => i))('are those found from scratch, after any change: %i', (seed) => {
    const random = new RandomStream('max-min', `case ${seed}`)
    const pick = (n: number): number => Math.floor(random.uniform01() * n)
    const shares = new Shares()
    const solver = new MaxMin()
    const plain = seed % 3 === 0
    const constraints = 2 + pick(plain ? 30 : 8)
    for (let c = 0; c < constraints; c++) {
      const policy = plain ? SHARED : ([SHARED, SHARED, SHARED, EACH, LARGEST] as const)[pick(5)]!
      shares.addConstraint(1 + pick(5), policy, !plain && pick(6) === 0 && policy === SHARED ? (n) => 1 / n : undefined)
    }
    const live: number[] = []
    for (let step = 0; step < 60; step++) {
      for (let changes = 1 + pick(3); changes > 0; changes--) {
        const v = live[pick(live.length)]
        const kind = pick(9)
        if (v === undefined || kind < 4) {
          const all = Array.from({ length: constraints }, (_, c) => c)
          const uses = Array.from({ length: 1 + pick(Math.min(3, constraints)) }, () =>
            on(all.splice(pick(all.length), 1)[0]!, plain ? 1 : [1, 1, 0.05, 2][pick(4)]!),
          )
          const bound = pick(4) === 0 ? 0.1 + random.uniform01() : Infinity
          live.push(put(shares, { penalty: plain ? 1 : 0.5 + pick(3), bound, uses }))
        } else if (kind < 6) {
          shares.removeVariable(v)
          live.splice(live.indexOf(v), 1)
        } else if (kind === 6) shares.setCapacity(pick(constraints), pick(10) === 0 ? 0 : 0.5 + 5 * random.uniform01())
        else if (kind === 7) shares.setBound(v, 0.1 + random.uniform01())
        else if (shares.isRising(v)) shares.deactivate(v)
        else shares.activate(v)
      }
      settle(shares, solver)
      checkMaxMin(shares)
      const expected = plainRates(shares)
      for (const v of live) expect(shares.rate[v]).toBeCloseTo(expected[v]!, 10)
    }
  })
})

describe('the check of a solution', () => {
  it('finds a constraint beyond its capacity, and a variable that could go faster', () => {
    const shares = new Shares()
    shares.addConstraint(3)
    const v = put(shares, { uses: [on(0)] })
    shares.rate[v] = 4
    expect(() => checkMaxMin(shares)).toThrow('Constraint 0 of a fluid model carries 4: expected at most 3.')
    shares.rate[v] = 2
    expect(() => checkMaxMin(shares)).toThrow('Variable 0 of a fluid model has rate 2 and no bottleneck')
    shares.rate[v] = 3
    checkMaxMin(shares)
  })
})
