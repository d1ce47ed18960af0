import { many } from '../../../analysis/words.ts'
import { readQuestion } from '../search/read-question.ts'
import { designsFile, savedSearch } from '../search/saved-search.ts'
import type { CheapestOptions } from '../../../cli/commands/study/best.ts'
import { assignments } from '../../../cli/options/assignments.ts'
import { makeExecutor, withIncluded } from '../../../cli/options/executor-options.ts'
import { warnOfFailureKinds } from '../../../cli/options/options.ts'
import { withinBudget } from './search-options.ts'
import { attended } from '../../../cli/terminal/attended.ts'
import { exitCodes, note, print, warn } from '../../../cli/terminal/terminal.ts'
import { asJson, doubtsOf, cheapestText, whyUnsupported } from './cheapest-report.ts'
import { ownFolder } from '../../../experiments/study/files/own-folder.ts'
import { asResolved } from '../../../experiments/study/resolved.ts'

/**
 * `meanwhile best --minimise --until`: searches for the cheapest design (a value for each searched parameter) that
 * meets an objective, prints it and sets the exit code. The runs are saved, so the search can resume.
 */
export async function cheapest(name: string, options: CheapestOptions): Promise<void> {
  const { seed, replications, warmUp, horizon, fresh, reuse, sameCode } = options
  const set = assignments(options.set)
  const vary = assignments(options.vary ?? [], '--vary')
  const question = await readQuestion(name, { ...options, set, vary, run: { seed, replications, warmUp, horizon } })
  const { study } = question
  const out = options.out ?? ownFolder(study)
  const executor = attended(
    await makeExecutor(await withIncluded(options, [asResolved(study)]), out, study.description.limits),
    study.name,
    {
      isSearch: true,
      expectsOverload: true,
    },
  )
  const found = await withinBudget({ budget: study.rules.budget, folder: out, json: options.json }, async (signal) => {
    const saved = await savedSearch(question, { out, executor, signal, fresh, reuse, sameCode, notice: note })
    if (saved.missing > 0) signal.throwIfAborted()
    return saved
  }).finally(() => executor.close?.())
  if (found === undefined) return
  const { total, reused, searches } = found
  const unsupported = [...new Set(searches.flatMap((search) => whyUnsupported(question, search)))]
  if (options.json === true) print(JSON.stringify(asJson(question, found), undefined, 2))
  else {
    const simulated = searches.flatMap(({ trials }) => trials.filter(({ runs }) => runs.length > 0)).length
    const designs = searches.reduce((sum, { space }) => sum + space.size, 0)
    const earlier = reused === 0 ? '' : ` (${reused} reused)`
    if (unsupported.length > 0)
      print(`Undecided. ${unsupported.join('\n')}\n\nWhat follows holds for the model alone.\n`)
    print(cheapestText(question, searches))
    print(
      `${many(total, 'run')}${earlier} at ${simulated} of ${many(Math.max(simulated, designs), 'design')}. Results: ${out}/${designsFile}`,
    )
  }
  const values = searches[0]?.trials.find(({ point }) => point !== undefined)?.point!.parameters
  if (values !== undefined)
    await warnOfFailureKinds({ model: study.model, values, accepted: Object.keys(study.content.accept ?? {}) })
  doubtsOf(question, searches).forEach(warn)
  if (unsupported.length > 0 || !searches.every(({ isSettled }) => isSettled)) process.exitCode = exitCodes.incomplete
}
