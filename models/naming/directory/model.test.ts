import { expect, it } from 'vitest'
import type { PlainValue } from '../../framework/model/definition.ts'
import { simulate } from '../../framework/model/simulate.ts'
import model from './model.ts'
import { keepersOf } from './routes.ts'
import { meanHops } from './theory.ts'

function run(parameters: Record<string, PlainValue>, horizon = 100) {
  return simulate(model, { parameters, seed: '1', replication: 0, warmUp: 0, horizon }).responses
}

it('finds every name of a ring, and takes as many hops as the closed form says', () => {
  for (const nodes of [1, 2, 3, 7, 64, 100]) {
    const { route } = keepersOf({ strategy: 'overlay', nodes } as Parameters<typeof keepersOf>[0])
    let hops = 0
    for (let name = 0; name < nodes; name++) {
      const { visits, messages } = route(nodes - 1, name)
      expect(visits.at(-1)).toBe(name)
      hops += messages
    }
    expect(meanHops(nodes)).toBeCloseTo(hops / nodes, 12)
  }
})

it('takes half of log2 N hops, exactly where N is a power of 2', () => {
  expect(meanHops(65_536)).toBe(8)
  expect(meanHops(1000) / (0.5 * Math.log2(1000))).toBeCloseTo(1, 1)
})

it('asks nobody for a name that is everywhere, and somebody for one that is not', () => {
  const messages = (strategy: string) => run({ strategy, nodes: 100 })['messages']
  expect(messages('everywhere')).toBe(0)
  expect(messages('central')).toBe(2)
  expect(messages('servers')).toBe(2)
  expect(messages('overlay')).toBeGreaterThan(3)
})

it('tells everybody else of a change', () => {
  const { updateTraffic } = run({ strategy: 'everywhere', nodes: 50, updateRate: 0.1 })
  expect((updateTraffic! * 100) % 49).toBeCloseTo(0, 6)
})

it('has servers that do in two halves what they do in the whole', () => {
  const utilisation = (warmUp: number, horizon: number) => {
    const parameters = { strategy: 'central', nodes: 10, arrivalRate: 1, updateRate: 0, serviceRate: 100 }
    return simulate(model, { parameters, seed: '1', replication: 0, warmUp, horizon }).responses['utilisation']!
  }
  expect((utilisation(0, 50) + utilisation(50, 100)) / 2).toBeCloseTo(utilisation(0, 100), 9)
})

it('takes no way to ask oneself', () => {
  expect(run({ strategy: 'everywhere', nodes: 10, arrivalRate: 1, latency: '1s' })['meanLookup']).toBeLessThan(0.1)
})

it('takes no time when a node remembers every answer', () => {
  const { meanLookup, messages } = run({ cached: 1, latency: '10ms' })
  expect([meanLookup, messages]).toEqual([0, 0])
})

it('takes two ways and a service with a directory that has nothing else to do', () => {
  const quiet = { nodes: 1, updateRate: 0, arrivalRate: 1, serviceRate: 1e9, latency: '10ms' }
  expect(run(quiet)['meanLookup']).toBeCloseTo(0.02, 6)
})
