import { describe, expect } from 'vitest'
import { linkTo } from '../../../experiments/study/study-link.ts'
import { it, settled } from './in-chromium.ts'

/** 25 % overload: the queue reaches the page's limit after 4.5 million events, well after the 700 ms from which progress is shown. */
const drowning = {
  title: 'A quarter too much',
  model: 'queueing/mmc',
  fix: { servers: 1, serviceRate: '1000/s', arrivalRate: '1250/s' },
  run: { warmUp: '1s', horizon: '20000s', replications: 1 },
}

describe('runs that take their time', () => {
  it('tell how far they are and where they drown, and end before the page does', async ({ page, address }) => {
    await page.goto(address + linkTo(drowning))
    await page.getByText(/of the simulated time is done\. The queue at servers has been growing since t=/).waitFor()
    await settled(page)
    expect(await page.getByText('of the simulated time is done').count()).toBe(0)
  })
})
