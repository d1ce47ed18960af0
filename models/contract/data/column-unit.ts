import { changesRate, dimensions, isThing, readingOf } from '../values/units.ts'

/** A unit within the name of a column. */
export interface UnitFound {
  readonly unit: string
  /** The name without it. */
  readonly rest: string
}

interface Word {
  readonly text: string
  readonly from: number
  readonly to: number
}

/** Words and letters that mean other things too: they are a unit at the end of a name alone. */
const uncertain = /^(?:[a-zμ]|us|min|sec|second|minute|hour|day|bit|byte)$/i
/** Behind these, as in `time to first byte`, `requests last hour` and `over 100 ms`, stands no unit of the values. */
const notBehind = /^(?:an?|at|by|each|every|first|from|last|next|of|one|th(?:e|is)|to|[x×*^]?\d+)$/i
/** What is said of many values. Beside one of them `min` is the minimum. */
const statistic = /^(?:avg|average|max|maximum|mean|med|median|p?\d+(?:th)?|percentile|std|stddev|sum|total)$/i
/** Units that no value can be converted from. */
const unreadable =
  /^(?:[cdfp]s|(?:pico|femto|centi|deci)seconds?|ticks?|jiff(?:y|ies)|cycles?|fortnights?|months?|quarters?|years?)$/i
/** `daily visits` can be a number per day, or a rate that was measured each day. */
const adverbs = /^(?:hour|dai|week|month|year)ly$/i

/** Whether some text is a unit of a dimension, or of any. */
export function isUnit(text: string, base: string | undefined): boolean {
  // A letter alone says no unit where nothing is expected.
  if (base === undefined) return !/^[^hs%]$/i.test(text) && Object.keys(dimensions).some((one) => isUnit(text, one))
  return text !== '' && readingOf(text, base) !== undefined
}

/** A unit as it is written, or of time in small letters: names are written `latencyMs` and `LATENCY_MS`. */
function asUnit(text: string, base: string | undefined): string | undefined {
  if (isUnit(text, base)) return text
  const small = text.toLowerCase()
  return isUnit(small, 's') && isUnit(small, base) ? small : undefined
}

/** The words of a name, be they parted by marks or by capitals: `requests`, `per`, `hour` of `requestsPerHour`. */
function wordsOf(name: string): Word[] {
  return Array.from(name.matchAll(/[/%]|[^\s_.,:;|/%#-]+/g), ({ 0: text, index }) => parted(text, index)).flat()
}

function parted(text: string, from: number): Word[] {
  const whole = [{ text, from, to: from + text.length }]
  // A unit such as KiB has capitals within.
  if (asUnit(text, undefined) !== undefined) return whole
  const places = text.matchAll(/(?<=[\p{Ll}\d])(?=\p{Lu})|(?<=[\p{Lu}\d])(?=(?:[mnuμ]s|m?sec)$)|(?<=^\d+)(?=\p{L}+$)/gu)
  const cuts = Array.from(places, ({ index }) => index)
  const cut = cuts.find((at) => asUnit(text.slice(at), undefined) !== undefined) ?? cuts.at(-1)
  return cut === undefined ? whole : [...parted(text.slice(0, cut), from), ...parted(text.slice(cut), from + cut)]
}

/**
 * Finds the unit in the words of a name: `latency_ms`, `latencyMs`, `RTT in ms`, `latency_ms_p99`, `requests per hour`.
 * It may be of another dimension than what is read: whoever reads the values refuses them then.
 * @param base of what is read; undefined for a unit of any kind
 * @param besideStatistics whether names beside it say maximum or mean
 */
export function unitAmongWords(
  name: string,
  base: string | undefined,
  besideStatistics: boolean,
): UnitFound | undefined {
  const words = wordsOf(name)
  const last = words.findLastIndex(({ text }) => !statistic.test(text))
  for (let i = words.length - 1; i >= 0; i--) {
    const text = words[i]!.text
    const previous = words[i - 1]?.text ?? ''
    const unit = asUnit(text, base)
    const period = asUnit(text, 's')
    const isPeriod = period !== undefined || unreadable.test(text)
    // `per 5 minutes` has a number between.
    const times = /^\d+$/.test(previous) ? previous : ''
    const per = times === '' ? i - 1 : i - 2
    if (isPeriod && /^(?:\/|per)$/i.test(words[per]?.text ?? '')) {
      const rest = [...words.slice(0, per + 1), { ...words[i]!, from: words[per + 1]!.from }]
      return rateIn(name, rest, `${times}${period ?? text}`, base)
    }
    if (base === '1/s' && adverbs.test(text)) return { unit: text, rest: without(name, words, i, i) }
    if (notBehind.test(previous) || (/^min$/i.test(text) && besideStatistics)) continue
    const isCertain = !uncertain.test(text)
    if (unit !== undefined && (isCertain || i === last)) return { unit, rest: without(name, words, i, i) }
    // `requests_hour` may be a rate.
    const mayBeRate = base === '1/s' && period !== undefined && isThing(previous) && !/^s/i.test(text)
    const isOther = mayBeRate || unreadable.test(text) || (isCertain && asUnit(text, undefined) !== undefined)
    if (i === last && isOther) return { unit: text, rest: without(name, words, i, i) }
  }
  return undefined
}

/** The unit of a name whose last words are `per` or `/` and a period. */
function rateIn(name: string, words: readonly Word[], period: string, base: string | undefined): UnitFound {
  const end = words.length - 1
  const [many = '', things = ''] = [words[end - 3]?.text, words[end - 2]?.text]
  // As physicists write it: latency/ms is a number.
  if (base === 's' && words[end - 1]!.text === '/' && !isThing(things) && !changesRate(things))
    return { unit: period, rest: without(name, words, end - 1, end) }
  const amount = changesRate(many) ? 2 : changesRate(things) ? 1 : 0
  const written = words.slice(end - 1 - amount, end - 1).map(({ text }) => text)
  return { unit: `${written.join(' ')}/${period}`, rest: without(name, words, end - 1 - amount, end) }
}

const trimmedEnd = (text: string): string => text.replace(/[\s_.,:;|/-]+$/, '')

function without(name: string, words: readonly Word[], from: number, to: number): string {
  const first = /^in$/i.test(words[from - 1]?.text ?? '') ? from - 1 : from
  const head = name.slice(0, words[first]!.from)
  const tail = name.slice(words[to]!.to)
  // One of the marks around it is enough between what is left.
  return tail === '' || head === '' ? trimmedEnd(head + tail.replace(/^[\s_.,:;|/-]+/, '')) : trimmedEnd(head) + tail
}
