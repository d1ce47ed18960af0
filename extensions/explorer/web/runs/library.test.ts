import { expect, it } from 'vitest'
import { partKinds } from '../../../../models/parts/index.ts'
import { studyOf } from './library.ts'

it('finds each kind of part in the folder of its name', async () => {
  for (const [name, kind] of partKinds)
    expect((await import(`../../../../models/parts/${name}/part.ts`)).default).toBe(kind)
})

it.for([
  [{ part: 'cahce' }, 'Did you mean "cache"?'],
  [{ part: 'station', like: 'redis' }, 'redis is a preset of other parts: cache.'],
] as const)('names kinds that a system does not have in its message about %j', async ([web, message]) => {
  const system = { clients: { part: 'open-clients', calls: 'web' }, web }
  await expect(studyOf({ title: 'Ours', system })).rejects.toThrow(message)
})
