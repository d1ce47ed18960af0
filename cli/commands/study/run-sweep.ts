import type { Executor } from '../../../experiments/run/executor/executor.ts'
import { sweep, type SweepOptions, type SweepResult } from '../../../experiments/run/sweep/sweep.ts'
import type { AllocatedStudy } from '../../../experiments/run/precision/sampler.ts'
import { type ExecutorChoice, makeExecutor, withIncluded } from '../../options/executor-options.ts'
import { attended } from '../../terminal/attended.ts'
import { interruptible } from '../../terminal/interrupt.ts'
import { givenCommand } from '../../terminal/shell.ts'
import { note } from '../../terminal/terminal.ts'
import { plainStudyOf, type ResolvedStudy } from '../../../experiments/study/resolved.ts'
import { impliedInStudy } from '../../../experiments/study/factors/stated-values.ts'
import { ofVariant } from '../../../experiments/study/variants/overlay.ts'
import type { VariantOptions } from '../../../experiments/run/sweep/sweep-variants.ts'

type RunSweepOptions = ExecutorChoice &
  Partial<Pick<VariantOptions, 'again' | 'command' | 'automatic'>> &
  Pick<SweepOptions, 'leastDetail' | 'paper'>

/**
 * Sweeps a study, with progress on standard error; ^C saves what is finished.
 * @param given in place of the executor that the options choose
 */
export async function runSweep(
  study: ResolvedStudy<AllocatedStudy>,
  out: string,
  asked: RunSweepOptions,
  given?: Executor,
): Promise<SweepResult> {
  const options = { ...(await withIncluded(asked, [study])), command: asked.command ?? givenCommand() }
  const plain = plainStudyOf(study)
  if (plain !== undefined) return await runVariant(plain, out, options, given)
  const { sweepVariants } = await import('../../../experiments/run/sweep/sweep-variants.ts')
  // A thread needs about a second to load and optimise a model, so the variants share their threads.
  const hasLimits = study.variants.some((variant) => variant.study.description.limits !== undefined)
  const canShare = given === undefined && (options.executor ?? 'threads') === 'threads' && !hasLimits
  const threads = canShare ? await makeExecutor(options, out) : undefined
  const executor = threads === undefined ? given : { ...threads, close: async (): Promise<void> => {} }
  const begun = new Set<string>()
  const sweepOne: VariantOptions['sweepOne'] = (variant, where) => {
    const fresh = options.fresh === true && !begun.has(variant.name)
    begun.add(variant.name)
    return runVariant(variant.study, where.out, { ...options, ...where, fresh }, executor)
  }
  try {
    return await interruptible((signal) => sweepVariants(study, { ...options, out, sweepOne, signal }))
  } finally {
    await threads?.close?.()
  }
}

async function runVariant(
  study: AllocatedStudy,
  out: string,
  options: RunSweepOptions & Pick<SweepOptions, 'command'>,
  given: Executor | undefined,
): Promise<SweepResult> {
  const { fresh, shard, reuse, sameCode, automatic, leastDetail, paper, command } = options
  const chosen = { out, fresh, shard, reuse, sameCode, automatic, leastDetail, paper, command }
  const notice = (text: string): void => note(ofVariant(study, text))
  impliedInStudy(study).forEach(notice)
  const executor = attended(
    given ?? (await makeExecutor(options, out, study.description.limits)),
    study.source.variant ?? study.name,
    { expectsOverload: study.content.accept?.['overloaded-part'] !== undefined },
  )
  try {
    return await interruptible((signal) => sweep(study, { ...chosen, notice, executor, signal }))
  } finally {
    await executor.close?.()
  }
}
