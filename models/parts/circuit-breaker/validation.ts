import { math } from '../../../engine/index.ts'
import { claimsWith } from '../../claim.ts'
import { largest } from '../../contract/extremes.ts'

const run = { warmUp: 100, horizon: 10_100, replications: 10 }

/** One call after the other, each of which fails with probability p: a message of two is lost. */
const failing = (p: number) => ({
  'clients.rate': 10,
  'breaker.opensFor': '1s',
  'network.loss': 1 - Math.sqrt(1 - p),
  'network.brokenAfter': '1us',
  'server.work': '0s',
  'server.servers': 1000,
})

/**
 * Mean number of calls until k have failed in a row.
 * @source Feller, An Introduction to Probability Theory, vol. 1 (1968), XIII.7
 */
function untilStreak(k: number, p: number): number {
  const inARow = math.pow(p, k)
  return (1 - inARow) / ((1 - p) * inARow)
}

/** Mean number of calls until `failures` of the last `size` have failed, from the chain of what the last ones were. */
function untilRate(size: number, failures: number, p: number): number {
  const states = 1 << size
  const isOpen = (last: number): boolean => last.toString(2).replaceAll('0', '').length >= failures
  let left = new Float64Array(states)
  for (let change = 1; change > 1e-12;) {
    const after = left.map((_, last) => {
      const failed = ((last << 1) | 1) % states
      const succeeded = (last << 1) % states
      return 1 + p * (isOpen(failed) ? 0 : left[failed]!) + (1 - p) * (isOpen(succeeded) ? 0 : left[succeeded]!)
    })
    change = largest(after.map((value, i) => Math.abs(value - left[i]!)))
    left = after
  }
  // The first `size` calls fill the window: each outcome of them is as likely as its failures make it.
  let mean = size
  for (let last = 0; last < states; last++) {
    const failed = last.toString(2).replaceAll('0', '').length
    if (!isOpen(last)) mean += math.pow(p, failed) * math.pow(1 - p, size - failed) * left[last]!
  }
  return mean
}

/**
 * What follows for ten calls a second, when it opens for some seconds each time and once more for each probe that fails: in the time from
 * closing to closing come the calls that open it, and for each opening those that are refused and the probes up to the first that fails.
 */
function cycle(callsToOpen: number, p: number, opensFor = 1, probes = 1): Readonly<Record<string, number>> {
  const closes = math.pow(1 - p, probes)
  const openings = 1 / closes
  const refused = 10 * opensFor * openings
  const probed = ((1 - closes) / p) * openings
  const calls = callsToOpen + refused + probed
  return {
    'breaker.calls': 10,
    'breaker.callsToOpen': callsToOpen,
    'breaker.refused': refused / calls,
    'breaker.open': (refused + probed) / calls,
    'breaker.openings': (10 * openings) / calls,
  }
}

const claim = claimsWith({
  source: 'Feller, An Introduction to Probability Theory, vol. 1 (1968), XIII.7: (1 - p^k) / ((1 - p) p^k)',
  run,
})

export default [
  claim('If half of the calls fail, five consecutive failures take 62 calls on average.')
    .with(failing(0.5))
    .gives(cycle(untilStreak(5, 0.5), 0.5)),
  claim('If half of the calls fail, the breaker opens four times on average before two probes in a row succeed.')
    .from('A geometric number: 1 / (1 - p)^2')
    .with({ ...failing(0.5), 'breaker.opensFor': '2s', 'breaker.probes': 2 })
    .gives(cycle(untilStreak(5, 0.5), 0.5, 2, 2)),
  claim('If a fifth of the calls fail, three consecutive failures take 155 calls on average.')
    .with({ ...failing(0.2), 'breaker.failures': 3 })
    .run({ ...run, replications: 20 })
    .gives({ 'breaker.callsToOpen': untilStreak(3, 0.2) }),
  claim('Six failures among the last eight calls occur sooner than six in a row.')
    .from('Markov chain of the outcomes of the last eight calls, solved in validation.ts')
    .with({ ...failing(0.5), 'breaker.trips': 'rate', 'breaker.window': 8, 'breaker.failures': 6 })
    .gives({ 'breaker.callsToOpen': untilRate(8, 6, 0.5) }),
]
