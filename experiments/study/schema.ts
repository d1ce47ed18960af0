import * as z from '../../analysis/zod.ts'
import { chartKeys, chartSchema } from '../../analysis/chart/chart-spec.ts'
import { claimKeys, claimSchema } from '../../analysis/claims/claim.ts'
import { scalar, text } from '../../analysis/schema-parts.ts'
import type { PlainValue } from '../../models/contract/parameter.ts'
import type { Model } from '../../models/definition.ts'
import type { PartKind } from '../../models/contract/parts/part.ts'
import { schemaOfFaults } from './schema-of-faults.ts'
import { schemaOfSystem } from './schema-of-system.ts'
import { schemaOfModels } from './schema-of-models.ts'
import { mapsOfRun, run } from './run-schema.ts'
import { either, integer, keys, listOf, mapOf, optional } from './schema-forms.ts'

const oneValue = 'one value (several belong under "vary")'
/** A list of maps, such as faults: what is in them, the parameter knows. */
const entries = z.array(z.record(z.string(), z.unknown()))

const countOf = (what: string, least: number) => integer(`${what}, an integer >= ${least}`, least)
const levels = (expected: string) => mapOf(expected, scalar('a level'))
const product = text('a product of factors, such as servers*load')

/** The forms of a design as a map; `sobol(64)` and the like are read into them. */
export const designSchema = z.discriminatedUnion(
  'kind',
  [
    z.strictObject({ kind: z.literal('full') }),
    z.strictObject({
      kind: z.literal('one-at-a-time'),
      base: optional(
        'Level of each factor while others vary; the first one unless given.',
        levels('a map from factors to levels'),
      ),
    }),
    z.strictObject({ kind: z.literal('2k') }),
    z.strictObject({
      kind: z.literal('2k-p'),
      p: countOf('how often the design is halved', 1).optional(),
      generators: optional(
        'Product of other factors that sets each generated factor; the best resolution unless given.',
        mapOf('a map from factors to products, such as { cache: servers*load }', product),
      ),
    }),
    z.strictObject({ kind: z.literal('lhs'), points: countOf('a number of points', 2) }),
    z.strictObject({
      kind: z.literal('sobol'),
      points: countOf('a number of points', 1),
      shift: optional('A random digital shift by the seed; true unless given.', z.boolean({ error: 'true or false' })),
    }),
    z.strictObject({
      kind: z.literal('morris'),
      trajectories: countOf('a number of trajectories', 2),
      levels: optional('Grid levels, even; 4 unless given.', countOf('an even number of grid levels', 2)),
    }),
    z.strictObject({ kind: z.literal('file'), file: text('the path of a CSV file') }),
  ],
  { error: 'a map with a kind, such as { kind: lhs, points: 100 }' },
)

/** Only modules have functions; nothing in a file is one. */
const moduleFunction = z.custom<ModuleFunction>((value) => typeof value === 'function').meta({ not: {} })
const expression = (what: string) =>
  either(`${what}, such as load * servers < 3`, z.string(), z.boolean(), z.number(), moduleFunction)

const points = listOf('a list of points', levels('a map from factors to levels, such as { servers: 4, load: 0.9 }'))
const group = listOf('a list of factors', text('the name of a factor')).min(2, 'a list of two factors or more')

const factor = z.unknown().meta({
  description:
    'The levels of a factor: a list, a range with a step, a logarithmic range, or the ends of a range to sample.',
  anyOf: [
    { type: 'array', minItems: 1 },
    { type: 'string', examples: ['0.5..0.95 step 0.05', 'log 1..1024 factor 2', '1ms..10ms'] },
    {
      type: 'object',
      properties: { range: { type: 'string' }, step: { type: ['string', 'number'] } },
      required: ['range'],
      additionalProperties: false,
    },
    {
      type: 'object',
      properties: { log: { type: 'string' }, factor: { type: 'number' }, points: { type: 'integer', minimum: 2 } },
      required: ['log'],
      additionalProperties: false,
    },
  ],
})

const settings = mapOf('a map from parameters to values, such as { retry.attempts: 3 }', scalar(oneValue))

const lesson = keys('a map with story, try, set and answer', {
  story: text('what happens, in some sentences').describe('What happens, in some sentences.'),
  try: text('what to try, in a sentence').describe('What a reader is to try.'),
  set: settings.describe('The same as values of parameters.'),
  answer: text('what comes of it, in some sentences').describe('What comes of it, shown on demand.'),
}).describe('What `meanwhile explore` asks a reader to try before it tells the answer.')

