import { describe, expect, it } from 'vitest'
import { listenToFiles } from '../../../models/framework/parameters/data/input-texts.ts'
import { StudyText } from './text.ts'

const plain = `model: queueing/mmc
title: Desk
fix: { servers: 2 }
vary:
  serviceRate:
  - 3
  - 4
`
const content = { model: 'queueing/mmc', title: 'Desk', fix: { servers: 2 }, vary: { serviceRate: [3, 4] } }
const read = (text: string): unknown => new StudyText('desk.yaml', text).content

describe('a study file', () => {
  it.each([
    ['line ends of Windows', plain.replaceAll('\n', '\r\n')],
    ['line ends of old Macs', plain.replaceAll('\n', '\r')],
    ['tabs between its parts', plain.replaceAll(': ', ':\t')],
    ['no-break spaces for indentation', plain.replaceAll('  ', '\u00a0\u00a0')],
    ['no-break spaces behind colons', plain.replaceAll(': ', ':\u00a0')],
    ['no-break spaces behind colons in braces alone', plain.replace('servers: ', 'servers:\u00a0')],
    ['no-break spaces behind dashes', plain.replaceAll('- ', '-\u00a0')],
    ['wide spaces behind a value', plain.replace('Desk', 'Desk\u3000')],
    ['quotes of a word processor', plain.replace('Desk', '“Desk”').replace('queueing/mmc', '‘queueing/mmc’')],
  ])('may have %s', (_, text) => expect(read(text)).toEqual(content))

  it('keeps a no-break space and quotes within a text', () => {
    expect(read('title: The “fast” desk, 12\u00a0000 a day')).toEqual({ title: 'The “fast” desk, 12\u00a0000 a day' })
  })

  it('points at the place of a problem where it had other spaces', () => {
    const text = new StudyText('desk.yaml', plain.replaceAll(': ', ':\u00a0'))
    expect(text.place(['vary', 'serviceRate', 1])).toEqual({ line: 7, column: 5 })
  })

  it('tells of a text that ends at a #, which may be a part of it, and not of a comment', () => {
    const told = listenToFiles()
    read('question: Is desk #2 needed?\nmodel: queueing/mmc #the usual one\ntitle: Desks # for the paper')
    told.stop()
    read('title: Desk #3')
    expect(told.take()).toEqual([
      'desk.yaml:1: "Is desk" ends before "#2 needed?", which YAML reads as a comment: put quotes around the whole text, or a space after #.',
    ])
  })

  it.each([
    ['vary: { policy: [“a, b”] }', '1:18: YAML does not treat curly quotes as quotes; write straight quotes, "..."'],
    ['title: “Desks: two”', '1:8: YAML does not treat curly quotes as quotes; write straight quotes, "..."'],
  ])('%s is told about straight quotes', (text, problem) => {
    expect(() => read(text)).toThrow(`desk.yaml:${problem}`)
  })
})
