import { expect, it } from 'vitest'
import type { Content } from '../catalogue.ts'
import { resolveContent } from '../runs/library.ts'
import { parameterLabel } from '../words.ts'
import { asSwept, refuseMistakesOfSweep } from './whole-study.ts'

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

it('labels a factor with all parts that take its value', async () => {
  const system = {
    clients: { part: 'open-clients', rate: '1/s', calls: 'web' },
    web: { part: 'station', work: '10ms', calls: 'db' },
    db: { part: 'station', work: '10ms' },
  }
  const content = { system, vary: { 'web.servers': [1, 2] }, derive: { 'db.servers': 'web.servers' } }
  const { study } = asSwept(await resolveContent(content as unknown as Content), undefined)
  expect(parameterLabel(study.model, 'web.servers')).toBe('Web servers (web and DB)')
})
