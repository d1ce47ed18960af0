import { observations } from '../../systems/calls/seen.ts'
import type { Contents } from './contents.ts'

export const metrics = {
  hits: { unit: '1', doc: 'Hit ratio: fraction of reads served from the cache.' },
  calls: { unit: '1/s', doc: 'Incoming reads and writes per second.' },
  fetches: { unit: '1/s', doc: 'Reads forwarded to the next service per second, after a cache miss.' },
  writesOn: { unit: '1/s', doc: 'Writes forwarded to the next service per second.' },
  kept: { unit: 'keys', doc: 'Number of keys in the cache at the end of the run, including expired ones.' },
  stale: { unit: '1', doc: 'Fraction of reads served with an expired value, during its refresh or after an error.' },
}

export const observe = observations(
  (sim, name) => ({
    members: [] as Contents[],
    asked: sim.counter(`${name}.calls`),
    reads: sim.counter(`${name}.reads`),
    found: sim.counter(`${name}.hits`),
    fetched: sim.counter(`${name}.fetches`),
    written: sim.counter(`${name}.writes`),
    servedStale: sim.counter(`${name}.stale`),
  }),
  {
    hits: ({ found, reads }) => found.count / reads.count,
    calls: ({ asked }) => asked.rate,
    fetches: ({ fetched }) => fetched.rate,
    writesOn: ({ written }) => written.rate,
    kept: ({ members }) => members.reduce((sum, { count }) => sum + count, 0),
    stale: ({ servedStale, reads }) => servedStale.count / reads.count,
  },
)
