import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import type { ModelFacts } from './facts.ts'
import { distRoot, packageRoot } from '../package-root.ts'
import { listModels, loadClaims, loadedFrom, loadModel } from './registry.ts'
import { sourceFiles } from './source-files.ts'

/** The last file that a build writes. */
export const factsFile: string = join(distRoot, 'models', 'facts.json.gz')

/**
 * The facts of the models as the build has noted them, by name: to load all models takes a second, and some claims take as long
 * alone. There are none when a source of the models is newer than the index.
 */
export function notedFacts(): ReadonlyMap<string, ModelFacts> {
  const noted = statSync(factsFile, { throwIfNoEntry: false })
  if (noted === undefined) return new Map()
  const sources = join(packageRoot, 'models')
  // An installed package has no sources.
  if (existsSync(sources) && sourceFiles(sources).some(({ mtimeMs }) => mtimeMs > noted.mtimeMs)) return new Map()
  return new Map(JSON.parse(gunzipSync(readFileSync(factsFile)).toString()) as [string, ModelFacts][])
}

/** What the index is to hold; a model that cannot be loaded is left out, and tells why when it is asked for. */
export async function factsOfAll(): Promise<Map<string, ModelFacts>> {
  const { factsOf } = await import('./facts.ts')
  const facts = new Map<string, ModelFacts>()
  for (const { name } of await listModels()) {
    try {
      facts.set(name, factsOf(await loadModel(name), await loadClaims(name)))
    } catch {
      continue
    }
  }
  return facts
}

/** A step of the build: the content of the index that `notedFacts` reads. */
export async function factsIndex(): Promise<Uint8Array> {
  const { sharedCode } = await import('./shared-code.ts')
  const facts = [...(await factsOfAll())].map(([name, own]) => [
    name,
    { ...own, sharedCode: sharedCode(loadedFrom(name)) },
  ])
  return gzipSync(JSON.stringify(facts))
}
