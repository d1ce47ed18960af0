import { expect } from 'vitest'
import { estimateOf, it, settled } from './in-chromium.ts'

it('a lesson lets one try, and tells its answer to whoever asks', async ({ page, address }) => {
  await page.goto(`${address}#systems/thundering-herd`)
  await settled(page)
  expect(await estimateOf(page, 'Retry: tries')).toBe('5.5 attempts')
  expect(await page.getByText('Jitter spreads them out').isVisible()).toBe(false)
  await page.getByRole('button', { name: 'Set it for me' }).click()
  await expect.poll(() => estimateOf(page, 'Retry: tries'), { timeout: 60_000 }).toMatch(/^3\.\d/)
  await page.getByText('The answer', { exact: true }).click()
  expect(await page.getByText('Jitter spreads them out').isVisible()).toBe(true)
  // The address brings back both the lesson and what was tried.
  await page.reload()
  await page.getByRole('button', { name: 'Undo the change' }).click()
  await expect.poll(() => estimateOf(page, 'Retry: tries'), { timeout: 60_000 }).toBe('5.5 attempts')
})
