import type { Settings } from '../../../analysis/command-line.ts'
import { withDefaults } from '../../../models/framework/parameters/defaults.ts'
import { withFiles } from '../../../models/framework/parameters/data/input-texts.ts'
import { refuseIdle } from '../../../experiments/study/factors/stated-values.ts'
import { valuesOfSetting } from '../../../models/framework/model/idle.ts'
import { pointFilter } from '../../../experiments/study/factors/conditions.ts'
import { type Assignment, readDesign } from '../../../experiments/study/factors/design.ts'
import { inputReader } from '../../../experiments/study/input-reader.ts'
import { Place } from '../../../experiments/study/text/place.ts'
import { readAxes, type StudyPoints } from '../../../experiments/study/factors/points.ts'
import { readStudy, type Study } from '../../../experiments/study/study.ts'
import { readValues } from '../../../experiments/study/factors/values.ts'
import { type Overrides, withOverrides } from '../../../experiments/study/text/with-settings.ts'
import { isBundled } from '../../../models/framework/catalogue/registry.ts'
import { projectModels } from '../../../experiments/inputs/user-model/register-model.ts'
import { openModel, openStudy } from '../../../experiments/study/files/load-study.ts'
import { defaultAxis, defaultRange, givenAxis, type DesignRules, Space } from './space.ts'
import { cpuAxis, cpuStep, isCpuLimit, needsEvenZones } from './services.ts'
import { Cost } from './cost.ts'
import { parametersOrReason, criterionOf, type CriterionOptions, type SearchQuestion } from './question.ts'
import { chosenVariant } from '../../../experiments/study/variants/overlay.ts'
import type { OpenedStudy } from '../../../experiments/study/resolve.ts'
import { asResolved } from '../../../experiments/study/resolved.ts'

/** The question of `best --minimise`. */
export interface CheapestQuestion extends SearchQuestion {
  /** It has no design points. */
  readonly study: Study
  readonly set: Settings
}

/** The question as the command line gives it. */
export interface CheapestRequest extends CriterionOptions, Partial<Overrides> {
  readonly minimise: string
  /** Whether to assume nothing, and try every design that costs less than the answer. */
  readonly exhaustive?: boolean | undefined
}

/** With more designs, the probability of error that is left for each is below what a double can subtract from 1. */
const mostDesigns = 1e11
const mostScenarios = 1000

const noPoints: StudyPoints = {
  points: [],
  factors: [],
  design: { kind: 'full', axes: [], candidates: 0, excluded: 0, skipped: 0, added: 0, repeated: 0 },
}

/**
 * Reads a study, or takes a model with its defaults, and decides what is searched.
 * @throws in one sentence, for what cannot be asked of it
 */
export async function readQuestion(given: string, words: CheapestRequest): Promise<CheapestQuestion> {
  return questionOf(await searchedStudy(given), words)
}

/** See `readQuestion`. */
export async function questionOf(
  { name, source: written, library }: OpenedStudy,
  words: CheapestRequest,
): Promise<CheapestQuestion> {
  const { vary = {}, run = {} } = words
  const [chosen, set] = chosenVariant(written, words.set ?? {})
  const source = withOverrides(chosen, { set, vary, run })
  const read = await readStudy(name, source, library, () => noPoints)
  const criterion = criterionOf(read, words)
  const { study } = criterion
  const { cost, spaces } = withFiles(inputReader(library.readText, study.content.logs), () =>
    readSpaces(study, words.minimise, set),
  )
  if (words.exhaustive === true) for (const space of spaces) space.isOrdered.fill(false)
  const size = spaces.length * spaces[0]!.size
  if (size > mostDesigns)
    throw new Error(
      `There are ${size.toPrecision(2)} designs; expected at most ${mostDesigns.toExponential()}. Narrow the ranges with --vary, or give them a step.`,
    )
  return { ...criterion, set, cost, spaces }
}

