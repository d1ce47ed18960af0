import type { Margin } from '../compare/margin.ts'
import type { PlainValue, StudyDescription } from '../record.ts'
import type { StudyClaim } from './claim.ts'

/** Levels of factors by name. */
export type Levels = Readonly<Record<string, PlainValue>>

/** A metric at the points of a condition. */
export interface Term {
  readonly metric: string
  /** As written: `meanWait[servers == 11]`. */
  readonly text: string
  readonly isMeant: (levels: Levels) => boolean
  /** Factors that the condition names. */
  readonly names: readonly string[]
}

/** A sum of terms times numbers, which may be computed of the factors that a claim leaves open. */
export interface Side {
  readonly terms: readonly Term[]
  readonly valueAt: (levels: Levels, terms: readonly number[]) => number
}

/** `left op right`. */
export interface Relation {
  readonly left: Side
  readonly operator: '<' | '<=' | '>' | '>=' | '=='
  readonly right: Side
}

/** A claim whose expressions have been read. */
export interface ReadClaim {
  /** All of them have to hold. */
  readonly relations: readonly Relation[]
  /** Whether it is about a design point. */
  readonly isMeant: (levels: Levels) => boolean
  /** How near the sides of `==` have to be. */
  readonly near: Margin | undefined
}

/**
 * Reads the expressions of a claim.
 * @throws AnalysisError when one cannot be read, or names what the study does not have
 */
export type ClaimReader = (claim: StudyClaim, study: Pick<StudyDescription, 'metrics' | 'factors'>) => ReadClaim
