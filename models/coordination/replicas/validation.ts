import { claimsWith } from '../../claim.ts'

const binomial = 'Binomial law of the replicas that are up: Feller, vol. 1 (1968), VI.2'
const orders = 'Order statistics of exponential times: Feller, vol. 2 (1971), I.6'

const calm = { meanUp: 'unlimited' }
/** A write is long done when the next one comes. */
const seldom = { ...calm, quorum: 'chosen', asks: 'quorum', rate: 1, writeShare: 0.1, serviceTime: '1ms' }

const busy = { ...calm, rate: 100, writeShare: 0.5 }
const short = { warmUp: 10, horizon: 110, replications: 10 }
/** All that stands between a client and a request that takes 10 ms. */
const hidden = { ...calm, serviceTime: '10ms', lookup: '5ms', directory: 0.99, conversion: '2ms' }
/** Replicas that are down half of the time, and so is a majority. */
const often = { meanUp: '10s', meanDown: '10s', serviceTime: '1ms' }
/** Replicas that are down for a tenth of the time. */
const failing = { meanUp: '9s', meanDown: '1s', serviceTime: '1ms', writeShare: 0.5 }

const claim = claimsWith({ source: binomial, run: { warmUp: 100, horizon: 10_100, replications: 10 } })

export default [
  claim('Three replicas that are down for a tenth of the time lack a majority for 2.8 % of the requests.')
    .with(failing)
    .precision(0.1)
    .gives({ unreadable: 0.028, unwritable: 0.028 }),
  claim('Where all of them must take a write, 27 % of the writes fail.')
    .with({ ...failing, quorum: 'write-all' })
    .gives({ unwritable: 0.271 }),
  claim('Who asks only a majority of them lacks one of it for 19 % of the requests.')
    .with({ ...failing, asks: 'quorum' })
    .gives({ unreadable: 0.19, unwritable: 0.19 }),
  claim('A read of one of three replicas misses the last write of one other in two thirds of the cases.')
    .from('Bailis et al., PVLDB 5(8), 2012: C(N - W, R) / C(N, R)')
    .with({ ...seldom, reads: 1, writes: 1 })
    .gives({ staleReads: 2 / 3 }),
  claim('With two of three written it is a third.')
    .from('Bailis et al., PVLDB 5(8), 2012: C(N - W, R) / C(N, R)')
    .with({ ...seldom, reads: 1, writes: 2 })
    .gives({ staleReads: 1 / 3 }),
  claim('Reads and writes that have a replica in common miss nothing, and take as long as the answers that they need.')
    .from(`${orders}; R + W > N: Gifford, Weighted voting for replicated data, SOSP 1979`)
    .with({ ...busy, quorum: 'chosen', replicas: 5, reads: 2, writes: 4 })
    .run(short)
    .gives({ staleReads: 0, readTime: 0.01 * (1 / 5 + 1 / 4), writeTime: 0.01 * (1 / 5 + 1 / 4 + 1 / 3 + 1 / 2) }),
  claim('Who asks no more replicas than must answer waits for the slowest of them.')
    .from(orders)
    .with({ ...busy, replicas: 5, asks: 'quorum' })
    .run(short)
    .gives({ readTime: 0.01 * (1 + 1 / 2 + 1 / 3) }),
  claim('Each transparency adds its time: the directory, and the conversion on both ways.')
    .from('Arithmetic: 5 + 2 + 10 + 2 ms; a failed look-up and a pause before the second attempt of one in a hundred')
    .with({ ...hidden, attempts: 2, pause: '1s' })
    .run({ warmUp: 0, horizon: 10_000, replications: 10 })
    .gives({ latency: (0.99 * 0.019 + 0.0099 * (0.005 + 1 + 0.019)) / 0.9999 }),
  claim('A second attempt right after the first finds the same replicas down.')
    .with({ ...often, attempts: 2, pause: 0 })
    .gives({ success: 0.5 }),
  claim('A second attempt after repairs succeeds as often as the first did.')
    .with({ ...often, attempts: 2, pause: '100s' })
    .gives({ success: 0.75 }),
  claim('A directory that answers four questions of five loses every fifth request.')
    .from('Arithmetic')
    .with({ ...calm, directory: 0.8 })
    .gives({ success: 0.8 }),
]