function readSpaces(study: Study, minimise: string, set: Settings): Pick<CheapestQuestion, 'cost' | 'spaces'> {
  const { source, content, model, fixed } = study
  const root = new Place(source)
  if (readDesign(root.at('design'), content).kind !== 'full')
    throw root.at('design').keyError('--minimise searches all combinations of the levels under "vary"; remove "design"')
  if (content.also !== undefined)
    throw root
      .at('also')
      .keyError('--minimise searches all combinations of the levels under "vary"; move the levels of "also" there')
  const varied = readAxes(root, content, model, false)
  const filter = pointFilter(root, content, model, fixed)
  const skipped = (content.skip ?? []).map((pattern, i) => readValues(root.at('skip', i), pattern, model))
  const cost = new Cost(minimise, model, content)
  const present = withDefaults(model.parameters, fixed)
  const others = new Set(varied)
  const axes = cost.parameters.flatMap((name) => {
    const group = varied.find((factors) => factors.some((factor) => factor.name === name))
    if (group !== undefined)
      return others.delete(group)
        ? givenAxis(group.toSorted((a, b) => Number(b.name === name) - Number(a.name === name)))
        : []
    const parameter = model.parameters[name]!
    const now = present[name]
    if (isCpuLimit(model, name) && typeof now === 'number' && !Object.hasOwn(set, name))
      return cpuAxis(name, cpuStep(now), cpuStep(now), defaultRange.times * now)
    return parameter.kind === 'integer' && !Object.hasOwn(set, name) ? defaultAxis(name, parameter, present[name]!) : []
  })
  if (axes.length === 0)
    throw new Error(
      `The cost leaves nothing to search: it depends on ${cost.parameters.join(', ') || 'no parameter'}. Expected an integer parameter that is not under --set, or levels from --vary name=1,2,4.`,
    )
  const searched = axes.flatMap(({ names }) => names)
  for (const name of cost.parameters.filter((one) => !searched.includes(one) && !Object.hasOwn(fixed, one))) {
    const { inherits = '' } = model.parameters[name]!
    if (searched.includes(inherits))
      throw new Error(`${name} follows ${inherits}, which is searched: write that in the cost.`)
  }
  const count = [...others].reduce((product, [factor]) => product * factor!.levels.length, 1)
  if (count > mostScenarios)
    throw new Error(
      `The factors that are not in the cost have ${count} combinations, and each needs a search; expected at most ${mostScenarios}. Hold some with --set.`,
    )
  const scenarios = [...others].reduce<Assignment[]>(
    (rows, factors) =>
      rows.flatMap((row) =>
        factors[0]!.levels.map((_, i) => ({
          ...row,
          ...Object.fromEntries(factors.map(({ name, levels }) => [name, levels[i]!])),
        })),
      ),
    [{}],
  )
  const rules: DesignRules = {
    cost,
    needsEvenZones: (values) => needsEvenZones(model, values),
    constantsOf: (row) => withDefaults(model.parameters, { ...fixed, ...row }),
    scopeOf: (row) => filter.scopeOf(row),
    parametersOf: (row) =>
      parametersOrReason(() => {
        if (!filter.keeps(row)) return 'The condition under "where" excludes it.'
        const values = valuesOfSetting(model, filter.given(row))
        const isSkipped = skipped.some((pattern) =>
          Object.entries(pattern).every(([name, level]) => values[name] === level),
        )
        return isSkipped ? 'It is listed under "skip".' : values
      }),
  }
  // The designs cannot be listed, so those at both ends of the levels stand for them.
  const ends = [0, -1].map((end) =>
    Object.fromEntries(varied.flat().map(({ name, levels }) => [name, levels.at(end)!])),
  )
  const designs = scenarios.flatMap((scenario) => ends.map((end) => rules.parametersOf({ ...end, ...scenario })))
  const points = designs.filter((design) => typeof design !== 'string')
  refuseIdle(asResolved({ ...study, points }), [...Object.keys(set), ...searched])
  return { cost, spaces: scenarios.map((scenario) => new Space(rules, scenario, axes)) }
}

/** The study that a search works on. The name of a model stands for that model with its defaults, as it does for `run` and `limit`. */
async function searchedStudy(given: string): Promise<OpenedStudy> {
  return isBundled(given) || projectModels().has(given) ? openModel(given) : await openStudy(given)
}
