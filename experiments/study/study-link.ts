import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate'

/** The prefixes of a study in the address of the explorer: one to run it, and one to open it for drawing. */
const marks = { study: '#study=', drawing: '#draw=' }

/** The whole text of each link that leaves something out, where this process or page has it. */
export const wholeTexts = new Map<string, string>()

/**
 * The part of an address that holds a study, so that a link brings all of it back.
 * @param study the content of a study file, or its text, which keeps the comments
 * @param whole the text that the link stands for here, if that has more
 */
export function linkTo(study: object | string, opens: keyof typeof marks = 'study', whole?: string): string {
  const bytes = deflateSync(strToU8(typeof study === 'string' ? study : JSON.stringify(study)), { level: 9 })
  const text = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
  const link = marks[opens] + text.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
  if (whole !== undefined && whole !== study) wholeTexts.set(link, whole)
  return link
}

/**
 * The text in a link.
 * @returns undefined when there is none in it, or one that was cut off
 */
export function textInLink(hash: string, opens: keyof typeof marks = 'study'): string | undefined {
  const mark = marks[opens]
  if (!hash.startsWith(mark)) return undefined
  const link = hash.split('?', 1)[0]!
  if (wholeTexts.has(link)) return wholeTexts.get(link)
  try {
    const text = atob(link.slice(mark.length).replaceAll('-', '+').replaceAll('_', '/'))
    return strFromU8(inflateSync(Uint8Array.from(text, (letter) => letter.charCodeAt(0))))
  } catch {
    return undefined
  }
}

/** Whether a text was made by a program: what people write in YAML begins otherwise. */
export const isJson = (text: string): boolean => text.startsWith('{"')

/**
 * The content of a study file in a link.
 * @returns undefined when there is none in it, or one that was cut off
 */
export async function readLink(hash: string): Promise<object | undefined> {
  const text = textInLink(hash)
  if (text === undefined) return undefined
  try {
    // Only what people have written takes a reader of YAML.
    const content: unknown = isJson(text)
      ? JSON.parse(text)
      : new (await import('./text/text.ts')).StudyText('study', text).content
    return typeof content === 'object' && content !== null ? content : undefined
  } catch {
    return undefined
  }
}
