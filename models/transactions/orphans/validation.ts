import { claimsWith, percent, type Claim } from '../../claim.ts'

const paper = 'Haskin et al., "Recovery management in QuickSilver", ACM TOCS 6(1), 1988'
const little = "Little's law: handles left behind per second, times how long each stays"
const run = { warmUp: 600, horizon: 6600, replications: 10 }
/** What takes no more than seconds. */
const quick = { warmUp: 100, horizon: 3100, replications: 10 }

const claim = claimsWith({ run: quick })

const atomic = (fails: string, expected: Claim['expected']): Claim =>
  claim(`Whenever the ${fails} dies, in a transaction all writes stay or none.`)
    .from(`${paper}: a manager that has not logged a commit aborts`)
    .with({ dies: 'anywhere', fails })
    .run({ warmUp: 200, horizon: 6200, replications: 10 })
    .gives({ halfDone: 0, ...expected })

const half = (cleanup: string, servers: number, halfDone: number): Claim =>
  claim(`With ${cleanup} of ${servers} servers ${percent(halfDone)} of the clients leave something half done.`)
    .from('Of 2 n steps, each as likely, n - 1 are between the first write and the last')
    .with({ cleanup, servers, dies: 'anywhere' })
    .run(run)
    .gives({ halfDone })

export default [
  claim('A manager frees the handles of a dead client as soon as it knows, one after the other.')
    .from(`${paper}: detection + n calls, in one phase; ${little}`)
    .with({ servers: 5, detection: '20ms', call: '2ms', rate: 10 })
    .gives({ delay: 0.03, orphans: 10 * 5 * 0.026 }),
  claim('Servers that wait for three time-outs keep them three thousand times as long.')
    .from(`Arithmetic: k time-outs; ${little}`)
    .with({ cleanup: 'time-outs' })
    .gives({ delay: 30, orphans: 90 }),
  claim('Shorter and fewer time-outs leave less.')
    .from(`Arithmetic: k time-outs; ${little}`)
    .with({ cleanup: 'time-outs', timeout: '2s', misses: 2 })
    .gives({ delay: 4, orphans: 12 }),
  claim('A lease of which half is renewed each time leaves three quarters of its time, where clients hold it for long.')
    .from(`A lease ends at a time that is even between two renewals; ${little}`)
    .with({ cleanup: 'leases', lease: '20s', renewal: '10s', work: 'uniform(0s, 100s)' })
    .gives({ delay: 15, orphans: 45 }),
  claim('Notes on disk are followed when somebody looks for them: after half of the time between two looks.')
    .from(`Poisson deaths are even between two looks; ${little}`)
    .with({ cleanup: 'breadcrumbs', sweep: '100s' })
    .run(run)
    .gives({ delay: 50.00198, orphans: 150 }),
  claim('When the whole computer dies, servers free what had not come to a vote at once, and notes wait for it.')
    .from(`${paper}: a lost connection to a superior aborts`)
    .with({ fails: 'computer', repair: '60s' })
    .order({
      delay: {
        with: { cleanup: 'transactions' },
        is: 'less',
        than: [{ cleanup: 'breadcrumbs' }, { cleanup: 'time-outs' }],
      },
    }),
  atomic('client', {}),
  // Of its 11 steps 6 come when some servers have voted and not all have heard.
  atomic('computer', { delay: (6 * 120) / 11 }),
  claim('A manager that dies before it has logged its decision leaves all servers that have voted waiting for it.')
    .from(`${paper}: who has voted cannot decide`)
    .with({ fails: 'computer', dies: 'at-step', step: 7, repair: '30s' })
    .gives({ delay: 30 + 3 * 0.00066, halfDone: 0 }),
  claim('A manager on another computer leaves nobody waiting: it goes on, as when the client alone has died.')
    .from(`${paper}: the coordinator moves to its only subordinate, or has a copy there`)
    .with({ fails: 'computer', coordinator: 'elsewhere', dies: 'at-step', step: 7, repair: '30s' })
    .gives({ delay: 3 * 0.00066, halfDone: 0 }),
  half('time-outs', 3, 1 / 3),
  half('leases', 10, 0.45),
]
