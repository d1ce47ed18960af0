import { claimsWith, type Claim, type RunLength, type Setting, type Tolerance } from '../../claim.ts'

const demers = 'Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987'

const printed: Tolerance = {
  relative: 0.05,
  reason: 'means of a Monte-Carlo study of 1000 sites, printed with two or three digits',
}
/** Residues of a few sites in a thousand. */
const fewDigits: Tolerance = { relative: 0.1, reason: 'printed with one or two digits' }

const runs = (replications: number): RunLength => ({ horizon: Infinity, replications })

const claim = claimsWith({ source: `${demers}, section 1.4: s = exp(-k (1 - s)), s = exp(-m)`, run: runs(60) })

/** A row of a table of the paper, which has 1000 sites. */
const table = (number: number, parameters: Setting) =>
  claimsWith({
    source: `${demers}, table ${number}`,
    parameters: { sites: 1000, ...parameters },
    precision: 0.1,
    tolerance: printed,
  })
const counting = table(1, {})
const tossing = table(2, { feedback: false, interest: 'coin' })
const asking = table(3, { exchange: 'pull' })

function everywhere(sentence: string, exchange: string, sites: number, lastDelay: number, replications: number): Claim {
  return claim(sentence)
    .from(
      `independent Monte-Carlo of the published rule (for push log2 n + ln n + 1.4, after Pittel, SIAM J. Appl. Math. 47, 1987)`,
    )
    .with({ interest: 'for ever', exchange, sites })
    .run(runs(replications))
    .tolerance({ relative: 0.03, reason: 'the reference is a mean of a few hundred runs' })
    .gives({ lastDelay, residue: 0 })
}

/** The same for so few sites that the chain of how many know can be solved. */
function thousand(sentence: string, exchange: string, lastDelay: number, replications: number): Claim {
  return claim(sentence)
    .from('exact: mean time to the end of the Markov chain of how many sites know (cover.test.ts)')
    .with({ interest: 'for ever', exchange, sites: 1000 })
    .run(runs(replications))
    .gives({ lastDelay, residue: 0 })
}

/** What the paper says in words about its variants of a rumour. */
const better = claimsWith({ source: `${demers}, section 1.4`, parameters: { k: 2 }, run: runs(200) })

