import type { PlainValue } from '../../../models/framework/model/definition.ts'
import { RandomStream } from '../../../engine/index.ts'
import { type Axis, type DesignFactor, fullFactorial, twoLevels, valueAt } from '../design/space.ts'
import { latinHypercube } from '../design/latin-hypercube.ts'
import { morrisTrajectories } from '../design/morris.ts'
import { largestSobolDimension, sobolPoints } from '../design/sobol.ts'
import {
  bestGenerators,
  membersOf,
  mostTwoLevelFactors,
  twoLevelDesign,
  type Generator,
  type TwoLevelDesign,
} from '../design/two-level.ts'
import type { Assignment } from './design.ts'
import type { Place } from '../text/place.ts'
import type { DesignContent } from '../schema/schema.ts'
import { noFactor } from './values.ts'
import { countLimits } from '../../../models/framework/values/limits.ts'

/** The rows of a design as levels of the factors, in the order in which they are to be run. */
export interface DesignRows {
  readonly rows: readonly Assignment[]
  /** Only for a Morris design: each row as a point in the unit cube, with one coordinate per axis. */
  readonly coordinates?: readonly (readonly number[])[]
  /** Only for a two-level design: its sign table. */
  readonly twoLevel?: TwoLevelDesign
  /** Only for a fractional design: its generators as text, such as `cache = servers * load`. */
  readonly generators?: readonly string[]
}

type Of<K extends DesignContent['kind']> = Extract<DesignContent, { kind: K }>
type CheckCount = (rows: number) => void
type Generated = Exclude<DesignContent, { kind: 'file' }>

/**
 * Makes the rows of a design that is not read from a file.
 * @param seed of the study; randomised designs depend on nothing else
 * @param checkRuns gets the number of rows before any is made, and may refuse it
 * @throws {StudyError} when the factors do not suit the design
 */
export function designRows(
  study: Place,
  design: Generated,
  axes: readonly Axis[],
  seed: string,
  checkRuns: CheckCount,
): DesignRows {
  const place = study.at('design')
  const stream = new RandomStream(`${seed}/design`, design.kind)
  const k = axes.length
  if (design.kind !== 'full' && k === 0)
    throw place.error(`the design "${design.kind}" needs factors; expected some under "vary"`)
  const sampled = (coordinates: readonly (readonly number[])[], closed = false): Assignment[] =>
    coordinates.map((u) => rowOf(axes, (factor, i) => valueAt(factor, u[i]!, closed)))
  const limited: CheckCount = (count) => {
    if (count > countLimits.runs)
      throw place.error(`the design has ${count} points; expected at most ${countLimits.runs}`)
    checkRuns(count)
  }
  switch (design.kind) {
    case 'full':
      return { rows: fullRows(study.at('vary'), axes, checkRuns) }
    case 'one-at-a-time':
      return { rows: oneAtATime(place.at('base'), design, axes) }
    case '2k':
    case '2k-p':
      return twoLevelRows(study, design, axes, limited)
    case 'lhs':
      limited(design.points)
      return { rows: sampled(latinHypercube(design.points, k, stream)) }
    case 'sobol':
      limited(design.points)
      if (k > largestSobolDimension)
        throw place.error(`a Sobol design has at most ${largestSobolDimension} factors; this study varies ${k}`)
      return { rows: sampled(sobolPoints(design.points, k, design.shift === false ? undefined : stream)) }
    case 'morris': {
      limited(design.trajectories * (k + 1))
      const coordinates = morrisTrajectories(design.trajectories, k, design.levels ?? 4, stream)
      return { rows: sampled(coordinates, true), coordinates }
    }
  }
}

/**
 * One row.
 * @param levelOf gets each factor, and the place of its axis
 */
function rowOf(axes: readonly Axis[], levelOf: (factor: DesignFactor, axis: number) => PlainValue): Assignment {
  return Object.fromEntries(axes.flatMap((axis, i) => axis.map((factor) => [factor.name, levelOf(factor, i)])))
}

/** Every combination, the last axis varying fastest. */
function fullRows(vary: Place, axes: readonly Axis[], checkRuns: CheckCount): Assignment[] {
  const count = axes.reduce((product, [first]) => product * first!.levels.length, 1)
  const expected = `expected at most ${countLimits.runs}. Use fewer levels or split the study`
  if (count > countLimits.runs) throw vary.keyError(`the factors have ${count} combinations; ${expected}`)
  checkRuns(count)
  return fullFactorial(axes.map((axis) => axis[0]!.levels.map((_, i) => rowOf([axis], ({ levels }) => levels[i]!))))
}

