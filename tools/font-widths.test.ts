import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { fontWidthsText } from './font-widths-text.ts'

it('keeps the widths of the font that is installed; npm run docs:tables writes them again', () => {
  expect(readFileSync(join(import.meta.dirname, '..', 'analysis', 'chart', 'font-widths.ts'), 'utf8')).toBe(
    fontWidthsText(),
  )
})
