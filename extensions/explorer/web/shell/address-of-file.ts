import { textOfFile } from '../../../../analysis/text-of-file.ts'
import { linkTo, readLink } from '../../../../experiments/study/study-link.ts'
import { ownParts } from '../../../../experiments/study/study.ts'
import { linkWithoutCode } from '../../../../experiments/study/text/shared-text.ts'
import { hasServiceKeys } from '../../../../models/framework/model/has-services.ts'
import type { Content } from '../catalogue.ts'
import { isBundledModel, studyOfText } from '../runs/library.ts'

/** Bytes. Studies have a few thousand, and an address has to hold the file. */
const largest = 1_000_000

/**
 * The address that opens a study file: a system as a drawing, and a model on its page. A study with an error opens in the
 * editor, which shows the error in its text.
 * @throws when the file is no study
 */
export async function addressOfFile(file: File): Promise<string> {
  if (file.size > largest) throw new Error(`${file.name} is too large for a study file: expected at most 1 MB.`)
  const fail = (line: number, problem: string): Error => new Error(`${file.name}, line ${line}: ${problem}.`)
  const text = textOfFile(new Uint8Array(await file.arrayBuffer()), fail)
  const study = await studyOfText(file.name, text).catch((error: Error) => error)
  // The editor cannot draw services.
  if ('model' in study && hasServiceKeys(study.model)) return linkWithoutCode(text)
  const content = (await readLink(linkTo(text))) as Content | undefined
  // The page of a study says how to load a model or parts of the user.
  const needsFiles = !isBundledModel(content?.model) || ownParts(Object(content?.system)).length > 0
  const hasKeyOfStudy = /^\s*(?:title|system|model|variants)\s*:/m.test(text)
  if (study instanceof Error && hasKeyOfStudy && !needsFiles) return linkWithoutCode(text, 'drawing')
  if (content?.['variants'] !== undefined) return linkWithoutCode(text)
  if (content !== undefined && 'system' in content) return linkWithoutCode(text, needsFiles ? 'study' : 'drawing')
  if (content !== undefined && 'model' in content) return linkWithoutCode(text)
  throw new Error(`${file.name} is not a study file: expected valid YAML with the key "system" or "model".`)
}
