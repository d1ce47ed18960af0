import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { readClaimsFile } from './claims-file.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-claims-'))
const file = join(folder, 'claims.yaml')
afterAll(() => rmSync(folder, { recursive: true }))

const claim = { claim: 'It is quick.', expect: 'meanWait < 10ms' }
const written = '- claim: It is quick.\n  expect: meanWait < 10ms\n'

describe('a file of claims', () => {
  it.each([
    ['a list', written],
    ['a list under "claims"', `claims:\n${written}`],
    ['in UTF-16, with line ends of Windows', Buffer.from(`\ufeff${written.replaceAll('\n', '\r\n')}`, 'utf16le')],
    ['with no-break spaces', written.replaceAll(': ', ':\u00a0')],
  ])('may be %s', async (_, content) => {
    writeFileSync(file, content)
    expect(await readClaimsFile(file)).toEqual([claim])
  })

  it.each([
    ['- claim: It is so.\n  expct: a > 1\n', '2:3: unknown key "expct" in "claims[0]". Did you mean "expect"?'],
    ['- claim: It is so.\n', '1:3: "claims[0].expect" is missing; expected a comparison, such as'],
    ['claims:\n- claim: It is so: always.\n', '2:10: text that contains a colon and a space must be quoted'],
    ['claims: meanWait > 1\n', '1:9: claims is "meanWait > 1"; expected a list of claims'],
    ['', '1:1: the file is empty; expected a list of claims under "claims"'],
  ])('is told what is wrong, and where: %j', async (content, problem) => {
    writeFileSync(file, content)
    await expect(readClaimsFile(file)).rejects.toThrow(`${file}:${problem}`)
  })
})
