import { describe, expect, it } from 'vitest'
import { Simulation } from '../../../engine/index.ts'
import type { PlainValue } from '../../framework/model/definition.ts'
import { simulate } from '../../framework/model/simulate.ts'
import model from './model.ts'
import { chain, meanDistance } from './theory.ts'
import { worldOf } from './model.ts'

function run(parameters: Record<string, PlainValue>, horizon = 2000) {
  const given = { objects: 50, ...parameters }
  return simulate(model, { parameters: given, seed: '1', replication: 0, warmUp: 0, horizon }).responses
}

describe('a look-up', () => {
  it('takes the direct way to an object that has never moved, where its caller remembers it', () => {
    const { meanLookup, directLookup, asked } = run({ moveRate: 0 })
    expect(meanLookup).toBeCloseTo(directLookup!, 12)
    expect(asked).toBe(0)
  })

  it('asks the home once, however often the object moves', () => {
    expect(run({ strategy: 'home', side: '1ns', moveRate: 1 })['asked']).toBe(1)
  })

  it('asks nobody but the directory of the site, and takes no time, when caller and object are in one place', () => {
    const { meanLookup, asked } = run({ strategy: 'tree', callersWithin: 0, moveRate: 0 })
    expect([meanLookup, asked]).toEqual([0, 1])
  })

  it('finds objects that move while it is on its way, and takes longer for it', () => {
    for (const strategy of ['forwarding', 'home', 'tree']) {
      const restless = run({ strategy, moveRate: 2, arrivalRate: 0.1, side: '1s' }, 500)
      const quiet = run({ strategy, moveRate: 0, arrivalRate: 0.1, side: '1s' }, 500)
      expect(restless['meanLookup']).toBeGreaterThan(1.5 * quiet['meanLookup']!)
    }
  })
})

it('moves each object, the only one as well', () => {
  expect(run({ objects: 1, strategy: 'tree', moveRate: 1 }, 100)['meanUpdate']).toBeGreaterThan(0)
})

describe('the world', () => {
  const world = worldOf(3, 8)

  it('has straight ways', () => {
    expect(world.sites).toBe(64)
    expect(world.between(0, 7)).toBe(7)
    expect(world.between(0, 3 + 8 * 4)).toBe(5)
  })

  it('knows the smallest domain of two sites', () => {
    expect([0, 1, 8, 2, 4, 63].map((site) => world.commonLevel(0, site))).toEqual([0, 1, 1, 2, 3, 3])
    // Neighbours on both sides of a border.
    expect(world.commonLevel(3, 4)).toBe(3)
  })

  it('draws neighbours from the domain around a site', () => {
    const stream = new Simulation({ seed: '1' }).stream('sites')
    for (let i = 0; i < 100; i++) expect(world.commonLevel(43, world.near(43, 2, stream))).toBeLessThanOrEqual(2)
    expect(world.near(43, 0, stream)).toBe(43)
  })
})

describe('the closed forms', () => {
  it('have the mean distance of two points of a square as a limit', () => {
    expect(meanDistance(1)).toBe(0)
    expect(meanDistance(2)).toBeCloseTo((2 + Math.SQRT2) / 4, 12)
    expect(meanDistance(256) / 256).toBeCloseTo(0.5214, 4)
  })

  it('have one pointer at most between two places, and as many as moves among very many', () => {
    // Two places: the pointer is needed after an odd number of moves.
    expect(chain(2, 1).mean).toBeCloseTo(1 / 3, 12)
    expect(chain(1 << 20, 2).mean).toBeCloseTo(2, 4)
  })
})
