import { AnalysisError } from '../errors.ts'
import { groupBy } from '../group-by.ts'
import type { RunRecord, StudyDescription } from '../record.ts'
import { average } from '../statistics/moments.ts'
import type { StudyClaim } from './claim.ts'
import { both, judge, type Judgement } from './judge.ts'
import type { ClaimReader, Levels, ReadClaim, Relation, Side } from './relation.ts'

/** A relation of a claim at one combination of the factors that it leaves open. */
export interface CheckedPlace extends Judgement {
  readonly factors: Levels
  /** Means of the two sides over replications; NaN without a value. */
  readonly left: number
  readonly right: number
  readonly replications: number
  /** In words, where numbers do not tell; else empty. */
  readonly reason: string
}

/** What became of a claim; `needed` are replications of each point. */
export interface CheckedClaim extends Judgement {
  readonly claim: string
  readonly expect: string
  readonly places: readonly CheckedPlace[]
}

interface Point {
  readonly levels: Levels
  readonly runs: ReadonlyMap<string, RunRecord>
}

/**
 * Checks what a study claims against its runs. A claim passes when it is shown at every combination of the factors
 * that it leaves open, fails when its opposite is shown at one, and is undecided otherwise. Sides are compared
 * replication by replication: points of a study share their random numbers.
 * @param where File of the claims, for messages.
 * @param read Reads their expressions.
 * @throws AnalysisError for a claim that cannot be read, or that no design point is about.
 */
export function checkClaims(
  study: StudyDescription,
  runs: readonly RunRecord[],
  claims: readonly StudyClaim[],
  where: string,
  read: ClaimReader,
): CheckedClaim[] {
  const points = designPoints(study, runs)
  return claims.map((claim, index) => {
    try {
      return checkClaim(study, points, claim, read(claim, study))
    } catch (cause) {
      if (!(cause instanceof AnalysisError)) throw cause
      throw new AnalysisError(`${where}: claims[${index}] (${claim.claim}): ${cause.message}`, { cause })
    }
  })
}

function designPoints({ factors }: StudyDescription, runs: readonly RunRecord[]): Point[] {
  return Array.from(groupBy(runs, ({ point }) => point).values(), (ofPoint) => ({
    levels: Object.fromEntries(factors.map(({ name }) => [name, ofPoint[0]!.parameters[name]!])),
    runs: new Map(ofPoint.map((run) => [`${run.seed}/${run.replication}`, run])),
  }))
}

function checkClaim(
  { confidence, factors }: StudyDescription,
  points: readonly Point[],
  claim: StudyClaim,
  read: ReadClaim,
): CheckedClaim {
  const { relations, near } = read
  const names = factors.map(({ name }) => name)
  const groups = placesOf(points, read, claim, names)
  const count = groups.length * relations.length
  const options = { confidence, places: count, near }
  const places = groups.flatMap((group) => relations.map((relation) => checkPlace(group, relation, options)))
  return { claim: claim.claim, expect: claim.expect, ...both(places), places }
}

interface Group {
  readonly factors: Levels
  readonly points: readonly Point[]
}

/** The points of each combination of the factors that no term of the claim names. */
function placesOf(
  points: readonly Point[],
  { relations, isMeant }: ReadClaim,
  claim: StudyClaim,
  factors: readonly string[],
): Group[] {
  const terms = relations.flatMap(({ left, right }) => [...left.terms, ...right.terms])
  const named = new Set(terms.flatMap((term) => term.names))
  const open = factors.filter((name) => !named.has(name))
  const factorsOf = ({ levels }: Point): Levels => Object.fromEntries(open.map((name) => [name, levels[name]!]))
  const groups = groupBy(
    points.filter(({ levels }) => isMeant(levels)),
    (point) => JSON.stringify(factorsOf(point)),
  )
  // In an irregular design not every combination has all the points that are to be compared.
  const complete = [...groups.values()].filter((group) =>
    terms.every((term) => group.some(({ levels }) => term.isMeant(levels))),
  )
  if (complete.length === 0) throw new AnalysisError(nobody(points, terms, claim, groups.size === 0))
  return complete.map((group) => ({ factors: factorsOf(group[0]!), points: group }))
}

function nobody(points: readonly Point[], terms: Side['terms'], { at }: StudyClaim, none: boolean): string {
  if (none) return `no design point satisfies "${at}"`
  const empty = terms.find((term) => !points.some(({ levels }) => term.isMeant(levels)))
  return empty === undefined
    ? 'no combination of the other factors has all the points that it compares'
    : `no design point is ${empty.text}`
}

function checkPlace(
  { factors, points }: Group,
  { left, operator, right }: Relation,
  options: { confidence: number; places: number; near: ReadClaim['near'] },
): CheckedPlace {
  const meant = [...left.terms, ...right.terms].map((term) => {
    const found = points.filter(({ levels }) => term.isMeant(levels))
    if (found.length === 1) return found[0]!
    const where = Object.entries(factors).map(([name, level]) => `${name}=${level}`)
    throw new AnalysisError(
      `${term.text} matches ${found.length} design points${where.length > 0 ? ` at ${where.join(', ')}` : ''}; expected one. Name its factors in the brackets`,
    )
  })
  const pointsLeft = meant.slice(0, left.terms.length)
  const pointsRight = meant.slice(left.terms.length)
  const all = [...meant[0]!.runs.keys()]
  const failed = meant.flatMap(({ runs }) => [...runs.values()]).filter(({ stop }) => stop === 'error').length
  const values = all
    .map((key) => [valueOf(left, factors, pointsLeft, key), valueOf(right, factors, pointsRight, key)] as const)
    .filter((pair) => pair.every(Number.isFinite))
  const lefts = values.map(([value]) => value)
  const rights = values.map(([, value]) => value)
  const means = { factors, left: average(lefts), right: average(rights), replications: values.length }
  if (failed > 0) return { ...means, verdict: 'UNDECIDED', reason: `${failed} runs failed` }
  const missing = all.length - values.length
  const reason = missing > 0 ? `${missing} replications without a finite value` : ''
  return { ...means, ...judge(lefts, rights, operator, options), reason }
}

/** A side in one replication; NaN where a run or a value is missing. */
function valueOf({ terms, valueAt }: Side, levels: Levels, points: readonly Point[], key: string): number {
  const values = terms.map(({ metric }, i) => points[i]!.runs.get(key)?.responses[metric] ?? NaN)
  return valueAt(levels, values)
}
