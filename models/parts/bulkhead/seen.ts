import type { Resource, Simulation } from '../../../engine/index.ts'
import { observations } from '../../systems/calls/seen.ts'

export const metrics = {
  utilisation: { unit: '1', doc: 'Time-average fraction of the slots (connections) that are in use.' },
  meanWait: { unit: 's', doc: 'Mean waiting time for a slot (connection), over the calls that got one.' },
  refused: { unit: '1', doc: 'Fraction of calls that are rejected without getting a slot (connection).' },
  calls: { unit: '1/s', doc: 'Incoming calls per second.' },
  setUps: { unit: '1/s', doc: 'Connections opened per second.' },
  queueLength: { unit: 'calls', doc: 'Time-average number of calls waiting for a slot (connection).' },
}

const sum = (pools: readonly Resource[], of: (pool: Resource) => number): number =>
  pools.reduce((total, pool) => total + of(pool), 0)

const counters = (sim: Simulation, name: string) => ({
  made: sim.counter(`${name}.calls`),
  /** Calls whose wait is over, and those of them that were rejected. */
  decided: sim.counter(`${name}.decided`),
  turnedAway: sim.counter(`${name}.refused`),
})

/** The statistics of a bulkhead. */
export const observe = observations(
  (sim, name) => ({ pools: [] as Resource[], ...counters(sim, name), opened: sim.counter(`${name}.set-ups`) }),
  {
    utilisation: ({ pools }) => sum(pools, ({ busy }) => busy.integral) / sum(pools, ({ staffed }) => staffed.integral),
    meanWait: ({ pools }) => sum(pools, ({ wait }) => wait.sum) / sum(pools, ({ wait }) => wait.count),
    refused: ({ turnedAway, decided }) => turnedAway.count / decided.count,
    calls: ({ made }) => made.rate,
    setUps: ({ opened }) => opened.rate,
    queueLength: ({ pools }) => sum(pools, ({ queue }) => queue.mean),
  },
)

/** The statistics of one class of requests. */
export const observeClass = observations((sim, name) => ({ ...counters(sim, name), wait: sim.tally(`${name}.wait`) }), {
  meanWait: ({ wait }) => wait.mean,
  refused: ({ turnedAway, decided }) => turnedAway.count / decided.count,
  calls: ({ made }) => made.rate,
})

export type SeenOfClass = ReturnType<typeof observeClass>
