import { expect } from 'vitest'
import { linkTo } from '../../../../experiments/study/study-link.ts'
import { it } from '../in-chromium.ts'

const study = {
  title: 'Three servers, one of them slow',
  system: {
    clients: { part: 'open-clients', rate: '30/s', calls: 'balancer' },
    balancer: { part: 'balancer', policy: 'round-robin', calls: 'web' },
    web: { part: 'station', copies: 2, work: '10ms' },
  },
  faults: [{ kind: 'slow', part: 'web.2', by: 100, at: '0s' }],
  fix: { 'web.copies': 3 },
  run: { warmUp: '0s', horizon: '60s', replications: 2 },
}

it('draws the copies of the setting, each with its own queue, and turns downwards on a phone', async ({
  page,
  address,
}) => {
  await page.goto(address + linkTo(study))
  const web = page.locator('[data-part=web]')
  await web.getByText('copy 2: 100× slower').waitFor()
  const rows = await web.locator('.copies li').allTextContents()
  expect(rows.map((row) => row.includes('waiting'))).toEqual([false, true, false])
  const isBelow = async (): Promise<boolean> => {
    const upper = await page.locator('[data-part=balancer]').boundingBox()
    const lower = await web.boundingBox()
    return lower!.y > upper!.y + upper!.height
  }
  expect(await isBelow()).toBe(false)
  await page.setViewportSize({ width: 375, height: 800 })
  await expect.poll(isBelow).toBe(true)
})
