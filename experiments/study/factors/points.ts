/**
 * Makes the design points of a study: the combinations of parameter values that are run.
 * 1. `factors.ts` reads the factors under `vary`, and `values.ts` the values under `fix`.
 * 2. `design.ts` reads the kind of design, such as a full factorial, and `rows.ts` makes its rows.
 * 3. `conditions.ts` applies `derive` and `where` to each row. This file adds `skip`, `also` and the model's defaults.
 *
 * `free-factors.ts` adds factors that are not parameters of the model. `../design/plan.ts` turns the points into runs.
 * @module
 */
import type { Factor } from '../../../analysis/record.ts'
import type { Model, PlainValue } from '../../../models/framework/model/definition.ts'
import { type ParameterError, resolveParameters } from '../../../models/framework/model/resolve.ts'
import { didYouMean } from '../../../models/framework/values/suggest.ts'
import {
  columnName,
  type ColumnName,
  findColumn,
  withUnitOf,
} from '../../../models/framework/parameters/data/column-name.ts'
import { studyRows } from '../../inputs/table/study-table.ts'
import type { Axis, DesignFactor } from '../design/space.ts'
import { pointFilter } from './conditions.ts'
import { type Assignment, readDesign, type StudyDesign } from './design.ts'
import { firstRepeated, readFactor, withoutRepeats } from './factors.ts'
import { placeInSystem } from '../system/part-values.ts'
import { type Place, showGiven } from '../text/place.ts'
import { isUsed } from './read-free-factors.ts'
import { designRows, type DesignRows } from './rows.ts'
import type { StudyContent } from '../schema/schema.ts'
import { explaining, readEach, StudyError } from '../text/study-error.ts'
import type { StudyPath } from '../text/text.ts'
import { unusedKeys } from './unused-keys.ts'
import { noFactor, noParameter, parameterAt, readValues } from './values.ts'
import { impliedValues } from '../../../models/framework/model/idle.ts'
import { countLimits } from '../../../models/framework/values/limits.ts'

/** The design points of a study and how they came about. */
export interface StudyPoints {
  /** Every parameter of the model at each design point. */
  readonly points: readonly Assignment[]
  /** What the stated values imply, such as `load: open`. */
  readonly implied?: Assignment
  readonly factors: Factor[]
  readonly design: StudyDesign
}

/** Designs whose analysis needs every one of their points. */
const complete = ['2k', '2k-p', 'morris']

/**
 * Makes the design points of a study: design, then `where`, `skip` and `also`, each completed by `fix`, `derive` and the
 * defaults of the model.
 * @param run its `replications` are the most runs that each design point begins with
 * @param readText finds the file that a design may be in: see `StudyLibrary`
 * @throws {StudyError} for the first problem, with its place
 */
