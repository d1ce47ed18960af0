import { expect, it } from 'vitest'
import { unbroken } from './overview.ts'

it('keeps a number on one line with its interval and its unit', () => {
  const text = unbroken('It takes 197 ± 29 ms with 10 and 4.3 % fail.')
  expect(text.replaceAll('\u00A0', '~')).toBe('It takes 197~±~29~ms with 10 and 4.3~% fail.')
})
