/** What earlier releases have stored beside the tables: the records of journals, and the programs of systems and models. */
import type { Settings } from '../command-line.ts'
import { AnalysisError } from '../errors.ts'
import type { RunRecord, StudyDescription } from '../record.ts'
import { changesOf, upgraded, upgradedPoint, valueInPart } from './changes.ts'
import { withAutomaticQueue } from './defaults.ts'

/**
 * Its ids stay as they are written: the present ones depend on the study that reads it.
 * @param parts those of its system, if they are known
 */
export function upgradedRecord({ parameters, ...stored }: RunRecord, parts?: StudyDescription['parts']): RunRecord {
  const own = stored.free?.map(({ name }) => name)
  const changes = changesOf(stored.model, { own, parts })
  // An own factor may have had the name of a metric of the model, which keeps it.
  const record = upgraded(stored, changesOf(stored.model))
  return {
    ...record,
    parameters: withAutomaticQueue(upgradedPoint(parameters, changes)),
    ...(stored.free && { free: upgraded(stored.free, changes) }),
  }
}

/** The first line of a journal. */
export function upgradedHeader<H extends { readonly model?: string; readonly set?: Settings | undefined }>(
  header: H,
): H {
  return header.set === undefined ? header : { ...header, set: upgraded(header.set, changesOf(header.model ?? '')) }
}

/** A part in the program of a system. */
const partInProgram = /^ {4}\S.*\{\n(?: {6}.*\n)+/gm

/** The bundle of a box of code, up to its text, and from there to its end. */
const bundleInProgram = /^( {2}"bundle": \{\n)( {4}"entry": .*\n {4}"text": ")((?:.*\n)(?: {4}.*\n)+)/gm

/** The first bundles had no graph. Their text is one strict module, and only its call of a hook shows the pool of `pg`. */
function withGraph(bundle: string, start: string, head: string, rest: string): string {
  if (/^ {4}"graph":/m.test(rest)) return bundle
  const modules = rest.includes('__meanwhileBind') ? [{ path: 'node_modules/pg-pool/index.js', links: {} }] : []
  const graph = JSON.stringify({ modules, main: -1, searched: [], leftOut: [], packages: [] })
  return `${start}    "graph": ${graph},\n${head}'use strict';${rest}`
}

/** The program of a system. The bundled parts of this release refuse the changed values, so its programs stay as they are. */
export const upgradedProgram = (text: string): string =>
  text.replaceAll(bundleInProgram, withGraph).replaceAll(partInProgram, (part) => {
    const kind = /^ {6}"part": "(.*)"/m.exec(part)?.[1] ?? ''
    return part.replaceAll(/^( {6}"(\w+)": )(0|"\w+")(?=,?$)/gm, (_, start: string, name: string, value: string) =>
      start.concat(JSON.stringify(valueInPart(kind, name, JSON.parse(value) as unknown))),
    )
  })

/** The name `defineModel` in an import, and the other name that the bundler may have given it. */
const importOfDefineModel = /^(import \{[^}]*)\bdefineModel\b(?: as (\w+))?/gm

/**
 * The program of a user's model, which may declare keys that are refused now. A copy of a bundled model changes only in
 * its imports, and so still counts as unchanged.
 * @param version of the release that has saved the program
 */
export function upgradedModelProgram(text: string, version: string): string {
  if (Number.parseInt(version, 10) > 2) return text
  return text
    .replaceAll(
      importOfDefineModel,
      (_, start: string, name = 'defineModel') => `${start}defineModelOfRelease2 as ${name}`,
    )
    .replaceAll('.defineModel(', '.defineModelOfRelease2(')
}

/** @throws AnalysisError for a saved program in which 0 means no limit: only its author can tell what Infinity would do */
export function refuseOlderLimits(folder: string, program: string): void {
  if (/\bunlimited: 0\b/.test(program))
    throw new AnalysisError(
      `The code that is saved in ${folder} has a parameter with "unlimited: 0", so only release 1 can repeat these runs. In your source, write "unlimited: true", which gives Infinity in place of 0, and sweep again.`,
    )
}
