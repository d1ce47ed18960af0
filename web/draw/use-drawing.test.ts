import { expect, it, onTestFinished, vi } from 'vitest'
import { keepDrawing, lastDrawing } from './use-drawing.ts'

it('does without a storage that the browser refuses', () => {
  const refuse = (): never => {
    throw new DOMException('Access is denied.', 'SecurityError')
  }
  vi.stubGlobal('localStorage', { getItem: refuse, setItem: refuse })
  onTestFinished(() => void vi.unstubAllGlobals())
  keepDrawing('title: Shop')
  expect(lastDrawing()).toBeUndefined()
})
