import { math } from '../../../engine/index.ts'
import { claimsWith, type Claim } from '../../framework/model/claims/claim.ts'
import type { PlainValue } from '../../framework/model/definition.ts'
import { breakEvenTerm, relativeLeaseLoad } from './theory.ts'

const leases = 'Gray and Cheriton, "Leases", SOSP 1989, section 3'
const renewal = 'Renewal theory: Feller, An Introduction to Probability Theory, vol. 2, 2nd ed. (1971), XI'

/** Table 2 of Gray and Cheriton, the V system: the defaults of the model. */
const table2 = { readRate: 0.864, writeRate: 0.039 }
/** The lease term at the client, s: the server's term t_s less propagation, processing and clock uncertainty. */
const atClient = (term: number): number => Math.max(0, term - (0.001 + 2 * 0.00025) - 0.1)

const run = { warmUp: 100, horizon: 3100, replications: 10 }

/** Without leases, 30 % of all messages are about consistency: 2 R of 2 R / 0.3. */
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
  claim(`Leases of 10 s need ${(100 * above).toFixed(1)} % more messages than unlimited ones (S = ${sharing}).`)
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
    `Caching attributes for ${term} s gives ${sharing} sharers stale reads, but at most one validation per term.`,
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
    `With expiry after k = ${missedRefreshes} missed refreshes and loss p = ${refreshLoss}, a received refresh is followed by a false expiry with probability p^k.`,
  )
    .from('Independent losses: k in a row have probability p^k')
    .with({ readRate: 0, writeRate: 0, clients: 100, refreshInterval: '60s', missedRefreshes, refreshLoss })
    // False expiries are rare, so the run must cover many refreshes.
    .run({ warmUp: 3600, horizon: hours * 3600, replications: 10 })
    .gives({ falseExpiry: math.pow(refreshLoss, missedRefreshes) })

/** No reads or writes. */
const quiet = { readRate: 0, writeRate: 0 }
/** A scanner whose blocks take 20 ms to arrive, and 4 ms of work each. */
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
  claim('With a clock skew allowance of 5 s, clients use half of a 10 s lease.')
    .from(`${leases}.1: 1 / (1 + R t_c), where t_c is t_s less 1.5 ms and epsilon`)
    .with({ term: '10s', clockUncertainty: '5s' })
    .precision(0.02)
    .gives({ relativeLoad: 1 / (1 + 0.864 * 4.9985) }),
  ...([10, 20, 40] as const).map((sharing) =>
    claim(`A 10 s lease on a file with ${sharing} sharers needs ${relative(sharing, 10).toFixed(4)} of the messages.`)
      .from(`${leases}.1 and figure 1: 1 / (1 + R t_c) + S W / (2 R)`)
      .with({ ...shared(sharing), term: '10s' })
      .precision(0.04)
      .gives({ relativeLoad: relative(sharing, 10) }),
  ),
  ...([5, 30] as const).map((term) =>
    claim(`Unicast approvals cost 2 (S - 1) messages per write (term ${term} s, S = 10).`)
      .from(`${leases}.1`)
      .with({ ...shared(10), approvals: 'unicast', term })
      .precision(0.04)
      .gives({ relativeLoad: 1 / (1 + 0.864 * atClient(term)) + (2 * 9 * 0.039) / (2 * 0.864) }),
  ),
  claim('With 40 sharers per file, a lease pays off only beyond 1 / (R (alpha - 1)) = 10.7 s.')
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
        // The server keeps the lease until t_s, or until the next grant if the client renews within the last 100 ms.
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
  claim('Validating on every read takes two messages per read and no server state.')
    .from('Nelson, Welch, Ousterhout, "Caching in the Sprite network file system", ACM TOCS 6(1), 1988')
    .with({ protocol: 'check', sharing: 10 })
    .run({ ...run, replications: 4 })
    .tolerance({ relative: 0.001, reason: 'a read may straddle the start or the end of the run' })
    .gives({ relativeLoad: 1, records: 0, staleReads: 0 }),
  claim('A callback lasts until another client writes: with 5 sharers, 1 / (1 + R / (4 W)) of the reads fetch.')
    .from(renewal)
    .with({ protocol: 'callback', sharing: 5, approvals: 'unicast' })
    .precision(0.05)
    // Every holder is asked at each write by another client; all but those awaiting their first read hold a callback.
    .gives(
      ((): Record<string, number> => {
        const cycle = 1 / (4 * 0.039) + 1 / 0.864 + 0.003
        const held = 1 / (4 * 0.039) / cycle
        return { consistencyLoad: 20 * (2 / cycle + 0.039 * 8 * held), records: 20 * held }
      })(),
    ),
  timed(3, 2),
  timed(30, 10),
  claim('With a write-back delay of 30 s, writes are coalesced and 1 / (1 + W D) of them reach the server.')
    .from(renewal)
    .with({ readRate: 0, writeRate: 0.1, writeBack: '30s' })
    .run({ ...run, horizon: 6100 })
    .precision(0.02)
    .gives({ writeShare: 1 / (1 + 0.1 * 30) }),
  ...([0, 1, 2, 4, 8] as const).map((prefetch): Claim => {
    const rate = prefetch === 0 ? 1 / (0.02 + 0.004) : Math.min(1 / 0.004, prefetch / 0.02)
    return claim(
      `With 20 ms to fetch a block, 4 ms to process it and a prefetch depth of ${prefetch}, a scan reads ${rate.toFixed(1)} blocks per second.`,
    )
      .from('Maximum cycle mean of an event graph: Baccelli et al., Synchronization and Linearity (1992), section 2.5')
      .with({ ...scanning, prefetch })
      .run({ warmUp: 1, horizon: 61, replications: 3 })
      .tolerance({ relative: 0.001, reason: 'whole blocks are counted' })
      .gives({ scanRate: rate, serverBusy: rate * 0.004 })
  }),
  claim('After a crash, N clients with h files each have reopened all after N h c, on average after half that time.')
    .from('N h jobs of length c at one server at once: the i-th is done after i c')
    .with({ ...reopening, crashAt: '5s', outage: '20s' })
    .run({ horizon: 100, replications: 3 })
    .gives({ lastRecovered: 100 * 50 * 0.003, meanRecovered: (5001 / 2) * 0.003 }),
  claim('After a 20 s outage, writes wait a further 10 s until the longest lease has expired.')
    .from(
      'Gray and Cheriton, "Leases", SOSP 1989, section 2: recovery. Writes arrive uniformly over time: (20 x 10 + 10 x 10 / 2) / 200',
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
