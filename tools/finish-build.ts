// The part of npm run build that follows the compiler.
import { execFile } from 'node:child_process'
import { readdirSync, rmSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { isJoined, splitBundle } from '../models/catalogue/joined-modules.ts'

const compiled = dirname(dirname(fileURLToPath(import.meta.url)))
const root = dirname(compiled)
/** The last file that a build writes. */
const facts = join(compiled, 'models', 'facts.json')

/** Whether the compiler, the packages, the models and the joined modules are as the last whole build left them. */
function isFinished(): boolean {
  const changed = (file: string): number | undefined => statSync(file, { throwIfNoEntry: false })?.mtimeMs
  const finished = changed(facts) ?? 0
  const inputs = [join(compiled, 'tsconfig.build.tsbuildinfo'), join(root, 'node_modules', '.package-lock.json')]
  // A command compiles a changed model by itself, and a model may read its data when it is loaded.
  const models = join(root, 'models')
  for (const path of readdirSync(models, { recursive: true, encoding: 'utf8' })) inputs.push(join(models, path))
  if (!inputs.every((file) => (changed(file) ?? Infinity) < finished)) return false
  return isJoined(join(compiled, 'engine', 'index.js'))
}

async function finish(): Promise<void> {
  rmSync(facts, { force: true })
  // What an earlier build has joined would be in the way, of this program as well: all else is loaded afterwards.
  splitBundle(compiled)
  const { removeOrphans } = await import('../cli/remove-orphans.ts')
  removeOrphans(join(compiled, 'models'), join(root, 'models'))
  const { bundleStdlib } = await import('./bundle-stdlib.ts')
  const { joinModules } = await import('./join-modules.ts')
  await bundleStdlib()
  await joinModules()
  const { packPublicTypesOnly } = await import('./public-types.ts')
  packPublicTypesOnly()
  const { noteFileHashes } = await import('../experiments/run/store/file-hashes.ts')
  noteFileHashes()
  // Only now: it loads the models, and with them the engine.
  const { noteFacts } = await import('../models/catalogue/facts-index.ts')
  await Promise.all([fillCaches(), noteFacts()])
}

/** In a process of its own, without the options of this one: a cache serves only the V8 flags that it was written with. */
async function fillCaches(): Promise<void> {
  try {
    await promisify(execFile)(process.execPath, [join(compiled, 'tools', 'scripts', 'fill-caches.js')])
  } catch (error) {
    console.warn(`No code cache was written, so commands start more slowly. ${(error as Error).message}`)
  }
}

if (!isFinished()) await finish()
