import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { followInAddress, keepInHistory, openedAt } from './address.ts'

const location = { hash: '' }
const history = {
  pushState: vi.fn(),
  replaceState: vi.fn((_state: null, _title: string, link: string) => (location.hash = link)),
}

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('location', location)
  vi.stubGlobal('history', history)
  openedAt(location.hash)
})

afterEach(() => {
  vi.runAllTimers()
  history.replaceState.mockClear()
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

it('changes the address of a page a few times a second, however fast a slider moves, and ends where it does', () => {
  // Half a minute, 50 steps a second.
  for (let step = 0; step < 1500; step++) {
    followInAddress(`#step=${step}`)
    vi.advanceTimersByTime(20)
  }
  vi.advanceTimersByTime(1000)
  expect(location.hash).toBe('#step=1499')
  expect(history.replaceState.mock.calls.length).toBeLessThan(100)
})

it('gives the entry that Reset adds to the history its address at once', () => {
  followInAddress('#a?changed')
  keepInHistory()
  followInAddress('#a')
  vi.advanceTimersByTime(1)
  expect(location.hash).toBe('#a')
})

it('leaves the address alone when the reader has gone elsewhere', () => {
  followInAddress('#a')
  location.hash = '#elsewhere'
  vi.advanceTimersByTime(1000)
  expect(location.hash).toBe('#elsewhere')
})

it('leaves a new address alone when the previous page reports an edit late', () => {
  location.hash = '#next'
  followInAddress('#edited')
  vi.runAllTimers()
  expect(location.hash).toBe('#next')
})

it('follows an edit of a new page while an update of the previous page is pending', () => {
  followInAddress('#previous?edited')
  location.hash = '#new'
  openedAt('#new')
  followInAddress('#new?edited')
  vi.runAllTimers()
  expect(location.hash).toBe('#new?edited')
})
