import type * as z from 'zod'
import { didYouMean } from '../../../models/framework/values/suggest.ts'
import { show } from '../../../models/framework/values/value-problem.ts'
import { withIds } from './defaults.ts'
import { isMap, Place } from '../text/place.ts'
import { designKinds, keysAt, type StudyContent, studySchema } from './schema.ts'
import { inFileOrder, type StudyError, together } from '../text/study-error.ts'
import type { StudyPath } from '../text/text.ts'
import { homeByValue, keyAdvice } from './unknown-key.ts'

/**
 * Checks the shape of a study: keys, types, simple ranges.
 * @throws {StudyError} at the first problem from the top of the file
 */
export function checkShape(study: Place): StudyContent {
  // To compile a parser for each object, as zod would, takes longer than to check one study.
  const asWritten = studySchema.safeParse(study.value, { jitless: true })
  const result = asWritten.success ? asWritten : studySchema.safeParse(withNumbers(study.value, asWritten.error.issues))
  if (!result.success) throw firstProblem(study, result.error.issues)
  const { model, system } = result.data
  if (model === undefined && system === undefined)
    throw study.at('model').error('"model" is missing; expected the name of a model, such as queueing/mmc')
  if (model !== undefined && system !== undefined)
    throw study.at('system').keyError('the study has both a model and a system; expected one of the two')
  for (const key of ['defaults', 'zones'] as const)
    if (system === undefined && result.data[key] !== undefined)
      throw study.at(key).keyError(`${key} apply to the parts of a system, and the study has no system; remove them`)
  return withIds(result.data)
}

/** A study without the keys whose shape is wrong, so that the rest can be checked too; undefined if that leaves no study. */
export function wellShaped({ value }: Place): StudyContent | undefined {
  const { issues = [] } = studySchema.safeParse(value, { jitless: true }).error ?? {}
  const wrong = issues.flatMap((issue) => issue.path[0] ?? (issue.code === 'unrecognized_keys' ? issue.keys : []))
  // Only the design says what the levels may be.
  if (wrong.includes('design')) wrong.push('vary', 'together')
  const rest = Object.entries(isMap(value) ? value : {}).filter(([key]) => !wrong.includes(key))
  const { data } = studySchema.safeParse({ title: 'Study', ...Object.fromEntries(rest) }, { jitless: true })
  return (data?.model === undefined) === (data?.system === undefined) ? undefined : withIds(data!)
}

/**
 * The first problem of shape from the top of the file, with the others. A key that is not known explains one that is missing beside it.
 * @param checked what the paths of the issues begin at
 */
export function firstProblem(checked: Place, issues: readonly z.core.$ZodIssue[]): StudyError {
  const explained = issues.filter(({ code }) => code === 'unrecognized_keys').map(({ path }) => path.join('.'))
  const telling = issues.filter(
    ({ path }) =>
      path.length === 0 ||
      checked.at(...(path as StudyPath)).value !== undefined ||
      !explained.includes(path.slice(0, -1).join('.')),
  )
  const each = telling.flatMap((issue): z.core.$ZodIssue[] =>
    issue.code === 'unrecognized_keys' ? issue.keys.map((key) => ({ ...issue, keys: [key] })) : [issue],
  )
  return together(each.map((issue) => explainIssue(checked, issue)).sort(inFileOrder))
}

/** The content with numbers in place of texts such as "10", where a text is what was found wrong. */
function withNumbers(content: unknown, issues: readonly z.core.$ZodIssue[]): unknown {
  if (issues.length === 0) return content
  if (typeof content === 'string') return /^\s*\d+(\.\d+)?\s*$/.test(content) ? Number(content) : content
  if (typeof content !== 'object' || content === null) return content
  const inside = issues.flatMap((issue) =>
    issue.code === 'invalid_union' && issue.path.length === 0 ? issue.errors.flat() : [issue],
  )
  const read = (value: unknown, key: string | number): unknown => {
    const below = inside.flatMap((issue) => (issue.path[0] === key ? { ...issue, path: issue.path.slice(1) } : []))
    return withNumbers(value, below)
  }
  if (Array.isArray(content)) return content.map(read)
  return Object.fromEntries(Object.entries(content).map(([key, value]) => [key, read(value, key)]))
}

function explainIssue(checked: Place, issue: z.core.$ZodIssue): StudyError {
  const place = checked.at(...issue.path.map((key) => (typeof key === 'symbol' ? String(key) : key)))
  const { path, name, value: given } = place
  if (issue.code === 'unrecognized_keys') {
    const [key = ''] = issue.keys
    const advice = keyAdvice(place.at(key), keysAt(path), 'Keys:', path.length === 0 ? homeByValue(place.at(key)) : '')
    const within = path.length === 0 ? 'a study' : path[0] === 'charts' && path.length === 2 ? 'a chart' : `"${name}"`
    return place.at(key).keyError(`unknown key "${key}" in ${within}.${advice}`)
  }
  if (issue.code === 'invalid_union') {
    if (issue.discriminator !== undefined && issue.path.at(-1) === issue.discriminator) {
      const all = `expected one of ${designKinds.join(', ')}`
      if (given === undefined) return place.source.error(path.slice(0, -1), `${name} is missing; ${all}`)
      return place.error(`${name} is ${show(given)}; ${all}.${didYouMean(String(given), designKinds)}`)
    }
    // Among several allowed forms, the user meant the form whose outer shape fits.
    const meant = issue.errors.filter((branch) => branch.every(isInside))
    // A key that is not known explains one that is missing.
    const first = meant[0]?.find(({ code }) => code === 'unrecognized_keys') ?? meant[0]?.[0]
    if (meant.length === 1) return explainIssue(place, first!)
  }
  const expected = `expected ${issue.message}${layoutAdvice(place, issue.message)}`
  return given === undefined ? place.error(`"${name}" is missing; ${expected}`) : place.wrong(expected)
}

/** The edit for a dash too many or too few, and for a nested map in place of a dotted name. */
function layoutAdvice({ source, path, key, value }: Place, expected: string): string {
  if (isMap(value) && expected.startsWith('a list')) return '. Begin each item with "- ", or put [ ] around them'
  if (Array.isArray(value) && value.some(isMap) && expected.startsWith('a map'))
    return '. Remove the dashes, or write { } in place of [ ]'
  const [top = '', item] = path
  const [inner] = isMap(value) ? Object.keys(value) : []
  if (top === 'fix' && path.length === 2 && inner !== undefined && !['range', 'log'].includes(inner))
    return `. Name a parameter of a part with a dot: ${key}.${inner}`
  const next = typeof item === 'number' && path.length === 3 ? new Place(source, [top, item + 1]).value : undefined
  const isSplit = value === undefined && isMap(next) && Object.keys(next)[0] === key
  return isSplit ? `. If the "${key}" below belongs here, put a space in place of its dash` : ''
}

/** Whether an issue concerns the content of a value, which shows that the value has the right type. */
function isInside({ path, code }: z.core.$ZodIssue): boolean {
  return path.length > 0 || ['unrecognized_keys', 'too_small', 'invalid_union'].includes(code)
}
