import { ParameterError } from '../../../models/framework/model/resolve.ts'
import type { Assignment } from '../../../experiments/study/factors/design.ts'
import { wordsIn } from '../../../experiments/study/expression/expression-tokens.ts'
import { derivedOf, measuringPercentiles } from '../../../experiments/study/planned.ts'
import type { SingleRunStudy } from '../../../experiments/study/run-settings/single-run.ts'
import { StudyError } from '../../../experiments/study/text/study-error.ts'
import { type Axis, Space } from './space.ts'
import { needsEvenZones } from './services.ts'
import { Cost } from './cost.ts'
import { refuseTerminating } from '../../../experiments/study/run-settings/default-windows.ts'
import { Objective } from './objective.ts'
import { type Criterion, defaultAtMost, fewestForAnswer } from './sequential-test.ts'

/** A search for the cheapest design, checked and ready to run once. */
export interface SearchQuestion extends Criterion {
  readonly cost: Cost
  /** One for each combination of the factors that the cost does not depend on. */
  readonly spaces: readonly Space[]
}

/** The criterion for each setting, as the command line gives it. */
export interface CriterionOptions {
  readonly until: string
  /** Tolerance at the boundary of the objective; default 5%. */
  readonly within?: string | undefined
  /** Default: that of the study. */
  readonly confidence?: number | undefined
  /** Replications of one setting after which it is left undecided; default 1000. */
  readonly atMost?: number | undefined
}

/** @throws when the objective, the tolerance or the budget cannot be used */
export function criterionOf<S extends Criterion['study']>(
  study: S,
  { until, within = '5%', confidence = study.description.confidence, atMost = defaultAtMost }: CriterionOptions,
  { drainsQueues = false } = {},
): Criterion & { readonly study: S } {
  refuseTerminating('This search counts an overload as a failure and', study.rules.stated)
  const words = wordsIn(until).map(({ text }) => text)
  const derivedMetric = derivedOf(study.description).find(({ name }) => words.includes(name))
  if (derivedMetric !== undefined) {
    const { uses } = derivedMetric.derived!
    throw new Error(
      `The objective cannot be used: the study computes "${derivedMetric.name}", and an objective takes only metrics of the model${uses.length === 0 ? '' : `, such as ${uses.join(', ')}`}.`,
    )
  }
  const objective = new Objective(until, within, study.model, drainsQueues)
  if (atMost < fewestForAnswer)
    throw new Error(`--at-most ${atMost}: expected at least ${fewestForAnswer}, to estimate the variance.`)
  return { study: measuringPercentiles(study, objective.expression.names), objective, confidence, atMost }
}

/** Every parameter of a setting, or a sentence that says why the model or the study does not allow it. */
export function parametersOrReason(values: () => Assignment | string): Assignment | string {
  try {
    return values()
  } catch (problem) {
    if (problem instanceof ParameterError) return problem.reason
    if (problem instanceof StudyError) return problem.message.split('\n')[0]!
    throw problem
  }
}

/** The search for the cheapest change of one setting along some axes. */
export function questionAlongAxes(
  setting: SingleRunStudy,
  criterion: Criterion,
  minimise: string,
  axes: readonly Axis[],
): SearchQuestion {
  const cost = new Cost(minimise, setting.model, {})
  const scopeOf = (row: Assignment): Assignment => ({ ...setting.values, ...row })
  const parametersOf = (row: Assignment): Assignment | string => parametersOrReason(() => setting.at(row).values)
  return {
    ...criterion,
    cost,
    spaces: [
      new Space(
        {
          cost,
          needsEvenZones: (values) => needsEvenZones(setting.model, values),
          constantsOf: scopeOf,
          scopeOf,
          parametersOf,
        },
        {},
        axes,
      ),
    ],
  }
}
