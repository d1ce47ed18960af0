import { claim, percent, rows, type Claim } from '../../framework/model/claims/claim.ts'

const trips = 'Arithmetic: a connection is one round trip, a request and its response another'
const outage = 'Arithmetic: lambda / s requests per second until the name server knows, and half a time to live more'
const single = 'M/M/1: Kleinrock, Queueing Systems vol. 1 (1975), section 3.2'
const independence = 'Independence of the machines'
const idle = (policy: string, first: number, later: number, says: string): Claim =>
  claim(`An idle service answers the first request after ${first} ms ${says}.`)
    .from(trips)
    .with({ policy, arrivalRate: '0.05/s' })
    .run({ horizon: 5000, replications: 3 })
    .gives({ firstResponse: first / 1000, laterResponse: later / 1000 })

/** Many resolvers, so that the time until their entries expire is nearly the same in each run. */
const dying = (ttl: number, arrivalRate: number, lost: number, replications: number): Claim =>
  claim(`With one of four replicas dead, a TTL of ${ttl} s loses ${lost} requests at ${arrivalRate} per second.`)
    .from(outage)
    .with({ policy: 'dns-alias', resolvers: 2000, sessionLength: 1, failsAt: 0, ttl, arrivalRate })
    .run({ horizon: ttl + 15, replications })
    .gives({ lost })

export default [
  idle('central', 170, 170, 'when it is far away'),
  idle('http-redirect', 211, 50, 'when its main site sends clients to a replica near them'),
  idle('smart-client', 50, 50, 'when clients know the replica near them'),
  claim('Tripling all round-trip and service times triples the response times.')
    .from(trips)
    .with({
      policy: 'http-redirect',
      arrivalRate: '0.05/s',
      rttMain: '240ms',
      rttNear: '60ms',
      service: '30ms',
      redirectTime: '3ms',
    })
    .run({ horizon: 5000, replications: 3 })
    .gives({ firstResponse: 0.633, laterResponse: 0.15 }),
  dying(20, 100, 500, 20),
  dying(300, 100, 4000, 8),
  dying(3600, 8, 3620, 8),
  claim('A main site that notices after 10 s loses the 250 requests that it has sent to the dead replica meanwhile.')
    .from('Arithmetic: lambda d / s')
    .with({ policy: 'http-redirect', failsAt: 0 })
    .run({ horizon: 30, replications: 40 })
    .gives({ lost: 250 }),
  claim('A main site that detects the failure after 20 s loses 500 requests.')
    .from('Arithmetic: lambda d / s')
    .with({ policy: 'http-redirect', failsAt: 0, detection: '20s' })
    .run({ horizon: 40, replications: 40 })
    .gives({ lost: 500 }),
  claim('Smart clients lose nothing: each of the hundred near the dead replica is delayed once.')
    .from('By mechanism')
    .with({ failsAt: 0, clients: 400, arrivalRate: '20/s' })
    .run({ horizon: 1000, replications: 10 })
    .tolerance({ relative: 0.03, reason: 'some clients begin another session before they detect the failure' })
    .gives({ lost: 0, delayed: 100 }),
  claim('A proxy loses nothing, and delays only the sessions that start before its first time-out.')
    .from('By mechanism: the first one, and lambda / k s sessions per second for 10 s')
    .with({ policy: 'smart-proxy', failsAt: 0, arrivalRate: '200/s', clientTimeout: '10s' })
    .run({ horizon: 25, replications: 60 })
    .gives({ lost: 0, delayed: 101 }),
  claim('When the main site fails, redirected clients lose requests; smart clients are unaffected.')
    .from('By mechanism')
    .with({ failsAt: 0, fails: 'main-site' })
    .run({ horizon: 20, replications: 3 })
    .order({ served: { with: { policy: 'smart-client' }, is: 'greater', than: { policy: 'http-redirect' } } }),
  ...rows(
    ['smart-client', 0.99, 0.999999],
    ['http-redirect', 0.99, 0.989999],
    ['dns-alias', 0.99, 0.99],
    ['smart-client', 0.5, 0.875],
    ['http-redirect', 0.5, 0.4375],
    ['dns-alias', 0.5, 0.5],
  ).map(([policy, availability, served]) =>
    claim(`Three replicas of availability ${availability} serve ${percent(served, 6)} of the sessions under ${policy}.`)
      .from(`${independence}: 1 - (1 - a)^3 that any replica is up`)
      .with({ policy, availability, replicas: 3, sessionLength: 1, clientTimeout: 0 })
      .run({ horizon: 100, replications: 10 })
      .precision(0.02)
      .tolerances(
        served > 0.99
          ? {
              served: {
                absolute: 2e-5,
                reason: 'the runs are too short to see one session in a million fail',
                loose: true,
              },
            }
          : undefined,
      )
      .gives({ served }),
  ),
  claim('A main site that redirects in 1 ms is 50 % busy when fifty replicas run at 50 % load.')
    .from('Arithmetic: lambda r / k')
    .with({ policy: 'http-redirect', replicas: 50, arrivalRate: '2500/s' })
    .run({ warmUp: 2, horizon: 22, replications: 6 })
    .gives({ mainUtilisation: 0.5 }),
  claim('With random selection, four replicas are four M/M/1 queues, 50 % busy at 200 requests per second.')
    .from(single)
    .with({
      policy: 'http-redirect',
      choice: 'random',
      sessionLength: 1,
      service: 'exponential(10ms)',
      arrivalRate: '200/s',
      rttMain: 0,
      rttNear: 0,
      redirectTime: 0,
    })
    .run({ warmUp: 10, horizon: 310, replications: 10 })
    .gives({ firstResponse: 0.02 }),
  claim('At 60 % load, a random replica per session beats one per resolver, and round robin is better still.')
    .from(`${single}: the cost of load imbalance; Winston, Journal of Applied Probability 14, 1977`)
    .with({
      policy: 'http-redirect',
      choice: 'random',
      service: 'exponential(10ms)',
      arrivalRate: '240/s',
      ttl: '20s',
      rttMain: '20ms',
    })
    .run({ warmUp: 20, horizon: 220, replications: 6 })
    .order({
      laterResponse: { rises: [{ choice: 'round-robin' }, { choice: 'random' }, { policy: 'dns-alias' }] },
      firstResponse: { with: { choice: 'least-loaded', loadPeriod: 0 }, is: 'less', than: { choice: 'random' } },
    }),
]
