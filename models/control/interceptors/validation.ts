import { math } from '../../../engine/index.ts'
import { claimsWith, type Claim } from '../../claim.ts'

const layers = 'Arithmetic: each layer adds its own time to the call and to what a thread is held for'

const claim = claimsWith({ run: { warmUp: 0, horizon: 2000, replications: 4 } })

const around = (interceptors: number, cost: string, meanCall: number): Claim =>
  claim(`${interceptors} layers of ${cost} make a call of 3 ms one of ${+(1000 * meanCall).toPrecision(3)} ms.`)
    .from(`${layers}: R = base + k c`)
    .with({ rate: 1, work: '1ms', latency: '1ms', interceptors, cost })
    .gives({ meanCall })

const saturated = (interceptors: number, threads: number, throughput: number): Claim =>
  claim(`Behind ${interceptors} layers a component for ${1000 * threads} calls a second does ${throughput.toFixed(0)}.`)
    .from(`${layers}: X = threads / (D + k c)`)
    .with({ rate: 3000, interceptors, cost: '0.1ms', threads })
    .run({ warmUp: 1, horizon: 4, replications: 4 })
    .gives({ throughput, utilisation: 1 })

/** Calls of 50 ms, twenty a second, each with a thread for itself: the youngest inside ends last. */
const apart = { rate: 20, work: '50ms', cost: 0, threads: 1000 }
const drained = 0.05 - (1 - math.exp(-1)) / 20

const compressing = { messageInterceptors: 1, messages: 20, messageCost: '0.1ms', compression: 0.4 }

export default [
  around(0, '50us', 0.003),
  around(5, '0.2ms', 0.004),
  around(20, '50us', 0.004),
  saturated(0, 1, 1000),
  saturated(10, 1, 500),
  saturated(10, 4, 2000),
  claim('At 80 % load a layer more costs four times its time.')
    .from('M/D/1: Kleinrock, Queueing Systems vol. 1 (1975), eq. 5.113: S + lambda S^2 / (2 (1 - lambda S))')
    .with({ rate: 500, interceptors: 3, cost: '0.2ms' })
    .run({ warmUp: 5, horizon: 105, replications: 10 })
    .gives({ meanCall: 0.0048, utilisation: 0.8 }),
  claim('A layer that sees each message pays for itself on a slow link, where it leaves 40 % of them.')
    .from('Arithmetic: 20 kB x 40 % at 10 Mbit/s and 20 x 0.1 ms, against 16 ms')
    .with({ ...compressing, rate: 1, interceptors: 0, bandwidth: '10Mbps', size: '20kB' })
    .gives({ meanCall: 0.0064 + 0.002 + 0.001 }),
  claim('Calls that come while the component is exchanged are lost where they are refused: (q + s) lambda of them.')
    .from('A Poisson process: 0.02 s to end what is inside and 0.2 s to exchange, at 100 calls a second')
    .with({ swapEvery: '2s', quiesce: '20ms', swap: '200ms', meanwhile: 'refused' })
    .run({ warmUp: 0, horizon: 222, replications: 10 })
    .gives({ met: 22, closed: 0.22, success: 2 / 2.22 }),
  claim('None is lost where they are queued: one call in a hundred waits for nearly all of the exchange.')
    .from('Of the calls 0.22 / 2.22 come meanwhile, evenly, and wait for its end')
    .with({ swapEvery: '2s', quiesce: '20ms', swap: '200ms', work: '10us', cost: 0 })
    .run({ warmUp: 0, horizon: 222, replications: 10 })
    .gives({ met: 22, success: 1, p99Call: 0.22 * (1 - 0.01 / (0.22 / 2.22)) }),
  claim('A component is closed for longer where calls inside have to end first.')
    .from('Poisson arrivals: the youngest call of those inside came an exponential time ago, cut off at its length')
    .with({ ...apart, swapEvery: '1s', quiesce: 0, swap: '100ms', meanwhile: 'refused' })
    .run({ warmUp: 0, horizon: 600, replications: 10 })
    .gives({ closed: 0.1 + drained }),
]
