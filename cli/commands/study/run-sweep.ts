import type { Executor } from '../../../experiments/run/executor/executor.ts'
import type { AllocatedStudy } from '../../../experiments/run/precision/sampler.ts'
import { type StudyResult, sweepVariants, type VariantOptions } from '../../../experiments/run/sweep/sweep-variants.ts'
import { sweep, type SweepOptions } from '../../../experiments/run/sweep/sweep.ts'
import { impliedInStudy } from '../../../experiments/study/factors/stated-values.ts'
import type { ResolvedStudy } from '../../../experiments/study/resolved.ts'
import { ofVariant } from '../../../experiments/study/variants/overlay.ts'
import { type ExecutorChoice, makeExecutor, withIncluded } from '../../options/executor-options.ts'
import { attended } from '../../terminal/attended.ts'
import { interruption } from '../../terminal/interrupt.ts'
import { givenCommand } from '../../terminal/shell.ts'
import { note } from '../../terminal/terminal.ts'

type RunSweepOptions = ExecutorChoice &
  Partial<Pick<VariantOptions, 'again' | 'command' | 'automatic'>> &
  Pick<SweepOptions, 'paper'>

/**
 * Sweeps a study, with progress on standard error; ^C saves what is finished.
 * @param callerExecutor in place of the executor that the options choose
 */
export async function runSweep(
  study: ResolvedStudy<AllocatedStudy>,
  out: string,
  choice: RunSweepOptions,
  callerExecutor?: Executor,
): Promise<StudyResult> {
  const options = await withIncluded(choice, [study])
  const { shard, sameCode, automatic, paper, command = givenCommand() } = options
  // A thread needs about a second to load and optimise a model, so the variants share their threads.
  const hasLimits = study.variants.some((variant) => variant.study.description.limits !== undefined)
  const canShare = callerExecutor === undefined && (options.executor ?? 'threads') === 'threads' && !hasLimits
  const threads = canShare ? await makeExecutor(options, out) : undefined
  const sharedExecutor = threads === undefined ? callerExecutor : { ...threads, close: async (): Promise<void> => {} }
  const { signal, forget } = interruption()
  const begun = new Set<string>()

  const sweepVariant: VariantOptions['sweepVariant'] = async ({ name, study: variant }, place) => {
    const fresh = options.fresh === true && !begun.has(name)
    begun.add(name)
    const executor = attended(
      sharedExecutor ?? (await makeExecutor({ ...options, fresh }, place.out, variant.description.limits)),
      variant.source.variant ?? variant.name,
      { expectsOverload: variant.content.accept?.['overloaded-part'] !== undefined },
    )
    const notice = (text: string): void => note(ofVariant(variant, text))
    impliedInStudy(variant).forEach(notice)
    const sweepOptions = { ...place, fresh, shard, sameCode, automatic, paper, command, notice, executor, signal }
    return await sweep(variant, sweepOptions).finally(() => executor.close?.())
  }

  try {
    return await sweepVariants(study, { ...options, out, command, sweepVariant, signal })
  } finally {
    forget()
    await threads?.close?.()
  }
}
