import { observations } from '../../systems/calls/seen.ts'

export const metrics = {
  staleReads: { unit: '1', doc: 'Fraction of reads that miss a write that completed before they began.' },
  readTime: { unit: 's', doc: 'Mean latency of successful reads.' },
  writeTime: { unit: 's', doc: 'Mean latency of successful writes.' },
  failedReads: { unit: '1', doc: 'Fraction of reads that failed to reach a quorum.' },
  failedWrites: { unit: '1', doc: 'Fraction of writes that failed to reach a quorum.' },
}

/** The statistics of a replicated store. */
export type StoreSeen = ReturnType<typeof observe>

export const observe = observations(
  (sim, name) => {
    const kind = (word: string) => ({
      time: sim.tally(`${name}.${word}.time`),
      ended: sim.counter(`${name}.${word}.ended`),
      failures: sim.counter(`${name}.${word}.failures`),
    })
    return { reads: kind('reads'), writes: kind('writes'), stale: sim.tally(`${name}.stale`) }
  },
  {
    staleReads: ({ stale }) => stale.mean,
    readTime: ({ reads }) => reads.time.mean,
    writeTime: ({ writes }) => writes.time.mean,
    failedReads: ({ reads }) => reads.failures.count / reads.ended.count,
    failedWrites: ({ writes }) => writes.failures.count / writes.ended.count,
  },
)
