/** What release 1 has stored beside the tables: the records of journals, saved studies and the programs of systems. */
import type { Settings } from '../command-line.ts'
import type { RunRecord } from '../record.ts'
import { changesOf, upgraded, upgradedPoint, type Values } from './changes.ts'

/** Its ids stay as they are written: the present ones depend on the study that reads it. */
export function upgradedRecord({ parameters, ...stored }: RunRecord): RunRecord {
  const own = stored.free?.map(({ name }) => name)
  const changes = changesOf(stored.model, own)
  // An own factor may have had the name of a metric of the model, which keeps it.
  const record = upgraded(stored, changesOf(stored.model))
  return {
    ...record,
    parameters: upgradedPoint(parameters, changes),
    ...(stored.free && { free: upgraded(stored.free, changes) }),
  }
}

/** The first line of a journal. */
export function upgradedHeader<H extends { readonly model?: string; readonly set?: Settings | undefined }>(
  header: H,
): H {
  return header.set === undefined ? header : { ...header, set: upgraded(header.set, changesOf(header.model ?? '')) }
}

interface Content {
  readonly model?: string
  readonly fix?: Values
  readonly variants?: Readonly<Record<string, Content | null>>
}

/** The content of a saved `study.yaml`. */
export function upgradedStudy(content: Content, model = content.model ?? 'system/'): Content {
  const variants = Object.entries(content.variants ?? {}).map(
    ([name, variant]) => [name, variant && upgradedStudy(variant, variant.model ?? model)] as const,
  )
  return {
    ...upgraded(content, changesOf(model), content.fix),
    ...(content.variants && { variants: Object.fromEntries(variants) }),
  }
}

/** The program of a system. This release refuses both values, so its own programs stay as they are. */
export const upgradedProgram = (text: string): string =>
  text
    .replaceAll(/(?<="(?:\w+\.)?backoffCap": ?)0(?![.\d])/g, '"unlimited"')
    .replaceAll(/(?<="(?:\w+\.)?policy": ?)"weighted"/g, '"round-robin"')