export function makePoints(
  study: Place,
  content: StudyContent,
  model: Model,
  { seed, replications }: { readonly seed: string; readonly replications: number },
  readText: (path: string) => string | undefined,
): StudyPoints {
  const fixed = readValues(study.at('fix'), content.fix, model)
  const design = readDesign(study.at('design'), content)
  const checkRuns = (points: number): void => {
    if (points * replications <= countLimits.runs) return
    const problem = `${points} design points with ${replications} replications are ${points * replications} runs`
    const place = study.at(content.vary === undefined ? 'design' : 'vary')
    throw place.keyError(`${problem}; expected at most ${countLimits.runs}. Use fewer replications, or split the study`)
  }
  let axes: Axis[]
  let made: DesignRows
  if (design.kind === 'file') {
    if (content.vary !== undefined)
      throw study.at('vary').keyError('the design file defines what varies; remove "vary"')
    const text = readText(design.file)
    const expected = "expected the path of a CSV file, relative to the study's folder"
    const place = typeof content.design === 'string' ? study.at('design') : study.at('design', 'file')
    if (text === undefined) throw place.error(`there is no file "${design.file}"; ${expected}`)
    made = { rows: readCsvPoints(text, design.file, model, content) }
    axes = Object.keys(made.rows[0]!).map((name) => [{ name, parameter: model.parameters[name]!, levels: [] }])
  } else {
    const spans = design.kind !== 'full' && design.kind !== 'one-at-a-time'
    axes = readAxes(study, content, model, spans)
    // The rows of a design with conditions must be made to be counted.
    const hasConditions = content.where !== undefined || content.skip !== undefined
    made = designRows(study, design, axes, seed, hasConditions ? () => {} : checkRuns)
  }
  const { rows: candidates, coordinates, ...table } = made
  for (const key of ['where', 'skip'] as const) {
    if (content[key] !== undefined && complete.includes(design.kind))
      throw study.at(key).keyError(`a "${design.kind}" design needs all its points; remove "${key}"`)
  }
  const factors = axes.flat()
  const filter = pointFilter(study, content, model, fixed)
  const kept = candidates.filter((row) => filter.keeps(row))
  if (kept.length === 0) {
    const problem = `"where" leaves none of the ${candidates.length} design points`
    throw study.at('where').error(`${problem}; expected a condition that keeps at least one`)
  }
  const rest = skipPoints(study.at('skip'), content, kept, factors)
  const { rows, pointOf } = design.kind === 'full' ? { rows: rest, pointOf: undefined } : distinct(rest)
  const extra = readAlso(study.at('also'), content, rows, factors)
  const all = [...rows, ...extra]
  checkRuns(all.length)
  const stated = all.map((row) => filter.given(row))
  const implied = impliedValues(model, stated)
  const points = all.map((row, i) => resolved(study, content, model, { ...stated[i], ...implied }, row))
  const [unused] = unusedKeys(model, points)
  if (unused !== undefined) throw study.source.error(placeOfProblem(content, unused), unused.text, 'value')
  return {
    points,
    implied,
    factors: axes.flatMap((axis) => axis.map((factor) => described(factor, axis[0]!.name, all))),
    design: {
      kind: design.kind,
      axes: axes.map((axis) => axis.map(({ name }) => name)),
      candidates: candidates.length,
      excluded: candidates.length - kept.length,
      skipped: kept.length - rest.length,
      added: extra.length,
      repeated: rest.length - rows.length,
      ...(coordinates && { rows: coordinates.map((each, i) => ({ coordinates: each, point: pointOf![i]! })) }),
      ...table,
    },
  }
}

type Factors = readonly DesignFactor[]
type Rows = readonly Assignment[]

/**
 * The factors under `vary`, grouped by `together`.
 * @param spans see `readFactor`
 */
export function readAxes(study: Place, content: StudyContent, model: Model, spans: boolean): Axis[] {
  return lockstep(study.at('together'), content, readFactors(study.at('vary'), content, model, spans))
}

/** The factors under `vary`. Only one that is in `together` may have a level twice. */
export function readFactors(place: Place, content: StudyContent, model: Model, spans: boolean): Factors {
  const { fix = {}, vary = {}, together = [] } = content
  return readEach(Object.keys(vary), (name) => {
    const at = place.at(name)
    const parameter = parameterAt(at, model)
    if (Object.hasOwn(fix, name))
      throw at.keyError(`"${name}" is varied here and also fixed under "fix"; remove one of the two`)
    const factor = readFactor(at, parameter, spans)
    return together.flat().includes(name) ? factor : withoutRepeats(at, factor)
  })
}

/** Groups the factors that move together; a group stands where its first factor stands. */
function lockstep(list: Place, { together = [] }: StudyContent, factors: Factors): Axis[] {
  const names = factors.map(({ name }) => name)
  const count = ({ levels, span }: DesignFactor): string => (span ? 'a range' : `${levels.length} levels`)
  /** The first name in the group of each factor that is in one. */
  const groups = new Map<string, string>()
  together.forEach((group, i) =>
    group.forEach((name, j) => {
      const place = list.at(i, j)
      const factor = factors[names.indexOf(name)]
      const first = factors[names.indexOf(group[0]!)]!
      if (factor === undefined) {
        const choice = `Expected a factor under "vary": ${names.join(', ') || 'there is none'}`
        throw place.error(`"${name}" is not a factor of this study.${didYouMean(name, names)} ${choice}`)
      }
      if (groups.has(name)) throw place.error(`"${name}" is in "together" twice; expected each factor once`)
      groups.set(name, first.name)
      if (factor.levels.length === first.levels.length) return
      const problem = `"${name}" has ${count(factor)} and "${first.name}" has ${count(first)}`
      throw place.error(`${problem}; expected the same number of levels in factors that vary together`)
    }),
  )
  together.forEach((group, i) => {
    const members = group.map((name) => factors[names.indexOf(name)]!)
    const steps = members[0]!.levels.map((_, step) =>
      members.map(({ name, parameter, levels }) => `${name}=${parameter.format(levels[step]!)}`).join(', '),
    )
    const twice = steps[firstRepeated(steps)]
    if (twice !== undefined) throw list.at(i).error(`these factors have the combination ${twice} twice; keep one`)
  })
  return [...Map.groupBy(factors, ({ name }) => groups.get(name) ?? name).values()]
}

