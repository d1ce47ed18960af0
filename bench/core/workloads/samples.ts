// The studies of the guide and the short samples, read from those pages. So what we teach is what we measure.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, parse } from 'node:path'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { packageRoot } from '../../../models/framework/package-root.ts'
import { studyRound, type Workload } from './workload.ts'

/** From the root of the package. */
export const pages: readonly string[] = [
  'docs/samples.md',
  ...readdirSync(join(packageRoot, 'docs/guide'))
    .filter((name) => name.endsWith('.md'))
    .toSorted()
    .map((name) => `docs/guide/${name}`),
]

/** The samples of a page that begin with the name of a file. */
export function filesOf(page: string): Map<string, string> {
  const blocks = readFileSync(join(packageRoot, page), 'utf8').matchAll(
    /^```\w+\n((?:#|\/\/) (\S+\.\w+)\n[^]*?)^```$/gm,
  )
  return new Map(Array.from(blocks, ([, text, name]) => [name!, text!]))
}

/** @returns the path of one of the files, in a folder that lasts as long as the process */
function written(files: ReadonlyMap<string, string>, wanted: string): string {
  const folder = scratchFolder('sample')
  process.once('exit', () => folder[Symbol.dispose]())
  for (const [name, text] of files) writeFileSync(join(folder.path, name), text)
  return join(folder.path, wanted)
}

export const workloads: readonly Workload[] = pages.map(filesOf).flatMap((files) => {
  const studies = [...files.keys()].filter((name) => name.endsWith('.yaml'))
  const isRun = (name: string): boolean => studies.some((study) => files.get(study)!.includes(`./${name}`))
  const models = [...files.keys()].filter((name) => files.get(name)!.includes('defineModel(') && !isRun(name))
  return [...studies, ...models].map((file) => ({
    name: `samples/${parse(file).name}`,
    unit: 'sweeps',
    operations: 1,
    prepare() {
      const path = written(files, file)
      return studyRound(studies.includes(file) ? path : { title: file, model: path })
    },
  }))
})
