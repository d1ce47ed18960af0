import { claimsWith, type Claim } from '../../claim.ts'

const halves =
  'Half the difference of the two ways, (d1 - d2) / 2: Mills, Internet time synchronization: the Network Time Protocol, IEEE Trans. Communications 39(10), 1991'
const cristian =
  'At most half the round trip less the least delay: Cristian, Probabilistic clock synchronization, Distributed Computing 3, 1989'
const lundelius =
  'Lundelius and Lynch, An upper and lower bound for clock synchronization, Information and Control 62, 1984: u (1 - 1/n)'

/** Clocks that run alike, and nothing else happens. */
const even = { drift: 0, resync: '1s' }
/** Messages that take no time. */
const instant = { requestDelay: 0, answerDelay: 0 }
const run = { warmUp: 0, horizon: 2000, replications: 10 }

const claim = claimsWith({ source: cristian, run: { warmUp: 0, horizon: 1000, replications: 3 } })

const worst = (machines: number): Claim =>
  claim(`Messages that are 10 ms slower one way leave ${machines} clocks ${10 * (1 - 1 / machines)} ms apart at best.`)
    .from(lundelius)
    .with({ ...even, algorithm: 'average', machines, requestDelay: '30ms', answerDelay: '20ms' })
    .gives({ meanSkew: 0.01 * (1 - 1 / machines) })

export default [
  claim('Exponential delays of a mean m put a clock off by m / 2 on average, and by 1.498 m in one case of 20.')
    .from(`${halves}; the difference of two exponential times is a law of Laplace: Feller, vol. 2 (1971), II.4`)
    .with({ ...even, algorithm: 'ntp', requestDelay: 'exponential(20ms)', answerDelay: 'exponential(20ms)' })
    .run({ ...run, horizon: 10_000 })
    .precision(0.02)
    .gives({ error: 0.01, p95Error: 0.02996, bound: 0.02, worstShare: 1 }),
  claim('The bound holds even where the next round is due before most answers are there.')
    .with({ ...even, algorithm: 'cristian', resync: '10ms', minDelay: '5ms' })
    .run({ ...run, horizon: 200 })
    .precision(0.02)
    .gives({ worstShare: 1, error: 0.005 }),
  claim('A way there of 30 ms and one back of 10 ms put a clock 10 ms wrong, half of what it has to reckon with.')
    .from(`${halves}; ${cristian}`)
    .with({ ...even, algorithm: 'cristian', requestDelay: '30ms', answerDelay: '10ms' })
    .gives({ error: 0.01, bound: 0.02, worstShare: 0.5 }),
  claim('Who knows that no message takes less than 10 ms knows the error exactly.')
    .with({ ...even, algorithm: 'cristian', requestDelay: '20ms', answerDelay: 0, minDelay: '10ms' })
    .gives({ error: 0.01, bound: 0.01, worstShare: 1 }),
  claim('Who does not know how long the server worked takes half of it for a part of the way.')
    .from(`${halves}, with the work of the server in d1`)
    .with({ ...even, algorithm: 'cristian', requestDelay: '10ms', answerDelay: '10ms', processing: '8ms' })
    .gives({ error: 0.004, bound: 0.014 }),
  claim('The quicker the best of several exchanges was, the less a clock is off.')
    .with({ ...even, algorithm: 'cristian' })
    .run(run)
    .order({ error: { falls: [{ samples: 1 }, { samples: 2 }, { samples: 4 }, { samples: 8 }] } }),
  claim('Clocks that gain or lose 10 ms in a second, and are set right every 5 s, are never more than 100 ms apart.')
    .from('Two clocks part by 2 rho in a second, so that R = delta / (2 rho): Cristian, Distributed Computing 3, 1989')
    .with({ ...instant, drift: 0.01, resync: '5s' })
    .gives({ maxSkew: 0.1, meanSkew: 0.1 }),
  claim('Clocks that nobody sets part for ever.')
    .from('Arithmetic: 2 x 5 ms, and 2 rho in each of 1000 s')
    .with({ ...even, algorithm: 'none', drift: 1e-4, offset: '5ms' })
    .gives({ maxSkew: 0.21 }),
  ...[2, 4, 10].map(worst),
  claim('The mean of all clocks goes along when one of them jumps, unless those that are far off do not count.')
    .from('Gusella and Zatti, IEEE Trans. Software Engineering 15(7), 1989: the accuracy of TEMPO in Berkeley UNIX')
    .with({ ...even, ...instant, algorithm: 'berkeley', stepEvery: '500s', step: '10s' })
    .run(run)
    .order({ ahead: { with: { tolerance: '1s' }, is: 'less', than: { tolerance: 'unlimited' } } }),
  claim('Each jump of one of five clocks takes the mean of all with it by a fifth.')
    .from('Arithmetic: five clocks that jump by 1 s every 10 s, for 2000 s')
    .with({ ...even, ...instant, algorithm: 'berkeley', stepEvery: '10s' })
    .run({ warmUp: 0, horizon: 2000, replications: 30 })
    .precision(0.03)
    .gives({ ahead: 200 }),
]
