import { expect, it } from 'vitest'
import { describeProgress } from './progress.ts'

const progress = { title: 'run', share: 0.25, elapsed: 10_000, done: 1, total: 4, failed: 0, round: 1 }

it('tells the share of the simulated time, the runs, and the time that is left at the speed so far', () => {
  expect(describeProgress(progress)).toBe('25 % · 1/4 runs · about 30 s left')
  expect(describeProgress({ ...progress, elapsed: 1_300_000 })).toBe('25 % · 1/4 runs · about 1 h 5 min left')
})

it('promises nothing while next to nothing is done', () => {
  expect(describeProgress({ ...progress, share: 0.005, done: 0 })).toBe('0 % · 0/4 runs')
})

it('tells of failures, and that the runs after this round are not known', () => {
  expect(describeProgress({ ...progress, failed: 1, round: 3 })).toBe(
    '25 % · 1/4 runs in 3 rounds · 1 failed · about 30 s left in this round',
  )
})
