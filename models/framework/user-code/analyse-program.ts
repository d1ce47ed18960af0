/** All that needs the syntax tree of a program. The result is plain data, so that it can be cached and given to workers. */
import type { AnyNode } from 'acorn'
import { type CheckedProgram, type Loader, withChecks } from './checked-program.ts'
import { compareCopy } from './copy-hash.ts'
import { asFunction, type EditedProgram, treeOf } from './edit-program.ts'
import { fasterUsing } from './lower-using.ts'
import { reportingTopLevel, topLevelVariable } from './top-level-state.ts'

export interface AnalysedProgram {
  /** Whether it has an `await` at its top level. */
  readonly awaits: boolean
  /** The module that runs execute. */
  readonly plain: EditedProgram
  /** Absent for an unchanged copy of a bundled model. */
  readonly checked?: CheckedProgram
}

export function analyseProgram(text: string, loader: Loader): AnalysedProgram {
  const tree = treeOf(text)
  const form = asFunction(text, tree)
  const { awaits } = form
  // The bundled models are tested to keep no state between runs, and need no checks.
  const { isUnchanged = false, unchanged = new Set<AnyNode>() } = compareCopy(text, tree) ?? {}
  const edits = [...fasterUsing(tree), ...(awaits ? [] : reportingTopLevel(tree, (one) => unchanged.has(one)))]
  const plain = form.module(loader.resolve, edits, `${topLevelVariable} = {}`)
  return { awaits, plain, ...(!isUnchanged && { checked: withChecks(text, tree, form, loader, unchanged) }) }
}
