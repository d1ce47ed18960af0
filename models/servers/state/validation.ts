import { math } from '../../../engine/index.ts'
import { claimsWith, type Claim } from '../../claim.ts'
import type { PlainValue } from '../../definition.ts'
import { breakEvenTerm, relativeLeaseLoad } from './theory.ts'

const leases = 'Gray and Cheriton, "Leases", SOSP 1989, section 3'
const renewal = 'Renewal theory: Feller, An Introduction to Probability Theory, vol. 2, 2nd ed. (1971), XI'

/** Table 2 of Gray and Cheriton, the V system: the defaults of the model. */
const table2 = { readRate: 0.864, writeRate: 0.039 }
/** t_s less propagation, processing and the uncertainty of clocks. */
const atClient = (term: number): number => Math.max(0, term - (0.001 + 2 * 0.00025) - 0.1)

const run = { warmUp: 100, horizon: 3100, replications: 10 }

/** Of all messages without leases 30 % are about consistency: 2 R of 2 R / 0.3. */
const otherTraffic = (2 * table2.readRate * 0.7) / 0.3

const relative = (sharing: number, term: number): number => relativeLeaseLoad({ ...table2, sharing }, atClient(term))

/** "approve-only" is what the published formula counts. */
const shared = (sharing: number): Record<string, PlainValue> => ({ clients: 40, sharing, onWrite: 'approve-only' })

const claim = claimsWith({ run })

const leased = (sharing: number, saved: number, above: number): Claim[] => [
  claim(
    `Where consistency is 30 % of the traffic, leases of 10 s save ${(100 * saved).toFixed(0)} % of all messages (S = ${sharing}).`,
  )
    .from(`${leases}.2, in words`)
    .with({ ...shared(sharing), otherTraffic, term: '10s' })
    .run({ ...run, horizon: 1600 })
    .tolerance({ relative: 0.01, reason: 'published as whole per cent' })
    .gives({ relativeTotal: 1 - saved }),
  claim(`They take ${(100 * above).toFixed(1)} % more messages than promises without an end (S = ${sharing}).`)
    .from(`${leases}.2, in words`)
    .with({ ...shared(sharing), otherTraffic, term: '10s' })
    .precision(0.02)
    .tolerance({ relative: 0.02, reason: 'published with two digits' })
    .gives({ aboveUnlimited: above }),
]

const distant = (term: number, delay: number): Claim =>
  claim(`Over a round trip of 100 ms, leases of ${term} s add ${(1000 * delay).toFixed(1)} ms to an operation.`)
    .from(`${leases}.3`)
    .with({ propagation: '49.5ms', term })
    .run({ ...run, horizon: 6100 })
    .precision(0.03)
    .tolerance({ relative: 0.02, reason: 'published with two or three digits' })
    .gives({ addedDelay: delay })

const timed = (term: number, sharing: number): Claim => {
  const writes = sharing * 0.039
  const current = (math.exp(-writes * 0.0015) * (1 - math.exp(-writes * term))) / writes
  return claim(
    `Attributes that count as current for ${term} s make ${sharing} sharers read old versions, but never ask more than once in that time.`,
  )
    .from(`${renewal}; times to live of NFS: Sandberg et al., USENIX 1985`)
    .with({ protocol: 'ttl', clients: 40, sharing, term })
    .run({ ...run, horizon: 6100 })
    .gives({
      relativeLoad: 1 / (1 + 0.864 * term),
      staleReads: ((1 - 1 / sharing) * 0.864 * (term - current)) / (1 + 0.864 * term),
      records: 0,
    })
}

const dropped = (refreshLoss: number, missedRefreshes: number, hours: number): Claim =>
  claim(
    `A server that waits for ${missedRefreshes} refreshes, each lost with ${refreshLoss}, drops a live client with probability p^k after each that it gets.`,
  )
    .from('Independent losses: k in a row have probability p^k')
    .with({ readRate: 0, writeRate: 0, clients: 100, refreshInterval: '60s', missedRefreshes, refreshLoss })
    // One refresh in a thousand or ten is followed by a false expiry: there must be many of them.
    .run({ warmUp: 3600, horizon: hours * 3600, replications: 10 })
    .gives({ falseExpiry: math.pow(refreshLoss, missedRefreshes) })

