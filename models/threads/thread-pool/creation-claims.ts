import { claimsWith, type Claim } from '../../claim.ts'
import { pollaczekKhinchine } from '../../shared/formulas/pollaczek-khinchine.ts'

const claim = claimsWith({
  parameters: {
    load: 'open',
    arrivalRate: 250,
    threads: 10_000,
    cpu: 'exponential(2ms)',
    blocking: 'exponential(8ms)',
  },
  run: { warmUp: 2, horizon: 202, replications: 10 },
})

export const creationClaims: readonly Claim[] = [
  ...[34, 948].map((microseconds) =>
    claim(`Requests that each spend ${microseconds} us creating a thread queue for the core as in M/G/1, then block.`)
      .from(
        `Pollaczek-Khinchine for creation plus CPU part: Kleinrock, Queueing Systems vol. 1 (1975), eq. 5.113; creation costs: Anderson, Bershad, Lazowska, Levy, TOCS 10(1), 1992, table I`,
      )
      .with({ cores: 1, creation: `${microseconds}us`, keepAlive: 0 })
      .gives({
        meanResponse: 0.01 + microseconds / 1e6 + pollaczekKhinchine(250, 0.002 + microseconds / 1e6, 0.000004)!,
        creationsPerRequest: 1,
        coreUtilisation: 250 * (0.002 + microseconds / 1e6),
      }),
  ),
  claim('Permanent threads exist from the start, so no request pays for thread creation.')
    .from('Nothing is created while all threads live: the pool is M/M/1 in front of a delay')
    .with({ creation: '948us' })
    .gives({ creationsPerRequest: 0, meanResponse: 0.004 + 0.008 }),
]
