import type { Results } from '../../../analysis/manifest.ts'
import { parseQuantity } from '../../../models/contract/values/quantity.ts'
import { warn } from '../../terminal/terminal.ts'

/** Opens a results folder, or tables saved from the explorer. Warns of deleted rows before anything is concluded from the rest. */
export async function openResults(folder: string): Promise<Results> {
  const { savedTables } = await import('../../../experiments/run/store/tables-of-study.ts')
  const { resultsOf } = await import('../../../analysis/manifest.ts')
  const { missingRows } = await import('../../../analysis/missing-rows.ts')
  const results = (await savedTables(folder)) ?? resultsOf(folder)
  for (const missing of missingRows(results, parseQuantity))
    warn(`${folder} has only ${missing}. Run the study again to restore the rest; finished runs are not repeated.`)
  return results
}