/** Reads a point of `also` or `skip`: levels by factor. */
function readPoint(place: Place, given: object, factors: Factors): Assignment {
  const names = factors.map(({ name }) => name)
  const levels = Object.keys(given).map((name) => {
    if (!names.includes(name)) throw place.at(name).keyError(noFactor(name, names))
    return [name, place.at(name).readAs(factors[names.indexOf(name)]!.parameter)] as const
  })
  return Object.fromEntries(levels)
}

function skipPoints(list: Place, { skip = [] }: StudyContent, rows: Rows, factors: Factors): Rows {
  return skip.reduce((rest: Rows, given, i) => {
    const pattern = Object.entries(readPoint(list.at(i), given, factors))
    const left = rest.filter((row) => !pattern.every(([name, level]) => row[name] === level))
    if (left.length < rest.length) return left
    throw list.at(i).error(`skip[${i}] matches no remaining design point; expected the levels of an existing one`)
  }, rows)
}

function readAlso(list: Place, { also = [] }: StudyContent, rows: Rows, factors: Factors): Rows {
  const names = factors.map(({ name }) => name)
  const key = (row: Assignment): string => JSON.stringify(names.map((name) => row[name]))
  const known = new Set(also.length === 0 ? [] : rows.map(key))
  return also.map((given, i) => {
    const point = readPoint(list.at(i), given, factors)
    const missing = names.filter((name) => !Object.hasOwn(point, name)).join(', ')
    if (missing !== '') throw list.at(i).error(`also[${i}] does not set ${missing}; expected a level for every factor`)
    if (known.has(key(point))) throw list.at(i).error(`also[${i}] is already a design point; remove it`)
    known.add(key(point))
    return point
  })
}

/** Rows without repetitions, and which of them each given row is. */
function distinct(rows: readonly Assignment[]): { rows: Assignment[]; pointOf: number[] } {
  const places = new Map<string, number>()
  const kept: Assignment[] = []
  const pointOf = rows.map((row) => {
    const key = JSON.stringify(row)
    const known = places.get(key)
    if (known !== undefined) return known
    places.set(key, kept.length)
    return kept.push(row) - 1
  })
  return { rows: kept, pointOf }
}

/** The factor as analysis knows it: declared levels first, then those that only single points have. */
function described({ name, parameter, levels }: DesignFactor, leader: string, rows: Rows): Factor {
  const all = new Set(levels)
  for (const row of rows) all.add(row[name]!)
  const declared = [...new Set(levels)]
  return {
    name,
    unit: parameter.unit,
    levels: inOrder([...all], declared),
    ...(leader !== name && { follows: leader }),
    ...(declared.length < levels.length && { steps: levels.length }),
  }
}

/** Sorts numeric levels if some were added to the declared ones, unless those were not in ascending order. */
function inOrder(all: PlainValue[], declared: readonly PlainValue[]): PlainValue[] {
  const ascending = declared.every(
    (level, i) => typeof level === 'number' && (i === 0 || level > Number(declared[i - 1])),
  )
  const numbers = all.every((level) => typeof level === 'number')
  return numbers && ascending && all.length > declared.length ? all.sort((a, b) => Number(a) - Number(b)) : all
}

function resolved(study: Place, content: StudyContent, model: Model, values: Assignment, row: Assignment): Assignment {
  try {
    return resolveParameters(model, values).values
  } catch (error) {
    // Each value is sound by itself, so the model rejects the combination.
    const point = Object.entries(row).map(([name, level]) => `${name}=${model.parameters[name]!.format(level)}`)
    const where = point.length === 0 ? 'these parameters' : `the design point ${point.join(', ')}`
    const { message, about } = error as ParameterError
    const place = placeOfProblem(content, about)
    throw study.source.error(place, `${where} cannot be run. ${message}`, place.length === 1 ? 'key' : 'value')
  }
}

/** Where the parameter stands that a model's own check begins with, such as `faults[0]`; else the part it is about. */
function placeOfProblem(
  { fix, vary, derive, system, faults, zones }: StudyContent,
  { name, index }: ParameterError['about'] = { name: '' },
): StudyPath {
  const written = fix !== undefined && Object.hasOwn(fix, name) ? fix[name] : undefined
  if (written !== undefined) {
    const entry = Array.isArray(written) && index !== undefined && index < written.length
    return ['fix', name, ...(entry ? [index] : [])]
  }
  if (vary !== undefined && Object.hasOwn(vary, name)) return ['vary', name]
  if (name === 'faults' && Array.isArray(faults) && index !== undefined) return ['faults', index]
  if (/^zones\b/.test(name) && zones !== undefined) return ['zones']
  const inSystem = placeInSystem(system, name)
  if (inSystem !== undefined) return inSystem
  if (derive !== undefined && Object.hasOwn(derive, name)) return ['derive', name]
  if (vary !== undefined) return ['vary']
  return [fix !== undefined ? 'fix' : system !== undefined ? 'system' : 'design']
}

