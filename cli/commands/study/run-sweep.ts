import type { Executor } from '../../../experiments/run/executor/executor.ts'
import { sweep, type SweepOptions, type SweepResult } from '../../../experiments/run/sweep/sweep.ts'
import type { AllocatedStudy } from '../../../experiments/run/precision/sampler.ts'
import { type ExecutorChoice, makeExecutor, withIncluded } from '../../options/executor-options.ts'
import { attended } from '../../terminal/attended.ts'
import { interruptible } from '../../terminal/interrupt.ts'
import { givenCommand } from '../../terminal/shell.ts'
import { note } from '../../terminal/terminal.ts'
import type { VariantStudy } from '../../../experiments/study/variants/read-variants.ts'
import { ofVariant } from '../../../experiments/study/variants/overlay.ts'
import type { VariantOptions } from '../../../experiments/run/sweep/sweep-variants.ts'

/**
 * Sweeps a study, with progress on standard error; ^C saves what is finished.
 * @param given in place of the executor that the options choose
 */
export async function runSweep(
  study: AllocatedStudy | VariantStudy<AllocatedStudy>,
  out: string,
  asked: ExecutorChoice &
    Partial<Pick<VariantOptions, 'again' | 'command' | 'automatic'>> &
    Pick<SweepOptions, 'leastDetail' | 'paper'>,
  given?: Executor,
): Promise<SweepResult> {
  const options = await withIncluded(asked, [study])
  const { command = givenCommand() } = options
  if ('variants' in study) {
    const { sweepVariants } = await import('../../../experiments/run/sweep/sweep-variants.ts')
    const begun = new Set<string>()
    // A thread needs about a second to load and optimise a model, so the variants share theirs.
    const hasLimits = study.variants.some((variant) => variant.study.description.limits !== undefined)
    const canShare = given === undefined && (options.executor ?? 'threads') === 'threads' && !hasLimits
    const threads = canShare ? await makeExecutor(options, out) : undefined
    const executor = threads === undefined ? given : { ...threads, close: async (): Promise<void> => {} }
    const sweepOne: VariantOptions['sweepOne'] = (variant, where) => {
      const fresh = options.fresh === true && !begun.has(variant.name)
      begun.add(variant.name)
      return runSweep(variant.study, where.out, { ...options, ...where, fresh }, executor)
    }
    try {
      return await interruptible((signal) => sweepVariants(study, { ...options, out, command, sweepOne, signal }))
    } finally {
      await threads?.close?.()
    }
  }
  const { fresh, shard, reuse, sameCode, automatic, leastDetail, paper } = options
  const chosen = {
    out,
    fresh,
    shard,
    reuse,
    sameCode,
    automatic,
    leastDetail,
    paper,
    command,
    notice: (text: string) => note(ofVariant(study, text)),
  }
  const executor = attended(
    given ?? (await makeExecutor(options, out, study.description.limits)),
    study.source.variant ?? study.name,
    { expectsOverload: study.content.accept?.['overloaded-part'] !== undefined },
  )
  try {
    return await interruptible((signal) => sweep(study, { ...chosen, executor, signal }))
  } finally {
    await executor.close?.()
  }
}
