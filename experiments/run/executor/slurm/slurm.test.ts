import { expect, it } from 'vitest'
import { pauseAfter } from './slurm.ts'

it('asks Slurm after a second, and then less and less often, down to once a minute', () => {
  expect([0, 1, 2, 11, 10_000].map(pauseAfter)).toEqual([1000, 1500, 2250, 60_000, 60_000])
})