/**
 * Reads design points from the text of a CSV file, one a row. Its first row names parameters of the model; units stand in
 * the cells (`10ms`) or behind the name (`latency (ms)`).
 * @param shown name of the file, for messages
 * @throws {StudyError} with line and column in the CSV file
 */
function readCsvPoints(text: string, shown: string, model: Model, content: StudyContent): Assignment[] {
  const taken = Object.keys({ ...content.fix, ...content.derive })
  const lines = text.split(/\r\n?|\n/)
  const problemAt = (line: number, column: number, message: string): StudyError =>
    new StudyError(`${shown}:${line}:${column}: ${message}`, shown, line, column)
  const rows = studyRows(text, (line, message) => problemAt(line, 1, message))
  const fail = (line: number, cell: number, message: string): StudyError => {
    const { cells = [] } = rows.find((row) => row.line === line) ?? {}
    return problemAt(line, columnOf(lines[line - 1] ?? '', cells, cell), message)
  }
  const [head] = rows
  if (head === undefined)
    throw fail(1, 0, 'the file is empty; expected a row of parameter names, then a row for each point')
  const names = Object.keys(model.parameters)
  const factors = head.cells.map(
    (cell) => names.find((name) => findColumn([cell], name, model.parameters[name]!.unit) === 0) ?? cell,
  )
  factors.forEach((name, i) => {
    if (name === '') throw fail(head.line, i, `column ${i + 1} has no name; expected a parameter name`)
    const [word = name] = /^[\w.]+/.exec(name) ?? []
    if (!names.includes(word) && isUsed(content, word)) {
      const advice = 'list the levels under "vary", with "together" for the columns of this file'
      throw fail(head.line, i, `a design file cannot have a factor of your own, such as "${word}"; ${advice}`)
    }
    if (!names.includes(name)) throw fail(head.line, i, noParameter(name, model))
    if (factors.indexOf(name) < i) throw fail(head.line, i, `the column "${name}" appears twice; keep one`)
    if (taken.includes(name))
      throw fail(head.line, i, `"${name}" is set in the study file or by --set too; keep one of the two`)
  })
  const columns = factors.map((name, i) => {
    if (head.cells[i] === name) return { name, unit: undefined }
    const read = (): ColumnName => columnName(head.cells[i]!, model.parameters[name]!.unit, head.cells)
    return explaining(read, ({ message }) => fail(head.line, i, message))
  })
  const readCell = (cell: string, i: number, line: number): PlainValue =>
    explaining(
      () => model.parameters[factors[i]!]!.parse(withUnitOf(columns[i]!, cell)),
      ({ found, expected }) =>
        fail(line, i, `${factors[i]} is ${showGiven(cell)}${found ? ` (${found})` : ''}; expected ${expected}`),
    )
  if (rows.length > countLimits.runs + 1) {
    const count = `the file has ${rows.length - 1} points; expected at most ${countLimits.runs}`
    throw fail(rows[countLimits.runs + 1]!.line, 0, `${count}. Split the study`)
  }
  if (rows.length === 1) throw fail(head.line, 0, 'the file has no points; expected one row per point below the header')
  const seen = new Map<string, number>()
  return rows.slice(1).map(({ cells, line }) => {
    if (cells.length !== factors.length)
      throw fail(line, 0, `the row has ${cells.length} cells; expected ${factors.length}, one for each name in row 1`)
    const point = Object.fromEntries(cells.map((cell, i) => [factors[i]!, readCell(cell, i, line)]))
    const key = JSON.stringify(point)
    const first = seen.get(key)
    if (first !== undefined) throw fail(line, 0, `the point duplicates row ${first}; keep one`)
    seen.set(key, line)
    return point
  })
}

/** Where a cell begins in its line, from 1. */
function columnOf(line: string, cells: readonly string[], index: number): number {
  let from = 0
  for (const cell of cells.slice(0, index)) from = Math.max(from, line.indexOf(cell, from)) + cell.length + 1
  return Math.max(from, line.indexOf(cells[index] ?? '', from)) + 1
}
