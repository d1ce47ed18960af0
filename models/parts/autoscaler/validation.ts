import { claim } from '../../claim.ts'

export default [
  claim('The autoscaler settles at the offered load divided by the target utilisation.')
    .from('Arithmetic: 4.5 busy servers over 60 % are 7.5 copies, rounded up')
    .run({ warmUp: 600, horizon: 1200, replications: 4 })
    .gives({ 'autoscaler.copies': 8, 'web.utilisation': 4.5 / 8 }),
  claim('A server that is switched off when idle adds its mean start-up time to the mean latency.')
    .from(
      'Welch, On a generalized M/G/1 queuing process in which the first customer of each busy period receives exceptional service, Operations Research 12(5), 1964',
    )
    .with({
      'clients.rate': 0.5,
      'web.copies': 1,
      'web.work': 'exponential(1s)',
      'autoscaler.min': 0,
      'autoscaler.max': 1,
      'autoscaler.startUp': 'exponential(10s)',
      'autoscaler.coolDown': '20ms',
    })
    .run({ warmUp: 200, horizon: 10_200, replications: 20 })
    // Off for 2 s, then 10 s of starting and the time in which one server has done with 6 jobs: 12 s.
    .gives({ 'clients.meanLatency': 2 + 10, 'autoscaler.copies': 22 / 24, 'autoscaler.starts': 1 / 24 }),
  claim('Scaling on own work with a higher target needs fewer copies.')
    .from('Arithmetic: 4.5 working servers over 80 % are 5.6 copies, rounded up')
    .with({ 'web.copies': 8, 'autoscaler.follows': 'working', 'autoscaler.target': 0.8 })
    .run({ warmUp: 200, horizon: 500, replications: 4 })
    .gives({ 'autoscaler.copies': 6, 'web.utilisation': 4.5 / 6 }),
  claim('When the queues keep growing, scaling on queue length reaches the maximum number of copies.')
    .from('Arithmetic: 3 servers with a capacity of 300 jobs/s receive 450/s')
    .with({ 'autoscaler.follows': 'queueLength', 'autoscaler.target': 10, 'autoscaler.max': 3 })
    .run({ warmUp: 300, horizon: 400, replications: 3 })
    .gives({ 'autoscaler.copies': 3, 'web.utilisation': 1 }),
]
