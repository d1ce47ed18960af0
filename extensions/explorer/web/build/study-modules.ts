import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Plugin } from 'vite'
import { parse } from 'yaml'
import { toJson } from '../../../../analysis/json.ts'
import { readManifest } from '../../../../analysis/manifest.ts'
import type { PublishedTexts } from '../sweep/published.ts'

/** Gives the page the content of a study file when it imports one: it needs no reader of YAML for what we bundle. */
export function studyModules(): Plugin {
  return {
    name: 'studies',
    transform: {
      filter: { id: /\.yaml$/ },
      handler: (text) => ({ code: `export default ${JSON.stringify(parse(text, { merge: true }))}`, moduleType: 'js' }),
    },
  }
}

/** What the charts of a folder of results are drawn from. */
export function publishedTexts(folder: string): PublishedTexts {
  const { parts: _, added: __, claims: ___, ...description } = readManifest(folder).study
  const table = (name: string): string | undefined =>
    existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8') : undefined
  return {
    description: toJson({ ...description, parameters: [] }, 0),
    summary: table('summary.csv')!,
    theory: table('theory.csv'),
    series: table('series.csv'),
    distributions: table('distributions.csv'),
  }
}

/** Gives the page the published results of a study when it imports `summary.csv?published`: one file for each study, in gzip to keep the package small. */
export function publishedModules(): Plugin {
  return {
    name: 'published',
    load: {
      filter: { id: /summary\.csv\?published$/ },
      handler: (id) => ({
        code: `export default '${gzipSync(JSON.stringify(publishedTexts(dirname(id))), { level: 9 }).toString('base64')}'`,
        moduleType: 'js',
      }),
    },
  }
}
