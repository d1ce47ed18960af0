import { readFileSync } from 'node:fs'
import { expect } from 'vitest'
import { it } from '../in-chromium.ts'

const architecture = readFileSync(new URL('../../../../docs/architecture.md', import.meta.url), 'utf8')
const mainModels = Array.from(architecture.matchAll(/^\| `models\/(\S+)\/model\.ts` \|/gm), ([, name]) => name)

it('begins with the five main models, each with a picture and a link to its page, which links to its documentation', async ({
  page,
  address,
}) => {
  await page.goto(address)
  const cards = page.locator('main section').first().locator('ul > li')
  await expect.poll(() => cards.count()).toBe(5)
  for (const [i, name] of mainModels.entries()) {
    await expect
      .poll(() =>
        cards
          .nth(i)
          .locator('img')
          .evaluate((img: HTMLImageElement) => img.naturalWidth),
      )
      .toBeGreaterThan(0)
    const title = await cards.nth(i).getByRole('heading').innerText()
    await cards.nth(i).click()
    await page.waitForURL(`**/#${name}`)
    await page.getByRole('heading', { name: 'Setting', exact: true }).waitFor()
    expect(await page.getByRole('heading', { level: 1 }).innerText()).toContain(title)
    await page.getByRole('link', { name: `${title}: documentation` }).click()
    await page.locator('.docs h1').waitFor()
    await page.goto(`${address}#`)
  }
  expect(mainModels).toHaveLength(5)
})

it('groups the further settings of a main model', async ({ page, address }) => {
  await page.goto(`${address}#p2p/chord`)
  await page.getByText(/^\d+ more settings$/).click()
  const field = page.locator('#parameter-churnRate')
  await field.waitFor({ state: 'attached' })
  expect(await field.isVisible()).toBe(false)
  await page.locator('summary', { hasText: /^Churn/ }).click()
  expect(await field.isVisible()).toBe(true)
})

it('has a picture on the first screen of a phone', async ({ page, address }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(address)
  const { y } = (await page.locator('.running .stage').boundingBox())!
  expect(y).toBeLessThan(844 - 250)
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390)
})
