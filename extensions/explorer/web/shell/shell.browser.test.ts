import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { describe, expect } from 'vitest'
import { barriers, it, withMotion } from '../in-chromium.ts'

const focused = (page: Page): Promise<string> => page.evaluate('document.activeElement.textContent')
const title = (page: Page): Promise<string | null> => page.getByRole('heading', { level: 1 }).textContent()

describe('the home page', () => {
  it('runs the retry storm without a click, and tells the ending of each setting', async ({ page, address }) => {
    await withMotion(page)
    await page.goto(address)
    const story = page.getByRole('heading', { name: /^A database was slow/ })
    await expect
      .poll(() => story.textContent())
      .toBe('A database was slow for 10 seconds. The service never recovered.')
    await page.getByRole('button', { name: 'Pause' }).waitFor()
    await page
      .getByRole('group', { name: /^Callers time out after 1\ss/ })
      .getByLabel('2')
      .check()
    await expect.poll(() => story.textContent()).toMatch(/The service was back 30 seconds later\.$/)
    await page.getByRole('radio', { name: '1' }).check()
    await page.getByRole('link', { name: 'See why' }).click()
    await page.waitForURL('**/#systems/retry-storm?retry.attempts=1')
  })

  it('opens a page at its top, and comes back to where it was left', async ({ page, address }) => {
    await page.goto(address)
    await page.getByRole('link', { name: 'See why' }).waitFor()
    await page.getByRole('link', { name: 'M/M/c' }).press('Enter')
    await expect.poll(() => page.evaluate('document.activeElement.id')).toBe('main')
    expect(await page.evaluate('scrollY')).toBe(0)
    await page.goBack()
    await expect.poll(() => focused(page)).toBe('M/M/c')
    expect(await page.evaluate('scrollY')).toBeGreaterThan(500)
  })

  it('opens a file, and says so if it is no study', async ({ page, address, folder }) => {
    await page.goto(address)
    const open = async (text: string): Promise<void> => {
      writeFileSync(join(folder, 'mine.yaml'), text)
      await page.locator('input[type=file]').setInputFiles(join(folder, 'mine.yaml'))
    }
    await open('hello')
    expect(await page.getByRole('alert').innerText()).toContain('mine.yaml is not a study file')
    await open('title: Our queue\nmodel: queueing/mmc\n')
    await page.getByRole('heading', { name: 'Our queue' }).waitFor()
  })
})

describe('the models panel', () => {
  it('is worked by keys: slash opens it, Escape returns the focus, Enter takes the first hit', async ({
    page,
    address,
  }) => {
    await page.goto(`${address}#no/study`)
    await page.getByRole('link', { name: 'See the incidents' }).press('/')
    await page.getByRole('searchbox').pressSequentially('xyzzy/9')
    await page.getByText('Nothing found for “xyzzy/9”').waitFor()
    await page.keyboard.press('Escape')
    expect(await focused(page)).toBe('See the incidents')
    await page.keyboard.press('/')
    await page.getByRole('searchbox').fill('ttl')
    await page.getByText('"ttl" is called "timeToLive" here.').waitFor()
    expect(await barriers(page)).toEqual([])
    await page.keyboard.press('Enter')
    await page.waitForURL('**/#parts/cache')
    expect(await page.getByRole('dialog').count()).toBe(0)
  })

  it('lists as many incidents as it counts', async ({ page, address }) => {
    await page.goto(address)
    const all = page.getByRole('button', { name: /^All \d+ incidents/ })
    const count = Number(/\d+/.exec(await all.innerText()))
    await all.click()
    await expect.poll(() => page.getByRole('dialog').getByRole('link').count()).toBe(count)
  })
})

it('skips the header without leaving the page, and reaches the documentation', async ({ page, address }) => {
  await page.goto(`${address}#study=cut`)
  expect(await title(page)).toBe('This link is incomplete')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await page.keyboard.press('Tab')
  expect([await focused(page), new URL(page.url()).hash]).toEqual(['Search models', '#study=cut'])
  await page.getByRole('link', { name: 'How the numbers are made' }).click()
  const link = page.locator('article a[href^="#docs/studies/studies?"]').first()
  const section = (await link.getAttribute('href'))!.split('?')[1]
  await link.click()
  await expect.poll(() => page.evaluate('document.activeElement.dataset.section')).toBe(section)
})
