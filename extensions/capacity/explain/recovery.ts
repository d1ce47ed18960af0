import { largest } from '../../../models/framework/values/extremes.ts'
import type { Window } from './disturbances.ts'

/** How clients come out of the disturbances of a run. */
export type Recovery =
  /** `window` is the last that began before `at`. */
  | { readonly kind: 'recovered'; readonly at: number; readonly window: Window; readonly hasFailed: boolean }
  /** `longest` is the longest of the episodes of trouble, s. */
  | { readonly kind: 'each time'; readonly longest: number }
  /** `within` is how long they had for it, s: since `window` ended, or began if it lasts. */
  | { readonly kind: 'not recovered'; readonly within: number; readonly window: Window }

/** A symptom of clients: their requests fail, or else are slow. */
interface Trouble extends Window {
  readonly isFailure: boolean
}

interface Episode {
  readonly from: number
  until: number
  hasFailed: boolean
}

/** Symptoms that are closer than this share of the run are one episode. */
const episodeGapShare = 0.03

/**
 * Whether clients recover. Undefined where the question does not arise or the run does not tell: nothing disturbs it, nothing goes wrong,
 * it never worked, or trouble comes and goes by itself.
 * @param symptoms those of the clients, in order of time
 * @param windows of all disturbances, in order of time
 */
export function recoveryOf(
  symptoms: readonly Trouble[],
  windows: readonly Window[],
  horizon: number,
): Recovery | undefined {
  const [first] = windows
  if (first === undefined) return undefined
  const gap = episodeGapShare * horizon
  // Latency also has peaks by chance: those that no disturbance explains do not count.
  const isExplained = ({ from, until }: Episode): boolean =>
    windows.some((window) => from < window.until + gap && until > window.from)
  const failures = episodesOf(
    symptoms.filter((one) => one.isFailure),
    0,
  ).filter(({ until }) => until > first.from)
  // If requests fail, recovery means the end of the failures: latency that stays high much longer is ignored.
  const end = (failures.at(-1)?.until ?? Infinity) + gap
  const trouble = symptoms.filter(({ until }) => until <= end)
  const episodes = episodesOf(trouble, gap).filter(
    (episode) => episode.until > first.from && (episode.hasFailed || isExplained(episode)),
  )
  const last = episodes.at(-1)
  if (last === undefined || episodes.length > windows.length + 1) return undefined
  const wasFailing = (one: Trouble): boolean => one.isFailure && one.from < first.from && one.until > first.from
  if (symptoms.some(wasFailing)) return undefined
  const longest = largest(episodes.filter(({ until }) => until < Infinity).map(({ from, until }) => until - from))
  // The last of several may merely be cut off by the end of the run.
  const isOver = last.until < Infinity || horizon - last.from < 1.5 * longest
  if (isOver && episodes.length > 1 && windows.length > 1) return { kind: 'each time', longest }
  if (last.until === Infinity) {
    const window = windows.findLast(({ from }) => from <= last.from) ?? first
    if (window.from === 0 && window.until === Infinity) return undefined
    return { kind: 'not recovered', within: horizon - (window.until < Infinity ? window.until : window.from), window }
  }
  // A calm that is no longer than the pauses between failures may be one more of them.
  const pause = largest(failures.slice(1).map(({ from }, i) => from - failures[i]!.until))
  if (horizon - last.until <= 2 * pause) return undefined
  const window = windows.findLast(({ from }) => from < last.until)!
  return { kind: 'recovered', at: last.until, window, hasFailed: last.hasFailed }
}

function episodesOf(symptoms: readonly Trouble[], gap: number): Episode[] {
  const episodes: Episode[] = []
  for (const { from, until, isFailure } of symptoms) {
    const last = episodes.at(-1)
    if (last === undefined || from > last.until + gap) episodes.push({ from, until, hasFailed: isFailure })
    else {
      last.until = Math.max(last.until, until)
      last.hasFailed ||= isFailure
    }
  }
  return episodes
}
