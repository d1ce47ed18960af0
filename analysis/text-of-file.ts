/**
 * Decodes the files of users as the WHATWG standard does: as UTF-8, or as UTF-16 after a byte-order mark. Other encodings
 * cannot be told apart, so they are refused rather than guessed.
 */
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'

/** Makes the error for a problem on a line of a file, counted from 1. */
export type Fail = (line: number, problem: string) => Error

const decoderOf = (start: Uint8Array, fatal = false): InstanceType<typeof TextDecoder> =>
  new TextDecoder(getBOMEncoding(start) ?? 'utf-8', { fatal })

/** The text of a log, in chunks. Servers log the bytes that clients send, so invalid bytes are replaced, not refused. */
export function* decodedChunks(chunks: Iterable<Uint8Array>): Iterable<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined
  for (const bytes of chunks) yield (decoder ??= decoderOf(bytes)).decode(bytes, { stream: true })
}

/** The text of a whole file, with line feeds alone: a checkout on Windows gives the same text. */
export function textOfFile(bytes: Uint8Array, fail: Fail): string {
  let text: string
  try {
    text = decoderOf(bytes, true).decode(bytes)
  } catch {
    throw unreadable(decoderOf(bytes).decode(bytes), fail)
  }
  // UTF-16 without a mark is valid UTF-8, with zero bytes between its letters.
  if (text.includes('\0')) throw unreadable(text, fail)
  return text.replaceAll('\r\n', '\n')
}

/**
 * As `textOfFile`, or a text that somebody else has read, for files whose names are told apart: two names of which a
 * character was lost could be one.
 */
export function wholeText(content: string | Uint8Array, fail: Fail): string {
  const text = typeof content === 'string' ? content : textOfFile(content, fail)
  if (text.includes('\ufffd')) throw unreadable(text, fail, ', or pass its raw bytes')
  return text
}

/** What to do about a file that is no text. */
export const saveAsText = 'save the file as UTF-8 text or, if it is an archive, end its name with .gz or .zip'

function unreadable(text: string, fail: Fail, otherwise = ''): Error {
  if (text.includes('\0')) return fail(1, `this is not UTF-8: ${saveAsText}`)
  const line = text.slice(0, text.indexOf('\ufffd')).split(/\r\n?|\n/).length
  const word = /[^\s,;"<>]{0,39}\ufffd[^\s,;"<>]*/.exec(text)![0].slice(0, 40)
  return fail(line, `"${word}" is not UTF-8: save the file as UTF-8 (in a spreadsheet, as "CSV UTF-8")${otherwise}`)
}
