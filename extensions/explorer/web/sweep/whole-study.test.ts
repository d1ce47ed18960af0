import { expect, it } from 'vitest'
import type { Content } from '../catalogue.ts'
import { resolveContent } from '../runs/library.ts'
import { refuseMistakesOfSweep } from './whole-study.ts'

async function check(keys: object, changed: readonly string[]): Promise<void> {
  refuseMistakesOfSweep(await resolveContent({ model: 'rpc/retries', title: 'Test', ...keys } as Content), changed)
}

it('refuses levels that lack their unit, as the command line does', async () => {
  await expect(check({ vary: { timeout: [50, 100, 200] } }, ['timeout'])).rejects.toThrow(/ms/)
  await expect(check({ vary: { timeout: ['50ms', '100ms'] } }, ['timeout'])).resolves.toBeUndefined()
})

it('refuses a factor without effect, and accepts a fixed value without effect', async () => {
  const idleFactor = { fix: { load: 'open' }, vary: { clients: [2, 4] } }
  await expect(check(idleFactor, ['load', 'clients'])).rejects.toThrow(/no effect/)
  const idleValue = { fix: { load: 'open', clients: 4 }, vary: { attempts: [1, 2] } }
  await expect(check(idleValue, ['load', 'clients', 'attempts'])).resolves.toBeUndefined()
})
