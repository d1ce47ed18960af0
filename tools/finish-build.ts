// The part of npm run build that follows the compiler: it makes dist/, the package, from build/.
import { once } from 'node:events'
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { gzipSync } from 'node:zlib'
import { sourcesFile } from '../cli/commands/models/copy-model.ts'
import { orphansIn } from '../cli/rebuild.ts'
import { workerModule } from '../extensions/rare/run/workers.ts'
import { entriesOfPrograms } from '../experiments/run/store/code-hash.ts'
import { factsFile } from '../models/framework/catalogue/facts-index.ts'
import { Modules } from '../models/framework/catalogue/modules.ts'
import { buildRoot, distRoot, packageRoot } from '../models/framework/package-root.ts'
import { listModels } from '../models/framework/catalogue/registry.ts'
import { bundle } from './bundle.ts'
import { modelSources } from './model-sources.ts'
import { copyPackageFiles } from './package-files.ts'

/** Lists the modules that runs depend on, which the bundle no longer has one by one. */
async function listModules(): Promise<void> {
  const modules = new Modules(buildRoot)
  const models = (await listModels()).map(({ name }) => `models/${name}/model.js`)
  modules.closure([...models, ...Object.values(entriesOfPrograms).flat(), workerModule])
  writeFileSync(join(distRoot, 'modules.json'), JSON.stringify(modules))
}

/** The types of the bundled models by name, for studies that name their model. The API reference leaves them out. */
function modelTypes(models: readonly string[]): string {
  const rows = models.map(
    (name) => `  /** @internal */\n  '${name}': typeof import('./models/${name}/model.js').default\n`,
  )
  return `interface MeanwhileModels {\n${rows.join('')}}\n`
}

for (const folder of orphansIn(join(buildRoot, 'models'), join(packageRoot, 'models')))
  rmSync(folder, { recursive: true })
mkdirSync(distRoot, { recursive: true })
// The explorer has a build of its own.
for (const name of readdirSync(distRoot)) if (name !== 'web') rmSync(join(distRoot, name), { recursive: true })
const indexing = once(new Worker(new URL('facts-worker.js', import.meta.url)), 'message')
const [[facts], bundled] = await Promise.all([indexing, bundle(), listModules()])
copyPackageFiles(bundled)
const names = (await listModels()).map(({ name }) => name)
writeFileSync(sourcesFile, gzipSync(JSON.stringify(modelSources(names))))
writeFileSync(join(distRoot, 'bundled-models.d.ts'), modelTypes(names))
// Last, because commands take the time of its file for the end of the build.
writeFileSync(factsFile, facts as Uint8Array)
