import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'

/** The content of a study file, as the page needs it; what it does not look at stays as it is. */
export interface Content {
  readonly title: string
  readonly question?: string
  readonly model?: string
  readonly system?: Readonly<Record<string, Readonly<Record<string, unknown>>>>
  readonly network?: Readonly<Record<string, unknown>>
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

/** A bundled study, as it is listed and searched. */
export interface Entry {
  /** `area/name`, as on the command line. */
  readonly name: string
  readonly title: string
  readonly question: string
  readonly topic: string
  /** Its other titles: that of its model or part, and that of the study where it is listed as a lesson. */
  readonly subject: string
  /** Parts, parameters, choices and presets, each after the kind of its part: `cache`, `cache.policy`, `cache.lru`. */
  readonly keywords: readonly string[]
  /** The distinct words of its description and its lesson. */
  readonly text: string
}

/** A lesson, as a link to it. */
export interface ListedLesson {
  readonly name: string
  readonly title: string
  readonly teaser: string
}

/** What the page knows of the bundled studies before the catalogue is loaded. */
export interface Overview {
  readonly version: string
  readonly incidents: readonly ListedLesson[]
  readonly llmLessons: readonly ListedLesson[]
  /** The topics of all studies that are no incidents. */
  readonly topics: readonly { readonly name: string; readonly count: number }[]
  /** The published mean wait in an M/M/c queue, with the half-width of its interval and its closed form, s. */
  readonly wait: { readonly mean: number; readonly halfWidth: number; readonly theory: number }
}

/** The incident of the home page. Its study gives times in seconds, and has one fault. */
export const homeIncident = 'systems/retry-storm'
