import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { StudyDescription } from '../record.ts'
import { unbroken, writeOverview } from './overview.ts'

it('links to each study and to the next steps', () => {
  const root = mkdtempSync(join(tmpdir(), 'overview-'))
  const entries = ['a/one', 'b/two'].map((name) => {
    const study = { name, title: name, charts: [] } as unknown as StudyDescription
    return { study, question: '', answer: '', theory: '' }
  })
  const page = readFileSync(writeOverview(root, '', entries), 'utf8')
  rmSync(root, { recursive: true })
  const found = (pattern: RegExp): string[] => Array.from(page.matchAll(pattern), ([, id]) => id!).toSorted()
  expect(found(/href="#(.*?)"/g)).toEqual(['a/one', 'b/two', 'next'])
  expect(found(/<h2 id="(.*?)"/g)).toEqual(['a/one', 'b/two', 'next'])
})

it('keeps a number on one line with its interval and its unit', () => {
  const text = unbroken('It takes 197 ± 29 ms with 10 and 4.3 % fail.')
  expect(text.replaceAll('\u00A0', '~')).toBe('It takes 197~±~29~ms with 10 and 4.3~% fail.')
})
