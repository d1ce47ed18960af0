// The part of npm run build that follows the compiler.
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { splitBundle } from '../models/contract/joined-modules.ts'

// What an earlier build has joined would be in the way, of this program as well: all else is loaded afterwards.
const compiled = dirname(dirname(fileURLToPath(import.meta.url)))
splitBundle(compiled)
const { removeOrphans } = await import('../cli/remove-orphans.ts')
removeOrphans(join(compiled, 'models'), join(dirname(compiled), 'models'))
const { bundleStdlib } = await import('./bundle-stdlib.ts')
const { joinModules } = await import('./join-modules.ts')
await bundleStdlib()
await joinModules()
// Only now: it loads the models, and with them the engine.
const { noteFacts } = await import('../models/contract/facts-index.ts')
await noteFacts()
