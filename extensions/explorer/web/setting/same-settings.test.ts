import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { randomStudies } from '../../../../cli/testing/random-studies.ts'
import { planOf, replicationOf } from '../../../../experiments/study/design/plan.ts'
import type { Content } from '../catalogue.ts'
import { studyOfSearch } from '../limit/breaking-point.ts'
import { studyOf } from '../runs/library.ts'
import { openingOf } from './opening.ts'
import { settingOf } from './use-setting.ts'

it('sends to its workers what a sweep runs, in its searches too', async () => {
  const property = fc.property(randomStudies, async (random) => {
    const content = random as Content
    const { study } = await settingOf(await openingOf(content))
    const ids = async (one: Content): Promise<string[]> => planOf(await studyOf(one)).specs.map(({ id }) => id)
    // A worker reads the study again from its content.
    expect(await ids(study.content as Content)).toEqual(await ids(content))
    const larger = await studyOf({ ...content, fix: { ...content.fix, 'web.servers': 5 } })
    expect(replicationOf(studyOfSearch(study).at({ 'web.servers': 5 }), 1).id).toBe(replicationOf(larger, 1).id)
  })
  await fc.assert(property, { seed: 56, numRuns: 20 })
})
