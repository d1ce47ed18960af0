import { textOfFile } from '../../analysis/text-of-file.ts'
import { linkTo, readLink } from '../../experiments/study/study-link.ts'
import { ownParts } from '../../experiments/study/study.ts'
import { linkWithoutCode } from '../../experiments/study/text/shared-text.ts'
import { hasServiceKeys } from '../../models/framework/model/has-services.ts'
import { studyOfText } from '../runs/library.ts'

/** Bytes. Studies have a few thousand, and an address has to hold the file. */
const largest = 1_000_000

/**
 * The address that opens a study file: a system as a drawing, which also shows what is wrong in its text, and a model on its page.
 * @throws when the file is no study
 */
export async function addressOfFile(file: File): Promise<string> {
  if (file.size > largest) throw new Error(`${file.name} is too large for a study file: expected at most 1 MB.`)
  const fail = (line: number, problem: string): Error => new Error(`${file.name}, line ${line}: ${problem}.`)
  const text = textOfFile(new Uint8Array(await file.arrayBuffer()), fail)
  const study = await studyOfText(file.name, text).catch((error: Error) => error)
  // The editor cannot draw services.
  if ('model' in study && hasServiceKeys(study.model)) return linkWithoutCode(text)
  const content = await readLink(linkTo(text))
  if (content === undefined && /^system:/m.test(text)) throw study
  if (content !== undefined && 'variants' in content) return linkWithoutCode(text)
  // Nor can it draw the user's parts.
  if (content !== undefined && 'system' in content)
    return linkWithoutCode(text, ownParts(Object(content.system)).length === 0 ? 'drawing' : 'study')
  if (content !== undefined && 'model' in content) return linkWithoutCode(text)
  throw new Error(`${file.name} is not a study file: expected valid YAML with the key "system" or "model".`)
}
