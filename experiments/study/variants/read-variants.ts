/**
 * Reads a study with `variants`. Each is read as an ordinary study (`overlay.ts`, `shared-metrics.ts`), so its runs are
 * those that it would have alone. Charts and claims belong to the whole study, and are checked here against the joined
 * description (`analysis/variants.ts`).
 *
 * A command that takes one setting never comes here: it reads only the variant that `--set variant=...` chooses.
 * @module
 */
import { chartMetrics, keepsLevel, yNames } from '../../../analysis/chart/check-chart.ts'
import type { Settings } from '../../../analysis/command-line.ts'
import type { ChartSpec, StudyDescription, Variant } from '../../../analysis/record.ts'
import {
  clashesIn,
  joinedDescription,
  joinedLevels,
  levelOf,
  variantAt,
  variantsFolder,
} from '../../../analysis/variants.ts'
import { withFiles, tellOfFile } from '../../../models/framework/parameters/data/input-texts.ts'
import { choice } from '../../../models/framework/model/definition.ts'
import { checkShape } from '../schema/check-shape.ts'
import { withTitle } from '../schema/defaults.ts'
import { inputReader } from '../input-reader.ts'
import { mainMetricsOf } from '../main-metrics.ts'
import { mentions } from '../metrics/named-percentiles.ts'
import { choices, Place } from '../text/place.ts'
import { readClaim } from '../metrics/read-claim.ts'
import type { StudyContent } from '../schema/schema.ts'
import { applyCommonKeys } from '../charts/charts.ts'
import { checkShown, type Study, type StudyTable } from '../study.ts'
import type { StudySource } from '../text/text.ts'
import { withSettings } from '../text/with-settings.ts'
import { variantNames, variantSource, folderName, placeOfVariant } from './overlay.ts'
import { hasKey } from '../../../analysis/chart/by-key.ts'
import { caught } from '../../../models/framework/values/value-problem.ts'
import { variantsIn } from '../../../analysis/chart/variants.ts'
import { described, type ResolvedStudy, type StudyVariant, withBudget } from '../resolved.ts'

/**
 * @param readVariant reads the source of one variant
 * @param set values in place of those in the file, for every variant
 * @throws {StudyError} for the first problem, with its place
 */
export async function readVariants(
  source: StudySource,
  readVariant: (variant: StudySource) => Promise<Study>,
  set: Settings = {},
): Promise<ResolvedStudy> {
  const root = new Place(source)
  const names = variantNames(source)
  refuseSingleKeys(root)
  const variants: StudyVariant[] = []
  for (const called of names) {
    const read = await readVariant(withSettings(variantSource(source, called), set))
    const description = { ...read.description, ...(Object.keys(set).length > 0 && { set }) }
    const study = withBudget({ ...read, description }, read.rules.budget, names.length)
    variants.push({ name: called, folder: `${variantsFolder}/${folderName(called, study.model.name)}`, study })
  }
  const { name, readText, source: firstSource } = variants[0]!.study
  const content = checkShape(new Place(withTitle(firstSource, name)))
  const { charts = [], figures, claims } = content
  const description = joinedDescription(
    { charts: charts as ChartSpec[], ...(figures && { figures }), ...(claims && { claims }) },
    variants.map(described),
  )
  checkColumns(root, content, variants, description)
  const table = {
    description,
    model: columnsOf(variants),
    points: variants.flatMap((one) =>
      one.study.points.map((point) => joinedLevels(description, described(one), point)),
    ),
  }
  const planned = variants.map(({ study }) => study)
  withFiles(inputReader(readText, content.logs), () => checkShown(root, table, planned))
  applyCommonKeys(root, description, table.model, planned)
  checkEachHas(root, table)
  warnOfUnlike(root, variants)
  return { ...table, name, file: source.file, source, variants, mainMetrics: mainMetricsOf(description) }
}

function refuseSingleKeys(root: Place): void {
  if (root.at('measured').value !== undefined)
    throw root
      .at('measured')
      .keyError(
        'measurements belong to one system, and the study has variants; give a chart their points under "published"',
      )
  if (root.at('run', 'intervals').value === 'simultaneous')
    throw root
      .at('run', 'intervals')
      .wrong('they would hold for each variant, and not for all; raise "confidence" in its place')
}

/** How the levels of the factors are read and written, and the metrics that the models declare. */
function columnsOf(variants: readonly StudyVariant[]): StudyTable['model'] {
  const studies = variants.map(({ study }) => study)
  const names = variants.map(({ name }) => name)
  return {
    parameters: Object.fromEntries([
      ...studies.flatMap(({ model }) => Object.entries(model.parameters)),
      ...studies.flatMap(({ model, description }) =>
        description.factors.map(({ name }) => [name, model.parameters[name]!]),
      ),
      ['variant', choice(names, 'The design.')],
    ]),
    metrics: Object.fromEntries(studies.flatMap(({ model }) => Object.entries(model.metrics))),
  }
}

