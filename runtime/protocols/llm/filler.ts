import { charactersPerToken } from './prompt.ts'

/** Each is one token, with its space. */
const words =
  'the and for are but not you all any can had her was one our out day get has him his how new now old see two way who did its let'
    .split(' ')
    .map((word) => `${word} `)

/** 32 well-mixed bits for a place in the sequence of a seed. @source the finaliser of MurmurHash3: Appleby */
export function mixed(seed: number, place: number): number {
  let bits = seed + Math.imul(place + 1, 0x9e3779b9)
  bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b)
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35)
  return (bits ^ (bits >>> 16)) >>> 0
}

/** The characters `from` up to `to` of an endless text without meaning. Each seed has its own, so that conversations part as real ones do. */
export function filler(seed: number, from: number, to: number): string {
  if (to <= from) return ''
  const first = Math.floor(from / charactersPerToken)
  const chosen: string[] = []
  for (let i = first; i * charactersPerToken < to; i++) chosen.push(words[mixed(seed, i) % words.length]!)
  return chosen.join('').slice(from - first * charactersPerToken, to - first * charactersPerToken)
}
