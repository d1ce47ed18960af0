/** The environment variables of a study in a pack: it has their values, but for credentials. */
import { strFromU8, strToU8 } from 'fflate'
import { join } from 'node:path'
import { type Manifest, readManifest } from '../../../analysis/manifest.ts'
import type { Files } from '../../../analysis/pack/archive.ts'
import { textOfValue } from '../../../models/framework/parameters/data/input-texts.ts'
import {
  hiddenIn,
  isCredential,
  isDistinctive,
  isHidden,
  variableIn,
  variableOf,
  withoutCredential,
} from '../../../runtime/box/hidden-values.ts'
import { inputsFolder } from '../../run/store/input-files.ts'
import { plainValue } from '../../study/factors/list-items.ts'
import type { Study } from '../../study/study.ts'
import { withVariables } from '../../study/text/shared-text.ts'
import { studiesIn, type VariantStudy } from '../../study/variants/read-variants.ts'

/** Whether a pack may have the text of a hidden value. */
export function isPublic(hidden: string): boolean {
  const text = textOfValue(hidden)
  return text !== undefined && !isCredential(variableOf(hidden), text)
}

/** The hidden values that are credentials in a study, apart from those that it also has as the level of a factor. */
export function credentialsOf(study: Study | VariantStudy): string[] {
  const texts = studiesIn(study).map(
    ({ study: { model, points } }) => `${textOfValue(model.program ?? '')} ${JSON.stringify(points)}`,
  )
  const levels = study.description.factors.flatMap((factor) => factor.levels.map(String))
  return hiddenIn(texts.join(' ')).filter((one) => !isPublic(one) && !levels.includes(textOfValue(one)!))
}

/** A variable in a comment, such as `# OLD_PASSWORD: secret`. */
const commentedOut = /((?:^|\s)#[ \t]*([A-Z][A-Z\d_]+)[ \t]*[:=][ \t]*)(\S.*)/gm

/** A study in YAML with its credentials hidden. Other values that a saved study hides are written out. */
export function yamlForPack(text: string): string {
  const plain = text.replaceAll(commentedOut, (whole, start: string, name: string, value: string) =>
    isCredential(name, value) ? `${start}(left out)` : whole,
  )
  return withVariables(plain, ({ name, value }) =>
    isHidden(value) && isPublic(value) ? plainValue(textOfValue(value)!) : withoutCredential(name, value),
  )
}

/** A module with those credentials hidden that are literals in it. */
export function moduleForPack(text: string, credentials: readonly string[]): string {
  return credentials.reduce((rest, hidden) => {
    const value = textOfValue(hidden)
    if (value === undefined) return rest
    const literal = `(['"\`]?)${RegExp.escape(value)}\\1`
    const before = isDistinctive(value) ? '[:=(?|]' : `\\b${variableOf(hidden)}['"]?\\s*:`
    return rest.replaceAll(new RegExp(`(?<=${before}\\s*)${literal}(?=\\s*[,;})\\n])`, 'g'), () => `'${hidden}'`)
  }, text)
}

/** The manifests with runs, by their folders in the results: those of the variants, or the only one. */
export function manifestsOf(results: string, manifest = readManifest(results)): (readonly [string, Manifest])[] {
  return (
    manifest.study.variants?.map(({ folder }) => [folder, readManifest(join(results, folder))]) ?? [['.', manifest]]
  )
}

/** The hidden values that the runs of some results need. */
export const hiddenOfRuns = ({ design }: Manifest): string[] => hiddenIn(JSON.stringify([design.fixed, design.derived]))

/** The values that are no credentials as input files of the runs, by their paths in a pack that has the results at `place`. */
export function variableFiles(results: string, place: string): Files {
  const files = manifestsOf(results).flatMap(([folder, manifest]) =>
    hiddenOfRuns(manifest)
      .filter(isPublic)
      .map((hidden) => {
        const path = join(place, folder, inputsFolder, hidden).replaceAll('\\', '/')
        return [path, strToU8(textOfValue(hidden)!)] as const
      }),
  )
  return new Map(files)
}

/**
 * @param files of a pack
 * @throws if one has a credential: because the code has it too, or because the results have it unhidden
 */
export function refuseCredentials(results: string, files: Files, credentials: readonly string[]): void {
  const fixed = manifestsOf(results).flatMap(([, { design }]) => Object.entries(design.fixed ?? {}))
  for (const [parameter, value] of fixed) {
    const name = variableIn(parameter)
    if (name !== undefined && !isHidden(value) && isCredential(name, value))
      throw new Error(
        `${results} has the value of ${name} in plain text. Sweep the study again with --fresh, which also removes it from the journal, and then pack it.`,
      )
  }
  const searched = credentials.filter((hidden) => isDistinctive(textOfValue(hidden) ?? ''))
  for (const [path, bytes] of searched.length === 0 ? [] : files) {
    const text = path.endsWith('.tgz') ? '' : strFromU8(bytes)
    const found = searched.find((hidden) => text.includes(textOfValue(hidden)!))
    if (found !== undefined)
      throw new Error(
        `${path} would publish the value of ${variableOf(found)}, so no pack was written. Keep that value under "env" only, or give the box one that is no secret.`,
      )
  }
}
