import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { it } from '../in-chromium.ts'

const numbersIn = (text: string): number[] => text.match(/[\d.]+\d|\d/g)!.map(Number)

/** What the picture of Chord says, once it shows a lookup whose steps have some words. */
async function read(page: Page, words: string) {
  const ring = page.locator('.above:not(.old) .ring')
  await ring.getByRole('listitem').filter({ hasText: words }).first().waitFor()
  const [origin, key] = numbersIn(await ring.getByText(/looks up key/).innerText()) as [number, number]
  const ids = (await ring.locator('.id:not([data-kind=key])').allTextContents()).map(Number)
  const ahead = (from: number, to: number): number => (to - from + 1024) % 1024
  const successor = (id: number): number => ids.toSorted((a, b) => ahead(id, a) - ahead(id, b))[0]!
  const fingers = (node: number): number[] => Array.from({ length: 10 }, (_, i) => successor((node + 2 ** i) % 1024))
  // Chord's rule, applied to the ids on the page.
  const path = [origin]
  for (;;) {
    const at = path.at(-1)!
    const next = fingers(at).findLast((finger) => finger !== at && ahead(at, finger) < ahead(at, key))
    if (next === undefined) break
    path.push(next)
  }
  /** For each arrow of a kind, the id whose dot is nearest to its start. */
  const senders = async (kind: string): Promise<number[]> => {
    const lines = await ring.locator(`.message[data-kind=${kind}] path:not(.tip)`).all()
    return await Promise.all(
      lines.map(async (line) => {
        const [x, y] = (await line.getAttribute('d'))!.slice(1).split(/[,Q]/).map(Number)
        return successor(((Math.atan2(x!, -y!) / (2 * Math.PI)) * 1024 + 1023) % 1024)
      }),
    )
  }
  const steps = (await ring.getByRole('listitem').allInnerTexts()).map(numbersIn)
  return { ring, origin, ids, fingers, path, owner: successor(key), steps, senders }
}

it('opens Chord on 16 nodes with their ids, a finger table and an iterative lookup', async ({ page, address }) => {
  await page.goto(address)
  await page.getByRole('link', { name: 'Chord', exact: true }).click()
  const { ring, origin, ids, fingers, path, owner, steps, senders } = await read(page, 'asks')
  expect(new Set(ids).size).toBe(16)
  const table = ring.getByRole('table', { name: `Finger table of ${origin}` })
  expect((await table.locator('td:last-child').allInnerTexts()).map(Number)).toEqual(fingers(origin))
  const asked = path.slice(1)
  expect(asked.length).toBeGreaterThan(1)
  expect(Number(await table.locator('[aria-current] td:last-child').innerText())).toBe(asked[0])
  expect(steps).toEqual(asked.map((node, i) => [origin, node, asked[i + 1] ?? owner]))
  expect([await senders('request'), await senders('reply')]).toEqual([asked.map(() => origin), asked])
})

it('draws a recursive lookup from node to node, with one reply', async ({ page, address }) => {
  await page.goto(`${address}#p2p/chord?style=recursive`)
  const { path, steps, senders } = await read(page, 'forwards to')
  expect(steps).toEqual(path.slice(1).map((node, i) => [path[i], node]))
  expect([await senders('request'), await senders('reply')]).toEqual([path.slice(0, -1), path.slice(-1)])
})
