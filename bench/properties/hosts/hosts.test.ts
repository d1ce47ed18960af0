import { expect, it } from 'vitest'
import { checkCase, subjects } from './check.ts'

it.each(subjects.map(({ name }, number) => [number, name] as const))(
  'the laws hold in case %i, of %s',
  async (number) => {
    expect(await checkCase('quick', number)).toEqual([])
  },
)

it('a system and its nodes agree when short messages fill a congestion window at the level flows', async () => {
  expect(await checkCase('1', 475)).toEqual([])
})
