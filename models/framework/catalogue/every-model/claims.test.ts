import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { admitsWrongValue } from '../../model/claims/verdict.ts'
import { resolveParameters } from '../../model/resolve.ts'
import { explainedGaps } from '../gaps.ts'
import { claimProblem, isOrder, settingsOf } from '../../model/claims/check-claim.ts'
import { packageRoot } from '../../package-root.ts'
import { loadedFrom, readReadme } from '../registry.ts'
import { sharedCode } from '../shared-code.ts'
import { loaded } from './loaded.ts'

/** Whether a source rests on another program without naming a file of this repository. */
function citesUnnamedProgram(source: string): boolean {
  const program =
    /\b(independent|another|other|separate|second|reference) (\S+ )?(program|implementation|simulat|monte)/i
  const files = source.match(/[\w-]+(\/[\w.-]+)+\.ts/g) ?? []
  return program.test(source) && !files.some((file) => existsSync(join(packageRoot, file)))
}

it.each([
  ['Independent Monte-Carlo program, written from the description of the protocol', true],
  ['Lv et al., ICS 2002; figures of an independent implementation', true],
  ['Reference program bench/reference/missing.ts', true],
  ['Reference program bench/properties/reference/chord.ts', false],
  ['The owners in different realities are independent', false],
])('"%s" cites an unnamed program: %s', (source, cites) => {
  expect(citesUnnamedProgram(source)).toBe(cites)
})

describe.each([...loaded])('the model %s', (name, { model, claims }) => {
  it('makes at least one claim', () => {
    expect(claims.length, `Add claims to models/${name}/validation.ts (export default [...])`).toBeGreaterThan(0)
  })

  it('has a claim or a reason for every parameter, choice and metric', () => {
    const { gaps, stale } = explainedGaps(model, claims, sharedCode(loadedFrom(name)), readReadme(name))
    const bare = gaps.filter(({ reason }) => reason === '').map(({ name: gap }) => gap)
    const where = `the table "| Not validated | Why |" under Validation in models/${name}/README.md or validation.md`
    expect(bare, `meanwhile validate ${name} --gaps: claim something of each, or give a reason in ${where}`).toEqual([])
    expect(stale, `Claims exercise them by now: take them out of ${where}`).toEqual([])
  })

  it.each(claims.map((claim) => [claim.claim, claim] as const))('makes a sound claim: %s', (sentence, claim) => {
    expect(sentence.trim().endsWith('.'), 'A claim is a sentence').toBe(true)
    expect(claim.source.trim(), 'Name the theorem, table or figure behind the expected values').not.toBe('')
    expect(citesUnnamedProgram(claim.source), 'Name the file of the program: see bench/properties/reference').toBe(
      false,
    )
    expect(claimProblem(model, claim)).toBeUndefined()
    for (const setting of settingsOf(claim))
      expect(() => resolveParameters(model, { ...claim.parameters, ...setting })).not.toThrow()
    expect((claim.run ?? model.run).replications, 'An interval needs 3 replications').toBeGreaterThanOrEqual(3)
    if (isOrder(claim)) return
    expect(Object.values(claim.expected).every(Number.isFinite), 'Expected values are finite numbers').toBe(true)
    expect(Object.keys(claim.expected), 'Expect at least one metric').not.toEqual([])
    expect(claim.precision ?? 0.05).toBeGreaterThan(0)
    expect(claim.tolerance?.reason, 'Say why a figure may be off').not.toBe('')
  })
})

describe('the claims that need not exclude a wrong value', () => {
  const claims = [...loaded].flatMap(([name, { model, claims: all }]) =>
    all.flatMap((claim) => (isOrder(claim) ? [] : [{ name, model, claim }])),
  )
  const exceptions = claims.flatMap(({ claim, ...of }) =>
    Object.entries(claim.tolerances ?? {})
      .filter(([, { loose }]) => loose)
      .map(([metric, ownTolerance]) => ({ ...of, claim, metric, ownTolerance })),
  )

  it.runIf(loaded.size > 1)('are fewer than 2 % of those that expect values', () => {
    expect(new Set(exceptions.map(({ claim }) => claim)).size).toBeLessThan(0.02 * claims.length)
  })

  it('all have a tolerance that overlaps that of a wrong value', () => {
    const needless = exceptions.filter(({ model, claim, metric, ownTolerance }) => {
      const isShare = model.metrics[metric]?.unit === '1' && claim.expected[metric]! <= 1
      return !admitsWrongValue({ expected: claim.expected[metric]!, isShare, ownTolerance })
    })
    expect(
      needless.map(({ name, claim }) => `${name}: ${claim.claim}`),
      'Take out "loose"',
    ).toEqual([])
  })
})
