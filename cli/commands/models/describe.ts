import type { KnownModel } from '../../../experiments/inputs/user-model/register-model.ts'
import type { StudyClaim } from '../../../analysis/claims/claim.ts'
import type { ClaimFacts } from '../../../models/catalogue/facts.ts'
import { assignments } from '../../options/assignments.ts'
import type { Command } from '../../options/command.ts'
import type { Described } from './describe-formulas.ts'
import { table } from '../../terminal/table.ts'
import { print, warn } from '../../terminal/terminal.ts'

export function addDescribe(program: Command): void {
  program
    .command('describe')
    .argument('<model>', 'model name (area/name), path of your own model or study, or kind of part, such as station')
    .description(
      'show the parameters, metrics and validation claims of a model or part, and the answer by formula of a system',
    )
    .option(
      '--set <name=value...>',
      'for a system: parameter values for its answer, also of those that its study varies',
      [],
    )
    .examples([
      ['meanwhile describe queueing/mmc', 'parameters and metrics of a model'],
      ['meanwhile describe station', 'parameters and metrics of a part'],
      ['meanwhile describe code', 'keys and metrics of a box that runs your own code'],
      ['meanwhile describe my-system.yaml', 'how the parts of a system call each other, and its answer by formula'],
      ['meanwhile describe my-system.yaml --set web.servers=8', 'the answer with another value'],
    ])
    .action(describe)
}

async function describe(given: string, options: { set: string[] }): Promise<void> {
  const set = assignments(options.set)
  const { notedFacts } = await import('../../../models/catalogue/facts-index.ts')
  const { isBundled } = await import('../../../models/catalogue/registry.ts')
  const facts = isBundled(given) ? notedFacts().get(given) : undefined
  const refuseSet = (): void => {
    if (options.set.length === 0) return
    throw new Error(
      `--set changes the answer by formula of a system, and ${given} has none. To simulate a model with other values, use meanwhile run.`,
    )
  }
  if (facts !== undefined && facts.system === undefined) {
    refuseSet()
    return tell(given, given, facts)
  }
  const { singleRun, studyWithSystem } = await import('../../../experiments/study/files/named-model.ts')
  const { registerModel } = await import('../../../experiments/inputs/user-model/register-model.ts')
  const { UnknownModelError } = await import('../../../models/catalogue/registry.ts')
  const { factsOf } = await import('../../../models/catalogue/facts.ts')
  const { describing } = await import('../../../experiments/study/files/library.ts')
  const study = await studyWithSystem(given, describing)
  if (study !== undefined) {
    const { withFormulas, withSet } = await import('./describe-formulas.ts')
    const asked = withSet(study, set)
    const { studyDoubts } = await import('../../../experiments/study/doubts.ts')
    studyDoubts(asked).forEach(warn)
    const described = withFormulas(factsOf(study.model, [], study.description), asked)
    return tell(given, study.model.name, described, study.content.claims ?? [])
  }
  let known: KnownModel
  try {
    known = await registerModel(given)
  } catch (error) {
    if (!(error instanceof UnknownModelError)) throw error
    refuseSet()
    return given === 'code' ? (await import('./describe-code.ts')).describeCode() : describePart(given, error)
  }
  const own = facts ?? factsOf(known.model, await known.claims())
  const { hasFormulas } = await import('../../../experiments/study/design/has-formulas.ts')
  if (!hasFormulas(known.model)) {
    refuseSet()
    return tell(given, known.model.name, own)
  }
  const { withFormulas } = await import('./describe-formulas.ts')
  await tell(given, known.model.name, withFormulas(own, await singleRun(given, { parameters: set })))
}

/**
 * What a part takes and measures, by the words of a study file.
 * @param noModel why there is no model of this name: a model of yours may have the name of a part, and comes first
 */