/** Nobody reads or writes. */
const quiet = { readRate: 0, writeRate: 0 }
/** A scanner whose blocks take 20 ms to come, and 4 ms of work each. */
const scanning = { ...quiet, scanners: 1, scanTime: '4ms', propagation: '8ms', processing: 0, serverTime: '4ms' }
const reopening = { ...quiet, protocol: 'callback', clients: 100, handles: 50, reopenTime: '3ms' }

export default [
  ...([1, 2, 5, 10, 20, 30] as const).map((term) =>
    claim(`A lease of ${term} s on an unshared file leaves ${(100 * relative(1, term)).toFixed(1)} % of the messages.`)
      .from(`${leases}.1 with table 2: 1 / (1 + R t_c)`)
      .with({ term })
      .run(term > 10 ? { ...run, horizon: 6100 } : run)
      .precision(0.02)
      .gives({ relativeLoad: relative(1, term) }),
  ),
  claim('A lease of 10 s cuts the consistency traffic of an unshared file to 10 %.')
    .from(`${leases}.2 and figure 1`)
    .with({ term: '10s' })
    .tolerance({ relative: 0.05, reason: 'published as a round percentage' })
    .gives({ relativeLoad: 0.1 }),
  claim('Clients that fear a clock to be wrong by 5 s use half of a lease of 10 s.')
    .from(`${leases}.1: 1 / (1 + R t_c), where t_c is t_s less 1.5 ms and epsilon`)
    .with({ term: '10s', clockUncertainty: '5s' })
    .precision(0.02)
    .gives({ relativeLoad: 1 / (1 + 0.864 * 4.9985) }),
  ...([10, 20, 40] as const).map((sharing) =>
    claim(`A lease of 10 s on a file that ${sharing} share takes ${relative(sharing, 10).toFixed(4)} of the messages.`)
      .from(`${leases}.1 and figure 1: 1 / (1 + R t_c) + S W / (2 R)`)
      .with({ ...shared(sharing), term: '10s' })
      .precision(0.04)
      .gives({ relativeLoad: relative(sharing, 10) }),
  ),
  ...([5, 30] as const).map((term) =>
    claim(`Asking each holder by a message of its own costs 2 (S - 1) messages a write (term ${term} s, S = 10).`)
      .from(`${leases}.1`)
      .with({ ...shared(10), approvals: 'unicast', term })
      .precision(0.04)
      .gives({ relativeLoad: 1 / (1 + 0.864 * atClient(term)) + (2 * 9 * 0.039) / (2 * 0.864) }),
  ),
  claim('Where 40 share a file, a lease pays only beyond 1 / (R (alpha - 1)) = 10.7 s.')
    .from(`${leases}.1: benefit factor alpha = 2 R / (S W)`)
    .with({ ...shared(40), term: breakEvenTerm({ ...table2, sharing: 40 }) + 0.1015 })
    .precision(0.04)
    .gives({ relativeLoad: 1 }),
  ...leased(1, 0.27, 0.045),
  ...leased(10, 0.2, 0.041),
  distant(10, 0.0101),
  distant(30, 0.0036),
  claim('A write that invalidates the copies of 9 others makes them fetch: more messages than the formula counts.')
    .from(`${renewal}: a copy lasts min(t_c, Exp((S - 1) W)); 2 messages for each holder that is asked`)
    .with({ clients: 40, sharing: 10, approvals: 'unicast', term: '10s' })
    .precision(0.04)
    .gives(
      ((): Record<string, number> => {
        const foreign = 9 * 0.039
        const valid = (1 - math.exp(-foreign * atClient(10))) / foreign
        const cycle = valid + 1 / 0.864 + 0.003
        // The server counts on until t_s, or until the next grant if the client asks within the last 100 ms.
        const earliest = atClient(10) + 0.003
        const rest = (1 - math.exp(-(foreign + 0.864) * (10 - earliest))) / (foreign + 0.864)
        const held = (1 - math.exp(-foreign * earliest)) / foreign + math.exp(-foreign * earliest) * rest
        return {
          consistencyLoad: 40 * (2 / cycle + (0.039 * 2 * 9 * held) / cycle),
          records: (40 * held) / cycle,
          staleReads: 0,
        }
      })(),
    ),
  claim('Asking at each read takes two messages a read, and no state at the server.')
    .from('Nelson, Welch, Ousterhout, "Caching in the Sprite network file system", ACM TOCS 6(1), 1988')
    .with({ protocol: 'check', sharing: 10 })
    .run({ ...run, replications: 4 })
    .tolerance({ relative: 0.001, reason: 'a read asks at one end of the run and is over at the other' })
    .gives({ relativeLoad: 1, records: 0, staleReads: 0 }),
  claim('A callback lasts until another writes: with 5 sharers a fraction 1 / (1 + R / (4 W)) of the reads fetch.')
    .from(renewal)
    .with({ protocol: 'callback', sharing: 5, approvals: 'unicast' })
    .precision(0.05)
    // Every holder is asked at each write of another; all but those who wait for their first read hold a promise.
    .gives(
      ((): Record<string, number> => {
        const cycle = 1 / (4 * 0.039) + 1 / 0.864 + 0.003
        const held = 1 / (4 * 0.039) / cycle
        return { consistencyLoad: 20 * (2 / cycle + 0.039 * 8 * held), records: 20 * held }
      })(),
    ),
  timed(3, 2),
  timed(30, 10),
  claim('Writes that stay in the cache for 30 s go to the server as one: 1 / (1 + W D) of them.')
    .from(renewal)
    .with({ readRate: 0, writeRate: 0.1, writeBack: '30s' })
    .run({ ...run, horizon: 6100 })
    .precision(0.02)
    .gives({ writeShare: 1 / (1 + 0.1 * 30) }),
  ...([0, 1, 2, 4, 8] as const).map((prefetch): Claim => {
    const rate = prefetch === 0 ? 1 / (0.02 + 0.004) : Math.min(1 / 0.004, prefetch / 0.02)
    return claim(
      `Reading blocks that take 20 ms, ${prefetch} in advance, and 4 ms of work each gives ${rate.toFixed(1)} blocks a second.`,
    )
      .from('Maximum cycle mean of an event graph: Baccelli et al., Synchronization and Linearity (1992), section 2.5')
      .with({ ...scanning, prefetch })
      .run({ warmUp: 1, horizon: 61, replications: 3 })
      .tolerance({ relative: 0.001, reason: 'whole blocks are counted' })
      .gives({ scanRate: rate, serverBusy: rate * 0.004 })
  }),
  claim('After a crash, N clients with h files each are all at work again after N h c, on average after half of it.')
    .from('N h jobs of length c at one server at once: the i-th is done after i c')
    .with({ ...reopening, crashAt: '5s', outage: '20s' })
    .run({ horizon: 100, replications: 3 })
    .gives({ lastRecovered: 100 * 50 * 0.003, meanRecovered: (5001 / 2) * 0.003 }),
  claim(
    'After a crash no write is done before the longest lease of 10 s has ended: those of an outage of 20 s wait 10 s.',
  )
    .from(
      'Gray and Cheriton, "Leases", SOSP 1989, section 2: recovery. Writes come evenly over time: (20 x 10 + 10 x 10 / 2) / 200',
    )
    .with({ clients: 50, writeRate: 1, crashAt: '50s', outage: '20s', retryInterval: '100ms' })
    .run({ horizon: 200, replications: 20 })
    .gives({ writeWait: 1.25 }),
  claim('Without callbacks the server has nothing to recover: readers wait for the restart and one retry at most.')
    .from('Count: no state at the server')
    .with({ protocol: 'check', crashAt: '5s', outage: '20s', handles: 50 })
    .run({ horizon: 2000, replications: 4 })
    .tolerance({ relative: 0.01, reason: 'reads under way at the end' })
    .gives({ records: 0, relativeLoad: 1 }),
  dropped(0.1, 3, 460),
  dropped(0.3, 2, 25),
  claim('A dead client is remembered for (k - 1/2) intervals.')
    .from(
      'A death is uniform in the interval after the last refresh; the server waits for k intervals after that refresh',
    )
    .with({ readRate: 0, writeRate: 0, clients: 100, refreshInterval: '30s', missedRefreshes: 3, deathRate: 1e-4 })
    .run({ warmUp: 1000, horizon: 51_000, replications: 10 })
    .precision(0.02)
    .gives({ orphanTime: 75 }),
]
