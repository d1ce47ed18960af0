/** Makes the error for a problem on a line of a file, counted from 1. */
export type Fail = (line: number, problem: string) => Error

/** Byte-order marks, and what a text without one looks like whose first character is a Latin one. */
const utf16: readonly [encoding: string, begins: (bytes: Uint8Array) => boolean][] = [
  ['utf-16le', ([a, b]) => (a === 0xff && b === 0xfe) || (a !== 0 && b === 0)],
  ['utf-16be', ([a, b]) => (a === 0xfe && b === 0xff) || (a === 0 && b !== 0)],
]

/** The kind of UTF-16 that the first bytes of a text show; undefined for other encodings. */
export function utf16Of(bytes: Uint8Array): string | undefined {
  return utf16.find(([, begins]) => bytes.length > 1 && begins(bytes))?.[0]
}

/** The encoding that XML declares. */
const declaration = /^<\?xml[^>]*\sencoding\s*=\s*["']([\w.:-]+)["']/

/**
 * The text of a file of a user's, from its bytes: UTF-8 or UTF-16, with or without a mark, or XML in the encoding that it
 * declares. Other encodings cannot be told from each other, so they are refused rather than guessed.
 */
export function textOfFile(bytes: Uint8Array, fail: Fail): string {
  const encoding = utf16Of(bytes)
  if (encoding !== undefined) return new TextDecoder(encoding).decode(bytes)
  const text = decoded(bytes, 'utf-8')
  if (text !== undefined) return text
  const lossy = new TextDecoder().decode(bytes)
  const declared = declaration.exec(lossy)?.[1]
  const asDeclared = declared === undefined ? undefined : decoded(bytes, declared)
  if (asDeclared !== undefined) return asDeclared
  throw lostCharacter(lossy, fail, notUtf8)
}

/**
 * As `textOfFile`, or a text that somebody else has read, for files whose names are told apart: two names of which a
 * character was lost could be one.
 */
export function wholeText(content: string | Uint8Array, fail: Fail): string {
  const text = typeof content === 'string' ? content : textOfFile(content, fail)
  if (!text.includes('\ufffd')) return text
  throw lostCharacter(text, fail, `${notUtf8}, or pass its raw bytes`)
}

const notUtf8 = 'is not UTF-8: save the file as UTF-8 (in a spreadsheet, as "CSV UTF-8")'

function decoded(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    return undefined
  }
}

function lostCharacter(text: string, fail: Fail, problem: string): Error {
  const before = text.slice(0, text.indexOf('\ufffd')).split(/\r\n?|\n/)
  const word = /[^\s,;"<>]{0,39}\ufffd[^\s,;"<>]*/.exec(text)![0]
  return fail(before.length, `"${word.slice(0, 40)}" ${problem}`)
}