function oneAtATime(place: Place, { base = {} }: Of<'one-at-a-time'>, axes: readonly Axis[]): Assignment[] {
  const names = axes.flat().map(({ name }) => name)
  const unknown = Object.keys(base).find((name) => !names.includes(name))
  if (unknown !== undefined) throw place.at(unknown).keyError(`design.base: ${noFactor(unknown, names)}`)
  const start = axes.map((axis) => {
    const given = axis.filter(({ name }) => Object.hasOwn(base, name))
    const wanted = given.map((factor) => baseLevel(place, factor))
    const at = axis[0]!.levels.findIndex((_, step) => given.every(({ levels }, i) => levels[step] === wanted[i]))
    if (at < 0) throw place.error('design.base selects mismatched levels of factors that vary together')
    return at
  })
  const others = axes.flatMap(([first], i) =>
    first!.levels.flatMap((_, level) => (level === start[i] ? [] : [start.with(i, level)])),
  )
  return [start, ...others].map((row) => rowOf(axes, ({ levels }, i) => levels[row[i]!]!))
}

function baseLevel(base: Place, { name, parameter, levels }: DesignFactor): PlainValue {
  const level = base.at(name).readAs(parameter)
  if (levels.includes(level)) return level
  throw base.at(name).wrong(`expected one of the levels ${levels.map((value) => parameter.format(value)).join(', ')}`)
}

function twoLevelRows(
  study: Place,
  design: Of<'2k'> | Of<'2k-p'>,
  axes: readonly Axis[],
  checkRuns: CheckCount,
): DesignRows {
  const place = study.at('design')
  const names = axes.map((axis) => axis.map(({ name }) => name).join('+'))
  const named = (members: readonly number[], sign: string): string => members.map((i) => names[i]).join(sign)
  if (axes.length > mostTwoLevelFactors)
    throw place.error(`a two-level design has at most ${mostTwoLevelFactors} factors; this study varies ${axes.length}`)
  const odd = axes.flat().find((factor) => twoLevels(factor) === undefined)
  if (odd !== undefined) {
    const expected = `expected two for the design "${design.kind}", such as [1, 4] or 1..4`
    throw study.at('vary', odd.name).error(`vary.${odd.name} has ${odd.levels.length} levels; ${expected}`)
  }
  const generators = design.kind === '2k' ? [] : generatorsOf(place, design, names)
  checkRuns(2 ** (axes.length - generators.length))
  const twoLevel = twoLevelDesign(axes.length, generators)
  if (twoLevel.resolution < 3) {
    const same = named(membersOf(twoLevel.words[0]!), ' and ')
    throw place.error(`these generators confound ${same}; expected distinct products`)
  }
  const rows = twoLevel.signs.map((signs) => rowOf(axes, (factor, i) => twoLevels(factor)![signs[i]! < 0 ? 0 : 1]))
  const words = generators.map(({ factor, product }) => `${names[factor]} = ${named(product, ' * ')}`)
  return { rows, twoLevel, ...(generators.length > 0 && { generators: words }) }
}

function generatorsOf(design: Place, { p, generators }: Of<'2k-p'>, names: readonly string[]): Generator[] {
  const k = names.length
  if (generators === undefined) {
    const best = p! < k ? bestGenerators(k, p!) : undefined
    if (best !== undefined) return best
    const runs = `${p! < k ? 2 ** (k - p!) : 1} runs (2^(${k}-${p}))`
    throw design.error(`${k} factors in ${runs} cannot be separated; expected a smaller p or more factors`)
  }
  const generated = Object.keys(generators)
  if (p !== undefined && p !== generated.length)
    throw design.at('p').wrong(`expected ${generated.length}, the number of generators`, p)
  const allowed = names.filter((name) => !generated.includes(name))
  const expected = `expected a product of two or more of ${allowed.join(', ')}, each once`
  return Object.entries(generators).map(([name, product]) => {
    const place = design.at('generators', name)
    if (!names.includes(name)) throw place.keyError(noFactor(name, names))
    const members = product.split('*').map((part) => part.trim())
    const wrong =
      members.find((member) => !allowed.includes(member)) ?? members.find((member, i) => members.indexOf(member) < i)
    if (wrong !== undefined) throw place.error(`${place.name} has "${wrong}"; ${expected}`)
    if (members.length < 2) throw place.error(`${place.name} is one factor; ${expected}`)
    return { factor: names.indexOf(name), product: members.map((member) => names.indexOf(member)) }
  })
}
