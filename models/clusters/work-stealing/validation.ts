import { claimsWith, type Claim } from '../../framework/model/claims/claim.ts'

const limit =
  'Mitzenmacher, Analyses of load stealing models based on differential equations, SPAA 1998: very many machines'
const single = 'M/M/1: Kleinrock, Queueing Systems vol. 1 (1975), section 3.2'

const claim = claimsWith({ source: limit })

const stealing = (load: number, meanLatency: number, alone: number): Claim =>
  claim(`At load ${load}, stealing cuts the time in system from ${alone} to ${meanLatency.toFixed(1)} service times.`)
    .with({ load })
    .run(load > 0.9 ? { warmUp: 300, horizon: 600, replications: 6 } : { warmUp: 100, horizon: 300, replications: 6 })
    .tolerance({ relative: 0.02, reason: 'the formula is for infinitely many machines, not 500' })
    .gives({ meanLatency, utilisation: load })

export default [
  stealing(0.5, 1.618, 2),
  stealing(0.9, 3.541, 10),
  stealing(0.95, 4.887, 20),
  claim('At load 0.9, one task in five or six is stolen, and a third of the attempts fail.')
    .run({ warmUp: 100, horizon: 300, replications: 6 })
    .gives({ steals: 0.1824, failedAttempts: 0.1 }),
  claim('Without stealing each machine is an M/M/1 queue: two service times in system at half load.')
    .from(single)
    .with({ attempts: 0, load: 0.5, taskTime: 'exponential(2s)' })
    .run({ warmUp: 100, horizon: 600, replications: 6 })
    .gives({ meanLatency: 4 }),
  claim('More attempts help; slow transfers reduce the gain, and a steal threshold of four reduces it further.')
    .with({ machines: 200, load: 0.8 })
    .run({ warmUp: 60, horizon: 360, replications: 6 })
    .order({
      meanLatency: {
        rises: [
          { attempts: 3 },
          { attempts: 1 },
          { stealTime: '0.5s' },
          { stealTime: '0.5s', stealFrom: 4 },
          { attempts: 0 },
        ],
      },
    }),
]
