import { expect, it } from 'vitest'
import { parseStudy } from '../../study/files/load-study.ts'
import { bestSearch } from './best-question.ts'
import { asResolved } from '../../study/resolved.ts'

/** The search among two design points of a model. */
async function searchOf(model: string, metric: string, more = '') {
  const text = `model: ${model}\ntitle: t\nvary: { side: [1, 2] }\nwhere: side > 0\n${more}`
  const study = await parseStudy({ name: 't', file: 't.yaml' }, text)
  return bestSearch(asResolved(study), { metric, within: '5%', atMost: 100 })
}

it("guesses no direction from the unit of a study's own metric", async () => {
  await expect(searchOf('queueing/mmc', 'slack', 'metrics: { slack: 1s - meanWait }')).rejects.toThrow(
    '--smallest or --largest',
  )
})

it.each([
  ['clusters/harvest-and-yield', 'lastInTime'],
  ['messaging/queue', 'lastFree'],
  ['messaging/stream', 'firstLate'],
  ['messaging/stream', 'fullRate'],
  ['network/address-translation', 'cutAfter'],
  ['webos/rent-a-server', 'overloadAfter'],
])('prefers a long time until trouble: %s, %s', async (model, metric) => {
  expect((await searchOf(model, metric)).isLargest).toBe(true)
})
