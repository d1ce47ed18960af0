import { math } from '../../../engine/index.ts'
import { claimsWith } from '../../claim.ts'
import { erlangWait } from '../../contract/formulas/erlang.ts'

const calm = { faults: 'none' }
const failing = '[{kind: fail, part: worker, share: 0.5}]'

const claim = claimsWith({ run: { warmUp: 20, horizon: 520, replications: 20 } })

export default [
  claim('Jobs wait for four consumers as in M/M/c, and producers do not wait at all.')
    .from('Erlang C: Kleinrock, Queueing Systems vol. 1 (1975), section 3.5')
    .with({ ...calm, 'clients.rate': 360, 'queue.consumers': 4 })
    .gives({
      'queue.meanWait': erlangWait(360, 0.01, 4)!,
      'queue.queueLength': 360 * erlangWait(360, 0.01, 4)!,
      'queue.utilisation': (360 * 0.01) / 4,
      'clients.meanLatency': 0,
    }),
  claim('The time to clear the backlog of an outage is the backlog divided by the spare capacity.')
    .from('Arithmetic: 1000 jobs less the one that was inside before, at 100 - 50 per second')
    .run({ warmUp: 60, horizon: 300, replications: 60 })
    .gives({ 'queue.recovery': (50 * 20 - 1) / 50 }),
  claim('A job that outlasts the visibility time-out is redelivered.')
    .from('A geometric number: 1 / (1 - P(more than 2 s)) for exponential work of 1 s')
    .with({
      ...calm,
      'clients.rate': 10,
      'queue.consumers': 'unlimited',
      'queue.visibility': '2s',
      'worker.work': 'exponential(1s)',
    })
    .gives({ 'queue.tries': 1 / (1 - math.exp(-2)), 'worker.calls': 10 / (1 - math.exp(-2)) }),
  claim('If late acknowledgements count, a job is redelivered only until any of its consumers finishes.')
    .from(
      'After k visibility time-outs of one mean service time, no consumer is done with probability exp(-k (k + 1) / 2)',
    )
    .with({
      ...calm,
      'clients.rate': 10,
      'queue.consumers': 'unlimited',
      'queue.visibility': '1s',
      'queue.late': 'counts',
      'worker.work': 'exponential(1s)',
    })
    .gives({ 'queue.tries': 1 + math.exp(-1) + math.exp(-3) + math.exp(-6) + math.exp(-10) }),
  claim('If each of n deliveries fails with probability q, a job is dead-lettered with probability q^n.')
    .from('A geometric number cut off at n: (1 - q^n) / (1 - q) deliveries')
    .with({ faults: failing, 'queue.consumers': 10, 'queue.deliveries': 3, 'queue.pause': '100ms' })
    .gives({ 'queue.dead': 50 / 8, 'queue.done': (50 * 7) / 8, 'queue.tries': 1.75 }),
  claim('Jobs with the same key run one at a time, however many consumers there are.')
    .from('M/M/1: Kleinrock, Queueing Systems vol. 1 (1975), section 3.2')
    .with({ ...calm, 'queue.consumers': 4, 'queue.order': 'key' })
    .gives({ 'queue.meanWait': 0.01, 'queue.meanTime': 0.02 }),
  claim('An initial backlog shrinks at the service rate minus the arrival rate.')
    .from('Arithmetic: 1000 jobs less the one in service, and less 50 per second, on average over 10 s')
    .with({ ...calm, 'queue.starts': 1000 })
    .run({ warmUp: 0, horizon: 10, replications: 20 })
    .gives({ 'queue.queueLength': 1000 - 1 - 50 * 5 }),
  claim('A queue with a capacity of five rejects jobs as M/M/1/K does.')
    .from('A birth and death process: at a load of 1, each number of jobs from 0 to 5 is equally likely')
    .with({ ...calm, 'clients.rate': 100, 'queue.room': 5 })
    .gives({ 'clients.success': 5 / 6, 'queue.done': (100 * 5) / 6 }),
]