async function describePart(given: string, noModel: Error): Promise<void> {
  const { partKinds } = await import('../../../models/parts/index.ts')
  const { suggest } = await import('../../../models/contract/values/suggest.ts')
  const { parameterRows } = await import('../../../models/catalogue/readme.ts')
  const { otherPercentiles } = await import('../../../models/contract/metrics/percentile-hints.ts')
  const kind = partKinds.get(given)
  if (kind === undefined) {
    const near = /^[a-z-]+$/.test(given) ? suggest(given, [...partKinds.keys()]) : undefined
    if (near === undefined) throw noModel
    throw new Error(`There is no model and no part "${given}". Did you mean the part "${near}"?`, { cause: noModel })
  }
  const { name, title, caution, refersTo = {} } = kind
  const others = Object.entries(refersTo).map(([word, { doc }]) => [word, '', 'the name of a part', `Names ${doc}.`])
  const calls = kind.calls === 'nobody' ? [] : [['calls', '', 'names of parts', wiring[kind.calls]]]
  const rows = [...parameterRows(kind), ...others, ...calls]
  print(`${name}: ${title}\n`)
  if (caution !== undefined) print(`${caution}\n`)
  print(`${table(['Parameter', 'Default', 'Accepts', 'Meaning'], rows)}\n`)
  const metrics = Object.entries(kind.metrics).map(([metric, { unit, doc }]) => [metric, unit, doc])
  print(`${table(['Metric', 'Unit', 'Meaning'], metrics)}\n`)
  const percentiles = otherPercentiles(kind.metrics)
  if (percentiles !== undefined) print(`${percentiles}\n`)
  const { byClassText, presetsOfPart } = await import('../../../models/systems/parts/preset-texts.ts')
  const classes = byClassText(kind)
  if (classes !== undefined) print(`${classes}\n`)
  for (const { like, heading, source, sets, options, omits } of presetsOfPart(kind)) {
    print(`like: ${like}   ${heading}\n${source}\n`)
    if (sets.length > 0)
      print(
        `${table(
          ['Sets', 'To', 'Because'],
          sets.map((row) => [row.key, row.value, row.doc]),
        )}\n`,
      )
    if (options.length > 0) print(`${table(['For its setting', 'Write'], options)}\n`)
    if (omits !== undefined) print(`Not modelled: ${omits}\n`)
  }
  print(`In a system: { part: ${name}, ... }   Example model with claims: meanwhile describe parts/${name}`)
}

const wiring = {
  optional: 'Downstream parts that this part calls (optional).',
  required: 'Downstream parts that this part calls (at least one).',
  choice: 'Downstream parts; one of them is chosen for each job.',
}

/**
 * @param given what the user calls the model
 * @param ofStudy claims of the study that describes it, where it is a system of one
 */
async function tell(
  given: string,
  name: string,
  { title, source, system, parameters, metrics, percentiles, run, claims, answer }: Described,
  ofStudy?: readonly StudyClaim[],
): Promise<void> {
  const { bundledStudies } = await import('../../../experiments/study/files/bundled.ts')
  print(`${name}: ${title}\nSource: ${source}\n`)
  if (system !== undefined) print(`${system}\n`)
  print(`${table(['Parameter', 'Default', 'Accepts', 'Meaning'], parameters)}\n`)
  print(`${table(['Metric', 'Unit', 'Theory', 'Meaning'], metrics)}\n`)
  if (percentiles !== undefined) print(`${percentiles}\n`)
  if (answer !== undefined) print(`${answer}\n`)
  print(`Default run: ${run}.`)
  const more = (ofStudy ?? []).map(({ claim, expect, within, at, source: from }) => {
    const nearness = within === undefined ? '' : ` within ${within}`
    return { claim, expected: `${expect}${nearness}${at === undefined ? '' : `, where ${at}`}`, source: from }
  })
  const lines = [...claims, ...more].map(claimLine)
  print(lines.length === 0 ? 'Claims: none.' : `Claims:\n${lines.join('\n')}`)
  if (more.length > 0) print(`Check them against the results: meanwhile check ${given}`)
  const swept = ofStudy === undefined ? bundledStudies().find((study) => study.name === name)?.name : given
  print(`Try: meanwhile run ${given}${swept === undefined ? '' : `   or: meanwhile sweep ${swept}`}`)
}

function claimLine({ claim, expected, source }: ClaimFacts): string {
  const more = [expected === undefined ? '' : ` (${expected})`, source === undefined ? '' : ` [${source}]`]
  return `  - ${claim}${more.join('')}`
}