/** @throws {StudyError} unless the variants fit into one table, as far as the study names its columns */
function checkColumns(
  root: Place,
  content: StudyContent,
  variants: readonly StudyVariant[],
  joined: StudyDescription,
): void {
  const clashes = clashesIn(joined.variants!)
  for (const { name, study } of variants) {
    const { parameters, metrics, factors } = study.description
    const place = root.at('variants', name)
    if ([...parameters, ...metrics].some((one) => one.name === 'variant'))
      throw place.keyError(
        `"${name}" has a parameter or metric "variant", which is the column of the variants; rename it`,
      )
    const other = (['seed', 'confidence'] as const).find((key) => study.description[key] !== joined[key])
    if (other !== undefined)
      throw place.keyError(
        `the model of "${name}" has another default ${other} than the first; state "${other}" under the "run" of the study`,
      )
    const factor = factors.find((one) =>
      joined.factors.some((first) => first.name === one.name && first.unit !== one.unit),
    )
    if (factor !== undefined)
      throw study.source.error(
        ['vary', factor.name],
        `${clashes.get(factor.name) ?? `"${factor.name}" has another unit than before`}; vary a factor of your own, and derive it from that`,
        'key',
      )
  }
  for (const [name, error] of mentions(root, content))
    if (clashes.has(name))
      throw error(`${clashes.get(name)}; define a metric of another name under the "metrics" of each variant`)
  const known = joined.metrics.map(({ name }) => name)
  for (const [i, name] of (content.measure ?? []).entries())
    if (!known.includes(name))
      throw root
        .at('measure', i)
        .error(
          `no variant has a metric "${name}".${choices(name, Object.keys(columnsOf(variants).metrics), 'They have:')}`,
        )
}

/** @throws {StudyError} for a chart or a claim about a metric that one of its variants lacks */
function checkEachHas(root: Place, { description, points }: StudyTable): void {
  const { charts, claims = [], metrics, variants = [] } = description
  const check = (place: Place, { name, study }: Omit<Variant, 'folder'>, metric: string, key: string): void => {
    const metricNames = study.metrics.map((one) => one.name)
    if (metricNames.includes(metric) || metrics.every((one) => one.name !== metric)) return
    throw place.error(
      `variant "${name}" has no metric "${metric}". Define it under the "metrics" of that variant, or leave the variant out with "${key}".${choices(metric, metricNames)}`,
    )
  }
  for (const [i, chart] of charts.entries())
    for (const variant of variantsIn(description, chart))
      for (const metric of [chart.x, ...yNames(chart), ...chartMetrics(chart)])
        check(root.at('charts', i), variant, metric, 'where')
  for (const [i, chart] of charts.entries()) {
    const lacking =
      hasKey(description, chart) &&
      variants.find((one) => keepsLevel(chart, 'variant', levelOf(one)) && !hasKey(one.study, chart))
    if (lacking)
      throw root.at('charts', i).error(`variant "${lacking.name}" has no metrics by class; leave it out with "where"`)
  }
  for (const [i, claim] of claims.entries()) {
    const { relations, isMeant } = readClaim(claim, description)
    // Only runs show the levels of a key, and `check` reports a condition that cannot be computed.
    for (const term of relations.flatMap(({ left, right }) => [...left.terms, ...right.terms]))
      for (const point of points.filter((one) => caught(Error, () => isMeant(one) && term.isMeant(one)) === true))
        check(root.at('claims', i, 'expect'), variantAt(description, point)!, term.metric, 'at')
  }
}

/** Warns where variants stand side by side at a level that does not mean the same for them, or lose what tells them apart. */
function warnOfUnlike(root: Place, variants: readonly StudyVariant[]): void {
  const binsOf = ({ points }: Study): string =>
    Object.keys(points[0]!)
      .flatMap((name) => (name.endsWith('.sizeBins') ? points[0]![name]! : []))
      .join(' ')
  const first = variants.find(({ study }) => binsOf(study) !== '')
  for (const { name, study } of variants) {
    const warn = (text: string): void =>
      tellOfFile(`${study.file}:${placeOfVariant(root.source, name).line}: variant "${name}" ${text}.`)
    for (const factor of Object.keys(root.at('vary').value ?? {})) {
      const values = new Set(study.points.map((point) => point[factor]))
      if (values.size > 1 || values.has(undefined) || study.description.factors.some((one) => one.name === factor))
        continue
      warn(
        `holds ${factor} at ${study.model.parameters[factor]!.format([...values][0]!)}, which the study varies. It is compared with each level of the others at that one value`,
      )
    }
    const variantPlace = root.at('variants', name)
    for (const key of Object.keys(study.description.set ?? {}))
      if ((variantPlace.at('fix', key).value ?? variantPlace.at('system', ...key.split('.')).value) !== undefined)
        warn(`has its own ${key}, which --set replaces`)
    if (binsOf(study) !== '' && binsOf(study) !== binsOf(first!.study))
      warn(
        `has other sizeBins than "${first!.name}", so their values at one size are of different ranges. Give both the same bins`,
      )
  }
}
