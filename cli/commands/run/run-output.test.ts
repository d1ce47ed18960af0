import { expect, it } from 'vitest'
import { runHere } from '../../testing/run-here.ts'

const words = 'run rpc/retries --warm-up 0s --horizon 2s --replications 3 --jobs 1'.split(' ')

it('writes shares in per cent and other ratios bare, and names a metric without a value below the table', async () => {
  const { out } = await runHere(...words)
  expect(out).toMatch(/^repeated +[\d.]+ ± [\d.]+ % /m)
  expect(out).toMatch(/^increase +[\d.]+ ± [\d.]+ {2}/m)
  expect(out).not.toMatch(/^(unacknowledged|hedges) /m)
  expect(out).toMatch(/^Always 0: .*hedges/m)
  expect(out).toMatch(/^Left out where no run has a value: .*unacknowledged\.$/m)
})

it('keeps the row of a metric without a value that was asked for', async () => {
  expect((await runHere(...words, '--metric', 'unacknowledged')).out).toMatch(/^unacknowledged +-$/m)
})
