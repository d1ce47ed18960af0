import { claim, rows, type Claim } from '../../framework/model/claims/claim.ts'

const published =
  'Brooker, "Exponential backoff and jitter", AWS Architecture Blog (2015); means of 100 runs of the simulator published with it'

/** For each back-off policy, by number of clients: the calls, and the completion time in ms. */
const table = {
  none: { 10: [51, 383], 50: [689, 1136], 190: [7999, 3536] },
  exponential: { 10: [50, 3427], 50: [627, 37_094], 190: [5156, 100_726] },
  equal: { 10: [42, 711], 50: [347, 4300], 190: [1760, 9412] },
  full: { 10: [38, 461], 50: [332, 2855], 190: [1772, 7511] },
  decorrelated: { 10: [38, 437], 50: [374, 2136], 190: [2432, 8052] },
} as const

export default [
  ...([10, 50, 190] as const).flatMap((clients) =>
    Object.entries(table).map(([way, row]): Claim => {
      const [calls, millis] = row[clients]
      const name = { none: 'no back-off', exponential: 'exponential back-off' }[way] ?? `${way} jitter`
      return claim(`${clients} clients take ${calls} calls and ${millis} ms with ${name}.`)
        .from(published)
        .with({ clients, backoff: way === 'none' ? way : 'exponential', jitter: way === 'exponential' ? 'none' : way })
        .with(way === 'none' ? {} : { backoffCap: '2s' })
        .run({ horizon: Infinity, replications: { 10: 1000, 50: 400, 190: 100 }[clients] })
        .tolerance({ relative: 0.05, reason: 'the published values are means of 100 runs, some with high variance' })
        .gives({ calls, completion: millis / 1000 })
    }),
  ),
  ...rows(
    // The i-th client finishes after i of the 20 rounds of 40 ms.
    ['none', {}, { completion: 0.8, meanCompletion: 0.42 }],
    // 10 + 20 + ... + 1280 ms, then 11 pauses of 2 s.
    ['exponential', { backoffCap: '2s' }, { completion: 0.8 + 2.55 + 11 * 2 }],
    // 30 + 90 + 270 + 810 ms, then 15 pauses of 1 s.
    ['exponential', { backoffBase: '10ms', backoffFactor: 3, backoffCap: '1s' }, { completion: 0.8 + 1.2 + 15 }],
  ).map(([backoff, pauses, times]) =>
    claim(
      `Without randomness, clients stay synchronised with back-off ${backoff}${'backoffBase' in pauses ? ' up to 1 s' : ''}: one succeeds per round, for N (N + 1) / 2 calls in total.`,
    )
      .from('Count of the rounds; four messages of 10 ms each, and back-offs of B b^n up to the cap')
      .with({ clients: 20, delay: '10ms', backoff, jitter: 'none', ...pauses })
      .run({ horizon: Infinity, replications: 3 })
      .gives({ calls: 210, refused: 1 - 20 / 210, ...times }),
  ),
]
