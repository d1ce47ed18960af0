import { percentilesAmong, type FurtherPercentile, metricNamed } from '../../../models/contract/metrics/percentiles.ts'
import { roundedQuantity } from '../../../models/contract/values/quantity.ts'
import type { Model } from '../../../models/definition.ts'
import { type Expression, ExpressionProblem, parseExpression } from '../../study/expression/expression.ts'
import { wordsIn } from '../../study/expression/expression-tokens.ts'
import type { CodeRun, Expectation } from './code-test.ts'
import type { Interest } from './requests.ts'

/** Why a run has not met an expectation. */
export interface Miss {
  readonly why: string
  /** The request that is likely to explain it. */
  readonly interest: Interest
  /** What a function has thrown. */
  readonly cause?: unknown
}

export type Judge = (run: CodeRun) => Miss | undefined | Promise<Miss | undefined>

/** The further percentiles that some expectations or names ask for. */
export function percentilesIn(model: Model, asked: readonly Expectation[]): FurtherPercentile[] {
  const words = asked.flatMap((one) => (typeof one === 'string' ? wordsIn(one).map(({ text }) => text) : []))
  return percentilesAmong(model.metrics, words)
}

/** @throws if it is neither a function nor a condition on the metrics of the model */
export function judgeOf(model: Model, expectation: Expectation): Judge {
  if (typeof expectation === 'function') return ofFunction(expectation)
  const example = "such as 'clients.success > 99%'"
  if (typeof expectation !== 'string')
    throw new TypeError(
      `simulateCode: expect is ${String(expectation)}; expected a function, or a condition ${example}.`,
    )
  const names = [...Object.keys(model.metrics), ...percentilesIn(model, [expectation]).map(({ name }) => name)]
  try {
    const condition = parseExpression(expectation, names)
    if (condition.yields === 'boolean') return ofCondition(model, condition)
    throw new ExpressionProblem(`it is neither true nor false; expected a condition ${example}`, 0)
  } catch (error) {
    if (!(error instanceof ExpressionProblem)) throw error
    throw new Error(`simulateCode: expect "${expectation}": ${error.message}.`, { cause: error })
  }
}

function ofFunction(check: (run: CodeRun) => unknown): Judge {
  return async (run) => {
    try {
      return (await check(run)) === false ? { why: 'the expectation returned false', interest: 'failed' } : undefined
    } catch (cause) {
      return { why: cause instanceof Error ? cause.message.trimEnd() : String(cause), interest: 'failed', cause }
    }
  }
}

function ofCondition(model: Model, condition: Expression): Judge {
  const { names, text } = condition
  const unitOf = (name: string): string => metricNamed(model.metrics, name)!.unit
  const interest = names.every((name) => unitOf(name) === 's') ? 'slowest' : 'failed'
  return ({ metrics }) => {
    // Without an observation, `not (latency > 1s)` would hold.
    if (!names.some((name) => Number.isNaN(metrics[name])) && condition.evaluate(metrics) === true) return undefined
    const values = names.map((name) =>
      Number.isNaN(metrics[name])
        ? `${name} has no observation`
        : `${name} is ${roundedQuantity(metrics[name]!, unitOf(name), 5)}`,
    )
    return { why: `expected ${text}, but ${values.join(', ')}`, interest }
  }
}