export default [
  counting('Telling on until one telling was in vain leaves every sixth site ignorant.')
    .with({ k: 1 })
    .run(runs(400))
    .gives({ residue: 0.18, traffic: 1.7, lastDelay: 16.8 }),
  counting('Until two in a row were in vain, it leaves four in a hundred.')
    .with({ k: 2 })
    .run(runs(400))
    .gives({ residue: 0.037, traffic: 3.3, lastDelay: 16.9 }),
  counting('Until three in a row were in vain, it leaves one in a hundred.')
    .with({ k: 3 })
    .run(runs(600))
    .tolerance(fewDigits)
    .gives({ residue: 0.011, traffic: 4.5, lastDelay: 17.4 }),
  counting('Until four in a row were in vain, it leaves one in three hundred.')
    .with({ k: 4 })
    .run(runs(800))
    .tolerance(fewDigits)
    .gives({ residue: 0.0036, traffic: 5.6, lastDelay: 17.5 }),
  tossing('Telling two on average, whether or not they knew, leaves every fifth site ignorant and takes twice as long.')
    .with({ k: 2 })
    .run(runs(400))
    .gives({ residue: 0.2, traffic: 1.6, lastDelay: 33 }),
  tossing('Telling three on average leaves six in a hundred.')
    .with({ k: 3 })
    .run(runs(1000))
    .gives({ residue: 0.06, traffic: 2.8, lastDelay: 32 }),
  tossing('Telling four on average leaves two in a hundred.')
    .with({ k: 4 })
    .run(runs(600))
    .tolerance(fewDigits)
    .gives({ residue: 0.021, traffic: 3.9, lastDelay: 32 }),
  tossing('Telling five on average leaves eight in a thousand.')
    .with({ k: 5 })
    .run(runs(800))
    .tolerance({
      relative: 0.15,
      reason: 'the residue is printed with one digit, and the Monte-Carlo behind it is small',
    })
    .gives({ residue: 0.008, traffic: 4.9, lastDelay: 32 }),
  asking('Asking instead of telling leaves three in a hundred with a single useless cycle to lose interest.')
    .with({ k: 1 })
    .run(runs(600))
    .tolerance(fewDigits)
    .gives({ residue: 0.031, traffic: 2.7, lastDelay: 17.6 }),
  claim('Asking, with two useless cycles to lose interest, reaches all but one site in two runs.')
    .from(`${demers}, table 3`)
    .with({ sites: 1000, k: 2, exchange: 'pull' })
    .run(runs(300))
    .tolerance(printed)
    .gives({ traffic: 4.5, lastDelay: 15.4 }),
  claim('Of many sites, as many stay ignorant as the differential equations of epidemics say.')
    .with({ sites: 30_000, k: 2, feedback: false, interest: 'coin' })
    .gives({ residue: 0.203188, traffic: 1.593624 }),
  claim('With four contacts on average to lose interest, two sites in a hundred stay ignorant.')
    .with({ sites: 30_000, k: 4, feedback: false, interest: 'coin' })
    .gives({ residue: 0.019827, traffic: 3.920691 }),
  ...[
    { k: 1, residue: 0.203188, traffic: 1.593624, told: 'one telling', count: 'every fifth site' },
    { k: 2, residue: 0.05952, traffic: 2.82144, told: 'two', count: 'six sites in a hundred' },
    { k: 3, residue: 0.019827, traffic: 3.920691, told: 'three', count: 'two in a hundred' },
  ].map(({ k, residue, traffic, told, count }) =>
    claim(`When ${told} in vain, on average, cost a site its interest, each judged at once, ${count} stay ignorant.`)
      .from(`${demers}, section 1.4: s = exp(-(k + 1) (1 - s)), s = exp(-m)`)
      .with({ sites: 30_000, k, interest: 'coin', judged: 'at once' })
      .gives({ residue, traffic }),
  ),
  better(
    'Counting contacts in vain, in place of tossing a coin at each, leaves fewer sites ignorant and tells the others sooner.',
  ).order({
    residue: { with: { interest: 'counter' }, is: 'less', than: { interest: 'coin' } },
    meanDelay: { with: { interest: 'counter' }, is: 'less', than: { interest: 'coin' } },
  }),
  better('Sites that accept one contact in a cycle leave fewer ignorant where they are told.').order({
    residue: { with: { connections: 1 }, is: 'less', than: { connections: 'unlimited' } },
  }),
  better('They leave more ignorant where they are asked.')
    .with({ exchange: 'pull' })
    .order({ residue: { with: { connections: 1 }, is: 'greater', than: { connections: 'unlimited' } } }),
  better('Hunting for another partner where one refuses leaves fewer ignorant, the longer the hunt.')
    .with({ connections: 1 })
    .order({ residue: { falls: [{ hunts: 0 }, { hunts: 1 }, { hunts: 4 }] } }),
  thousand('Telling for ever reaches a thousand sites in 18 cycles.', 'push', 18.0383, 400),
  everywhere('Telling for ever reaches ten thousand sites in 24 cycles.', 'push', 10_000, 23.7, 60),
  thousand('Asking reaches a thousand sites in 14 cycles.', 'pull', 13.7671, 400),
  everywhere('Asking reaches ten thousand sites in 17 cycles.', 'pull', 10_000, 17.5, 60),
  thousand('Asking and telling at once reaches a thousand sites in 9 cycles.', 'push-pull', 9.15112, 300),
  everywhere('Asking and telling at once reaches ten thousand sites in 12 cycles.', 'push-pull', 10_000, 11.8, 60),
]
