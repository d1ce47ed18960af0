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

/** The source of a function that takes a declaration of release 2, and gives it without the keys that have been removed. */
const withoutRemovedKeys =
  '({ controls, laws: { outage, defaultEnd, ...laws } = {}, ...model }) => ({ ...model, laws })'

/**
 * The program of a user's model. The keys that have been removed change no saved run, which states its window.
 * The lines stay in place, for the source map.
 * @param version gives that of the release that has saved the program, if it is known
 */
export function upgradedModelProgram(text: string, version: () => string | undefined): string {
  if (!/\b(?:controls|outage|defaultEnd)\b/.test(text) || !/^[0-2]\./.test(version() ?? '')) return text
  return text.replaceAll(/\b(defineModel\d*)\(/g, `((declared) => $1((${withoutRemovedKeys})(declared)))(`)
}

/** @throws AnalysisError for a saved program in which 0 means no limit: only its author can tell what Infinity would do */
export function refuseOlderLimits(folder: string, program: string): void {
  if (/\bunlimited: 0\b/.test(program))
    throw new AnalysisError(
      `The code that is saved in ${folder} has a parameter with "unlimited: 0", so only release 1 can repeat these runs. In your source, write "unlimited: true", which gives Infinity in place of 0, and sweep again.`,
    )
}
