/**
 * The one list of the extensions, and the only file of theirs that the core imports. An entry has the extension's
 * commands, and a loader for each thing that the core asks of it. README.md describes the extensions.
 */
import { addExplain } from './capacity/commands/explain.ts'
import { addLimit } from './capacity/commands/limit.ts'
import { addPlan } from './capacity/commands/plan.ts'
import { addMeasure } from './code/commands/measure.ts'
import { addRepeatable } from './code/commands/repeatable.ts'
import { addExplore } from './explorer/commands/explore.ts'
import { addCalibrate } from './import/commands/calibrate.ts'
import { addImport } from './import/commands/import.ts'
import { addRare } from './rare/commands/rare.ts'

export const extensions = {
  explorer: { addExplore },
  code: {
    addMeasure,
    addRepeatable,
    /** For a study with boxes of code. */
    loadBoxes: () => import('./code/study/boxes.ts'),
    /** For a box that is only described. */
    loadKind: () => import('./code/box/code-kind.ts'),
    /** For `describe code`. */
    loadDescription: () => import('./code/commands/describe-code.ts'),
    /** For `run --trace-code`. */
    loadTrace: () => import('./code/commands/code-trace.ts'),
    /** For `run --real`. */
    loadRealRun: () => import('./code/real/real-executor.ts'),
    /** For `sweep --real`. */
    loadRealSweep: () => import('./code/commands/real-sweep.ts'),
  },
  capacity: {
    addExplain,
    addLimit,
    addPlan,
    /** For `best --minimise`. */
    loadCheapest: () => import('./capacity/commands/cheapest.ts'),
  },
  import: { addCalibrate, addImport },
  rare: {
    addRare,
    /** For a model's claim about a rare event. */
    loadJudge: () => import('./rare/judge-rare-claim.ts'),
  },
}
