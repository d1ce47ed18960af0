import { codeKind } from '../../../code/box/code-kind.ts'
import type { StudyError } from '../../../../experiments/study/text/study-error.ts'
import { isCodeBox, isInlineCode, keysOfCode } from '../../../../experiments/study/system/code-box.ts'
import { drawnParts } from '../../../../experiments/study/system/drawn-parts.ts'
import { refuseMissingUnits } from '../../../../experiments/study/factors/stated-values.ts'
import { StudyText } from '../../../../experiments/study/text/text.ts'
import type { DrawnPart } from '../../../../analysis/record.ts'
import { codeKindOf, type PartOf } from '../../../../models/framework/model/description.ts'
import type { PartKind } from '../../../../models/framework/systems/parts/part.ts'
import { partKinds } from '../../../../models/parts/index.ts'
import type { Content } from '../catalogue.ts'
import { studyOfText } from '../runs/library.ts'
import { refuseTooLarge } from '../setting/size.ts'
import { useAwaited } from '../use-awaited.ts'

/** What a study file is called in messages, and when it is saved. */
export const fileName = 'study.yaml'

export type Parts = Readonly<Record<string, PartOf>>

/** The text of a study file, parsed leniently so that the editor can draw a system that is not valid yet. */
export interface Read {
  readonly content: Content
  /** The entries under `system` that name a kind or are a box of code, whether or not the study can run with them. */
  readonly parts: Parts
  /** The built-in kinds of parts, and one for each box of code. */
  readonly kinds: ReadonlyMap<string, PartKind>
  readonly drawn: readonly DrawnPart[]
}

/** @throws {StudyError} when the text is no YAML */
export function readText(text: string): Read {
  const content = new StudyText(fileName, text).content as Content
  const kinds = new Map(partKinds)
  const entries = Object.entries(content.system ?? {}).flatMap(([name, part]) => {
    if (!isCodeBox(part)) return typeof part?.['part'] === 'string' ? [[name, part]] : []
    kinds.set(codeKindOf(name), codeKind(name, isInlineCode(part['code']) ? fileName : String(part['code'])))
    const rest = Object.entries(part).filter(([key]) => !keysOfCode.includes(key))
    return [[name, { ...Object.fromEntries(rest), part: codeKindOf(name) }]]
  })
  const parts = Object.fromEntries(entries) as Record<string, PartOf>
  const isThere = (name: string): boolean => Object.hasOwn(parts, name)
  // Nothing can point to a part that is still to be written.
  const drawn = drawnParts({ name: 'drawn', title: '', parts }).map((part) => ({
    ...part,
    copies: Number(content.fix?.[`${part.name}.copies`] ?? part.copies) || 1,
    calls: part.calls.filter(isThere),
  }))
  return { content, parts, kinds, drawn }
}

/** Undefined for a text that is no YAML, or whose parts cannot be told apart. */
export function tryToRead(text: string): Read | undefined {
  try {
    return readText(text)
  } catch {
    // `useProblem` says what is wrong, and where.
    return undefined
  }
}

/** An error in a text. That of a study has a place. */
export type TextProblem = Error & Partial<Pick<StudyError, 'line' | 'column'>>

/** What is wrong with a text, in the words of the command line; undefined while nothing is known to be. */
export function useProblem(text: string): TextProblem | undefined {
  const look = async (): Promise<undefined> => {
    const study = await studyOfText(fileName, text)
    refuseMissingUnits(study)
    if (study.points.length === 1) refuseTooLarge(study)
  }
  return useAwaited(() => look().catch((error: Error) => error), [text])
}
