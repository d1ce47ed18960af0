import { claimsWith, percent, type Claim } from '../../claim.ts'

const brewer = 'Brewer, Lessons from giant-scale services, IEEE Internet Computing 5(4), 2001'

/** Nothing fails but what a claim says. */
const sound = { mtbf: 'unlimited' }
const claim = claimsWith({ run: { warmUp: 0, horizon: 3600, replications: 3 } })

const upgrade = (plan: string, lost: number, text: string): Claim =>
  claim(`${text}; the work that is not done is that of ten minutes of the cluster, as under any plan.`)
    .from(`${brewer}, equation 5 and figure 5: n u DQ / n; beyond 70 % load what the nodes that are left cannot do`)
    .with({ ...sound, upgrade: plan })
    .gives({ dqLost: 600, queriesLost: lost, uptime: 5 / 6 })

/** Users who wait 4 s, in a queue that grows. */
const impatient = { ...sound, nodes: 1, dqPerNode: 2000, cost: 1, patience: '4s' }
const fluid = { relative: 0.05, reason: 'fluid: the queue grows evenly' }

const tooLate = (load: number, last: number): Claim =>
  claim(`At ${100 * load} % load nobody who comes after ${last} s is answered within 4 s any more.`)
    .from('Fluid: the wait grows by (load - 1) s each second')
    .with({ ...impatient, load })
    .run({ warmUp: 0, horizon: 3 * last, replications: 5 })
    .tolerance(fluid)
    .gives({ lastInTime: last })

const inTime = (load: number, share: number): Claim =>
  claim(`With room for what is served in 4 s, ${percent(share)} are answered in time at ${percent(load)} load.`)
    .from('Fluid: the cluster is always busy, with queries that are not too late: 1 / load')
    .with({ ...impatient, load, admission: 'bound', queueBound: 8000 })
    .run({ warmUp: 10, horizon: 30, replications: 5 })
    .tolerance(fluid)
    .gives({ yield: share })

/** Nine of ten queries cost 1, the others 50: 400 per second, where 1000 cheap ones are the limit. */
const mixed = { ...sound, nodes: 1, dqPerNode: 1000, load: 2.36, cost: 'empirical(1 90, 50 10)' }

export default [
  claim('When two of five replicas are dead, two fifths of the capacity are lost and the others have 5/3 of the load.')
    .from(`${brewer}, table 1: k / n and n / (n - k)`)
    .with({ ...sound, nodes: 5, dead: 2, load: 1 })
    .gives({ uptime: 0.6, nodeLoad: 5 / 3 }),
  claim('When one of two replicas is dead at full load, half of the queries are answered, from all data.')
    .from(`${brewer}: replicas lose yield`)
    .with({ ...sound, nodes: 2, dead: 1, load: 1, dqPerNode: 10, admission: 'bound', queueBound: 50 })
    .run({ warmUp: 100, horizon: 2100, replications: 5 })
    .gives({ yield: 0.5, harvest: 1 }),
  claim('When one of two partitions is dead at full load, all queries are answered, from half of the data.')
    .from(`${brewer}: partitions lose harvest`)
    .with({ ...sound, nodes: 2, dead: 1, load: 1, dqPerNode: 100, layout: 'partitioned' })
    .run({ warmUp: 0, horizon: 600, replications: 5 })
    .gives({ yield: 1, harvest: 0.5, nodeLoad: 1 }),
  upgrade('rolling', 0, 'An upgrade of one node after the other loses no query at 70 % load'),
  upgrade('big-flip', 240, 'An upgrade of each half loses the queries of four minutes of full load'),
  upgrade('fast-reboot', 420, 'An upgrade of all at once loses those of seven minutes'),
  claim('A queue that is bounded at ten answers half of the queries at twice the load, after nine service times.')
    .from('M/M/1/K: Kleinrock, Queueing Systems vol. 1 (1975), section 3.6')
    .with({ ...sound, nodes: 1, load: 2, admission: 'bound' })
    .run({ warmUp: 100, horizon: 20_100, replications: 10 })
    .precision(0.03)
    .gives({ yield: 0.4998, meanTime: 9.01 }),
  tooLate(1.5, 8),
  tooLate(2, 4),
  inTime(1.5, 2 / 3),
  inTime(2, 0.5),
  claim('Who serves the cheap queries first answers 93 % of them all.')
    .from(`Arithmetic on ${brewer}, p. 53: all 360 cheap ones, and (1000 - 360) / 50 of the 40 dear ones`)
    .with({ ...mixed, admission: 'cheap-first' })
    .run({ warmUp: 10, horizon: 210, replications: 10 })
    .gives({ yield: 0.932 }),
  claim('Who refuses queries whatever they cost answers 42 % of the same ones.')
    .from(`Arithmetic on ${brewer}, p. 53: 1000 / (360 + 40 x 50)`)
    .with({ ...mixed, admission: 'bound', queueBound: 200 })
    .run({ warmUp: 10, horizon: 210, replications: 10 })
    .gives({ yield: 0.424 }),
  claim('At twice the load all queries can be answered, from half of the data each.')
    .from(`${brewer}: data per query times queries per second is constant`)
    .with({ ...sound, load: 2, admission: 'less-data' })
    .run({ warmUp: 100, horizon: 5100, replications: 10 })
    .gives({ yield: 1, harvest: 0.5 }),
  claim('A node that fails every 1000 hours and is repaired within one is up for 99.9 % of the time.')
    .from(`${brewer}, equation 1: (MTBF - MTTR) / MTBF`)
    .with({ nodes: 200, dqPerNode: 1e-6, mttr: '1h' })
    .run({ warmUp: 0, horizon: 3_600_000, replications: 20 })
    .precision(0.1)
    .gives({ uptime: 0.999, dqLost: 3600 }),
  claim('Four nines leave a minute off per week.')
    .from(`${brewer}, equation 1: a week times MTTR / MTBF`)
    .with({ nodes: 1000, dqPerNode: 1e-6, mtbf: '1000h', mttr: '6min' })
    .run({ warmUp: 0, horizon: 604_800, replications: 20 })
    .precision(0.12)
    .gives({ dqLost: 60.48 }),
  claim('The longer each node takes, the more work an upgrade costs.')
    .from(`${brewer}, equation 5: n u DQ / n`)
    .with({ ...sound, upgrade: 'rolling', upgradeTime: '15min' })
    .gives({ dqLost: 900, queriesLost: 0 }),
]
