import { expect, it } from 'vitest'
import { refuseIdle } from '../../../../experiments/study/factors/stated-values.ts'
import { studyOfText } from '../runs/library.ts'
import { press, withoutPartAndUses } from './edit-parts.ts'
import { beginning, manyKeys, moreItems, usualItems } from './items.ts'
import { asResolved } from '../../../../experiments/study/resolved.ts'

it.each([...usualItems, ...Object.values(moreItems).flat()])(
  'the command line takes the first drawing with $label',
  async (item) => {
    const study = await studyOfText('study.yaml', press(beginning, item).text)
    expect(() => refuseIdle(asResolved(study))).not.toThrow()
  },
)

it('takes the keys of the clients away with the cache that needed them', () => {
  const cache = usualItems.find(({ kind }) => kind === 'cache')!
  const { text, name } = press(beginning, cache)
  expect(text).toContain('keys:')
  expect(withoutPartAndUses(text, name)).toBe(beginning)
})

it.each([
  ['rate-limiter, like: nginx, rate: 10/s', true],
  ['rate-limiter, rate: 10/s', false],
  ['bulkhead, sizePerKey: 2', true],
  ['bulkhead', false],
])('keeps the keys without the cache only if a %s uses them too', (front, isKept) => {
  const text = `title: Keys
system:
  clients: { part: open-clients, keys: "${manyKeys}", calls: front }
  front: { part: ${front}, calls: cache }
  cache: { part: cache, calls: web }
  web: { part: station }
`
  expect(withoutPartAndUses(text, 'cache').includes('keys:')).toBe(isKept)
})
