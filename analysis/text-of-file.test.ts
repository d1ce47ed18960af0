import { describe, expect, it } from 'vitest'
import { textOfFile, wholeText } from './text-of-file.ts'

const fail = (line: number, problem: string): Error => new Error(`line ${line}: ${problem}`)
const text = 'from,to\nKöln,Łódź\n'
const utf16 = (mark: string): Buffer => Buffer.from(mark + text, 'utf16le')

describe('the text of a file', () => {
  it.each([
    ['UTF-8', Buffer.from(text)],
    ['UTF-8 with a mark', Buffer.from(`\uFEFF${text}`)],
    ['UTF-16', utf16('\uFEFF')],
    ['UTF-16, high bytes first', utf16('\uFEFF').swap16()],
  ])('is read from %s', (_, bytes) => expect(textOfFile(bytes, fail)).toBe(text))

  it.each([
    ['UTF-16 without a mark', Buffer.from('a,b\n1,2\n', 'utf16le')],
    ['the same, high bytes first', utf16('').swap16()],
    ['UTF-32', Uint8Array.of(0xff, 0xfe, 0, 0, 0x61, 0, 0, 0)],
    ['XML in Latin-1', Buffer.from('<?xml version="1.0" encoding="ISO-8859-1"?><node id="Köln"/>', 'latin1')],
  ])('is refused as %s', (_, bytes) => expect(() => textOfFile(bytes, fail)).toThrow('save the file as UTF-8'))

  it('is refused in an encoding that nobody declares, by line and word', () => {
    const bytes = Buffer.from('from,to\r\nBonn,Köln\r\n', 'latin1')
    expect(() => textOfFile(bytes, fail)).toThrow('line 2: "K\ufffdln" is not UTF-8: save the file as UTF-8')
    expect(() => wholeText(bytes.toString(), fail)).toThrow('line 2: "K\ufffdln" is not UTF-8')
  })

  it('may be empty', () => expect(textOfFile(new Uint8Array(), fail)).toBe(''))
})
