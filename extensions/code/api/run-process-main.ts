// The child process of a `RunProcess`. It executes one run per message, and ends when its parent does.
import type { RunSpec } from '../../../experiments/study/design/plan.ts'
import { observeRun, type Wanted } from './observed-run.ts'

process.on('message', ([spec, wanted]: [RunSpec, Wanted]) => {
  void observeRun(spec, wanted).then((run) => process.connected && process.send!(run))
})
// Code that has got hold of a real timer would keep it alive.
process.on('disconnect', () => process.exit())
