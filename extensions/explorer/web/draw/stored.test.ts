import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { ownKey, storedDrawings, storeDrawing } from './stored.ts'

let page: EventTarget
beforeEach(() => {
  page = new EventTarget()
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page))
  vi.stubGlobal('removeEventListener', page.removeEventListener.bind(page))
})
afterEach(() => void vi.unstubAllGlobals())

const asksBeforeLeaving = (): boolean => !page.dispatchEvent(new Event('beforeunload', { cancelable: true }))

it('asks before the page is left, as long as the browser refuses to store the drawing', () => {
  const refuse = (): never => {
    throw new DOMException('Access is denied.', 'SecurityError')
  }
  vi.stubGlobal('localStorage', { getItem: refuse, setItem: refuse })
  storeDrawing(ownKey, 'title: Shop')
  expect([storedDrawings().size, asksBeforeLeaving()]).toEqual([0, true])
  vi.stubGlobal('localStorage', { getItem: () => null, setItem: () => {} })
  storeDrawing(ownKey, 'title: Shop')
  expect(asksBeforeLeaving()).toBe(false)
})

it('overwrites the text that a page has seen, and keeps what another tab has written since', () => {
  const items: Record<string, string> = Object.create({
    getItem: (key: string) => items[key] ?? null,
    setItem: (key: string, text: string) => (items[key] = text),
  })
  vi.stubGlobal('localStorage', items)
  storeDrawing(ownKey, 'first')
  storeDrawing(ownKey, 'of one tab', 'first')
  storeDrawing(ownKey, 'of the other', 'first')
  expect([...storedDrawings().values()]).toEqual(['of the other', 'of one tab'])
})
