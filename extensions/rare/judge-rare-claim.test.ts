import { describe, expect, it } from 'vitest'
import { type Claim, claim, type RareEvent } from '../../models/framework/model/claims/claim.ts'
import { claimProblem, isRare } from '../../models/framework/model/claims/check-claim.ts'
import { expectation } from '../../models/framework/catalogue/readme.ts'
import model from '../../models/coordination/redundancy/model.ts'
import { judgeRareClaim } from './judge-rare-claim.ts'

const bothDown = { level: 'machines.down', to: 2, before: 'machines.down == 0' }

/** The other machine fails during a repair with probability 1 / 4. */
const claimOf = (probability: number, event: RareEvent = bothDown): Claim =>
  claim('It is so.').from('none').with({ machines: 2, needed: 1, meanUp: 3, meanDown: 1 }).reaches(event, probability)

const judged = (one: Claim, signal?: AbortSignal): ReturnType<typeof judgeRareClaim> | undefined =>
  isRare(one) ? judgeRareClaim(model, one, { signal }) : undefined

describe('a claim about a rare event', () => {
  it('agrees with the true probability, and disagrees with another', async () => {
    expect(await judged(claimOf(0.25))).toMatchObject({ verdict: 'agrees', metric: 'probability' })
    expect(await judged(claimOf(0.35))).toMatchObject({ verdict: 'disagrees' })
  })

  it('does not agree with a probability that is a quarter off, even at a precision of 100 %', async () => {
    expect(await judged({ ...claimOf(0.3125), precision: 1 })).toMatchObject({ verdict: 'disagrees' })
  })

  it('is undecided, with the reason, if its level does not exist', async () => {
    const result = await judged(claimOf(0.25, { ...bothDown, level: 'dwon' }))
    expect(result).toMatchObject({ verdict: 'undecided', error: expect.stringContaining('"dwon"') as string })
  })

  it('has no result once it is stopped', async () => {
    expect(await judged(claimOf(0.25), AbortSignal.abort())).toBeUndefined()
  })

  it('needs an end of its paths and a probability', () => {
    expect(claimProblem(model, claimOf(0.25))).toBeUndefined()
    expect(claimProblem(model, claimOf(0.25, { level: 'machines.down', to: 2 }))).toContain('expected something like')
    expect(claimProblem(model, claimOf(0))).toContain('expected a probability above 0')
  })

  it('is written as a probability', () => {
    expect(expectation(model, claimOf(0.25))).toBe('P(machines.down reaches 2 before machines.down == 0) = 2.5e-1')
  })
})
