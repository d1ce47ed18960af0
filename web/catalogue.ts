import type { PlainValue } from '../models/contract/parameter.ts'

/** The content of a study file, as the page needs it; what it does not look at stays as it is. */
export interface Content {
  readonly title: string
  readonly question?: string
  readonly model?: string
  readonly system?: Readonly<Record<string, Readonly<Record<string, unknown>>>>
  readonly fix?: Readonly<Record<string, PlainValue>>
  readonly vary?: Readonly<Record<string, unknown>>
  readonly run?: Readonly<Record<string, unknown>>
  readonly measure?: readonly string[]
  readonly charts?: readonly Readonly<Record<string, unknown>>[]
  readonly lesson?: Lesson
  readonly [key: string]: unknown
}

/** What a reader is asked to try. */
export interface Lesson {
  readonly story: string
  readonly try: string
  readonly set: Readonly<Record<string, PlainValue>>
  readonly answer: string
  /** Two or three words: "Retry storm". */
  readonly name?: string
  /** One short line below the name, in lists. */
  readonly teaser?: string
  /** What happens and what is asked, as the title of the page. */
  readonly headline?: string
  /** The words of the button that makes the change: "What if callers try three times?". */
  readonly whatIf?: string
  /** The answer in two to five words: "It never recovers." */
  readonly verdict?: string
  readonly picture?: Picture
  /** The condition on metrics that holds while the system works, as for `meanwhile limit --until`. */
  readonly objective?: string
  /** The report or paper that the story comes from. */
  readonly source?: { readonly text: string; readonly url?: string }
}

/** What stands below the system: metrics over time, metrics as bars, or a metric of each copy of a part as bars. */
export type Picture =
  | { readonly overTime: readonly string[] }
  | { readonly bars: readonly string[] }
  | { readonly copies: string; readonly show: 'utilisation' | 'calls' }

/** A curve of a small chart: places between 0 and 1. */
export type Curve = readonly (readonly [x: number, y: number])[]

/** A bundled study, as the gallery shows it. */
export interface Entry {
  /** `area/name`, as on the command line. */
  readonly name: string
  readonly title: string
  readonly question: string
  /** Topics and parameter names that the search matches. */
  readonly keywords: readonly string[]
  /** What the study has found, as far as it is published. */
  readonly curves: readonly Curve[]
  /** Its parts as SVG, where it is a system. */
  readonly drawing?: string
}
