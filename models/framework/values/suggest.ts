import { editDistance } from '../../../engine/edit-distance.ts'
import { smallest } from './extremes.ts'
import { ourNameFor, ourWordInCode } from './synonyms.ts'

/**
 * The candidate most like a mistyped name, or undefined when none is close enough to be worth proposing.
 * Upper and lower case count as equal; a last part (`mmc` for `queueing/mmc`, `copies` for `web.copies`) counts as a full match.
 */
export function suggest(given: string, candidates: readonly string[]): string | undefined {
  const wanted = given.toLowerCase()
  const byLastPart = candidates.filter(
    (candidate) => /[/.]/.test(candidate.at(-1 - wanted.length) ?? '') && candidate.toLowerCase().endsWith(wanted),
  )
  if (byLastPart.length === 1) return byLastPart[0]
  let best: string | undefined
  // Two slips in a short word, about one in three letters in a long one: more is a different word.
  let bestDistance = (given.length <= 2 ? 1 : Math.max(2, Math.floor(given.length / 3))) + 1
  for (const candidate of candidates) {
    if (Math.abs(wanted.length - candidate.length) >= bestDistance) continue
    const distance = editDistance(wanted, candidate.toLowerCase())
    if (distance < bestDistance) {
      best = candidate
      bestDistance = distance
    }
  }
  return best
}

/** More names than these are not all listed. */
const mostListed = 8
const nearest = 3

/** The names that there are, for a message: of many those that are most like the given one, the nearest first. */
export function namesLike(given: string, candidates: readonly string[]): string {
  if (candidates.length <= mostListed) return candidates.join(', ')
  const shown = nearestNames(given, candidates).slice(0, nearest)
  return `${shown.join(', ')} and ${candidates.length - nearest} more, which "meanwhile list" shows`
}

function nearestNames(given: string, candidates: readonly string[]): string[] {
  const wanted = given.toLowerCase()
  const last = wanted.split('/').at(-1)!
  const distance = (candidate: string): number => {
    const name = candidate.toLowerCase()
    const parts = [name, ...name.split('/')]
    if (last.length > 2 && parts.some((part) => part.includes(last) || last.includes(part))) return 0
    return smallest(parts.map((part) => Math.min(editDistance(wanted, part), editDistance(last, part)) / part.length))
  }
  return candidates
    .map((candidate) => ({ candidate, far: distance(candidate) }))
    .toSorted((a, b) => a.far - b.far)
    .map(({ candidate }) => candidate)
}

/** ` Did you mean "servers"?` with its leading space, our name for another product's word, or nothing: ready to be put behind a message. */
export function didYouMean(given: string, candidates: readonly string[]): string {
  const throughput = given.replace(/(?<=^|\.)goodput$/, 'throughput')
  if (throughput !== given && candidates.includes(throughput))
    return ` Set slo to measure "${given}"; all successes are called "${throughput}".`
  const ours = ourNameFor(given, candidates)
  if (ours !== undefined) return ` "${given}" is called "${ours}" here.`
  const attempts = given.replace(/(?<=^|\.)(?:max_?|num_?)?retries$/i, 'attempts')
  if (attempts !== given && candidates.includes(attempts))
    return ` Did you mean "${attempts}"? It is the number of retries plus one.`
  const best = suggest(given, candidates)
  return best === undefined ? '' : ` Did you mean "${best}"?`
}

/** The same for a key or a method in a user's program. */
export function didYouMeanInCode(given: string, candidates: readonly string[]): string {
  const ours = ourWordInCode(given, candidates)
  return ours === undefined ? didYouMean(given, candidates) : ` "${given}" is called "${ours}" here.`
}

/** The same and all names, without a full stop: ` Did you mean "servers"? It has: servers, rate`. */
export function whatItHas(given: string, names: readonly string[]): string {
  return `${didYouMean(given, names)} It has: ${namesNear(given, names)}`
}

/** A list of names. Services have hundreds, so these are listed one level at a time, as far as `given` leads: `web.{cpu, client.*}`. */
export function namesNear(given: string, names: readonly string[]): string {
  if (!names.some((name) => /\.(cpuPeriod|throttledWait)$/.test(name))) return names.join(', ')
  const prefixes = Array.from(given.matchAll(/\./g), ({ index }) => given.slice(0, index + 1))
  const prefix = prefixes.findLast((one) => names.some((name) => name.startsWith(one))) ?? ''
  const rests = names.flatMap((name) =>
    name.startsWith(prefix) ? name.slice(prefix.length).replace(/\..*/, '.*') : [],
  )
  const list = [...new Set(rests)].join(', ')
  return prefix === '' ? list : `${prefix}{${list}}`
}