const metrics = listOf('a list of metrics, such as [meanWait]', text('the name of a metric'))
const reason = text('the reason, in words')

export const claimsSchema = listOf('a list of claims, such as [{ claim: ..., expect: ... }]', claimSchema)

export const studySchema = keys('a map of keys', {
  model: optional('Name of the model, area/name.', text('the name of a model, such as queueing/mmc')),
  system: optional(
    'In place of a model: the parts of a system and whom each calls.',
    mapOf('a map of parts, such as { clients: { part: open-clients, calls: web } }', z.unknown()),
  ),
  faults: optional('What happens to the parts of a system, and when: a list of faults.', z.unknown()),
  title: text('a title (text)').describe('One line, as a reader of a list of studies would want it.'),
  question: optional('What the study is to find out.', text('a question (text)')),
  description: text('a description (text)').optional(),
  fix: optional(
    'Parameters with one value.',
    mapOf('a map from parameters to values, such as { servers: 4 }', either(oneValue, scalar(oneValue), entries)),
  ),
  vary: optional(
    'The factors: parameters with several levels.',
    mapOf('a map from parameters to levels, such as { servers: [1, 2, 4] }', factor),
  ),
  together: optional(
    'Groups of factors that move in lockstep: first level with first level, and so on.',
    listOf('a list of groups, such as [[retries, backoff]]', group),
  ),
  derive: optional(
    'Parameters, or names for use below, computed at each design point.',
    mapOf('a map from names to expressions, such as { arrivalRate: load * servers }', expression('an expression')),
  ),
  where: optional('Condition that design points must meet.', expression('a condition')),
  also: optional('Extra design points.', points),
  skip: optional('Design points to leave out.', points),
  design: optional(
    'full (default), one-at-a-time, 2k, 2k-p(P), lhs(POINTS), sobol(POINTS), morris(TRAJECTORIES), the path of a CSV file, or a map.',
    either('a design, such as full or lhs(100)', z.string(), designSchema),
  ),
  run: optional('Run length, replications, seed; what is not given is taken from the model.', run),
  measure: optional(
    'Metrics to keep, and the parts of those that are ratios; all unless given.',
    metrics.min(1, 'at least one metric (or no "measure" at all, which takes every metric)'),
  ),
  charts: listOf('a list of charts', chartSchema).optional(),
  claims: optional('What the study expects to find; `meanwhile check` holds it against the results.', claimsSchema),
  lesson: lesson.optional(),
  accept: optional(
    'Lint rules that are silenced, each with the reason.',
    mapOf('a map from lint rules to reasons, such as { few-replications: the model is deterministic }', reason),
  ),
})

/** A function of the parameters of a design point, in a study that is written in TypeScript or JavaScript. */
export type ModuleFunction = (parameters: Readonly<Record<string, PlainValue>>) => PlainValue

/** A study file as it was written, checked for its shape but not yet against its model. */
export type StudyContent = z.infer<typeof studySchema>

/** The map form of a design. */
export type DesignContent = z.infer<typeof designSchema>

/** What `defineStudy` takes: the same keys as a study file. */
export type StudyInput = z.input<typeof studySchema>

/** The keys of a map in a study file, for suggestions. */
export function keysAt([key, inner, below]: readonly (string | number)[]): readonly string[] {
  if (key === undefined) return Object.keys(studySchema.shape)
  if (key === 'charts') return chartKeys
  if (key === 'claims') return claimKeys
  if (key === 'design') return [...new Set(designSchema.options.flatMap(({ shape }) => Object.keys(shape)))]
  if (key === 'lesson') return Object.keys(lesson.shape)
  if (below === 'until') return ['relative', 'absolute']
  return Object.keys((inner === undefined ? run : mapsOfRun[inner as keyof typeof mapsOfRun]).shape)
}

/** The values of `kind` in the map form of a design. */
export const designKinds: readonly string[] = designSchema.options.map(({ shape }) => shape.kind.value)

/** The JSON Schema of study files, in the draft that all editors know; `experiments/studies/study.schema.json`. */
export function studyJsonSchema(models: readonly Model[], kinds: readonly PartKind[]): Record<string, unknown> {
  const general = z.toJSONSchema(studySchema, { target: 'draft-07', io: 'input', unrepresentable: 'any' })
  const { properties, ...ofModels } = schemaOfModels(models)
  return {
    ...general,
    properties: {
      ...general.properties,
      ...(properties as object),
      system: schemaOfSystem(kinds),
      faults: schemaOfFaults(),
    },
    ...ofModels,
    anyOf: [{ required: ['model'] }, { required: ['system'] }],
    title: 'A study of Meanwhile',
  }
}
