import { suggest } from '../../../../models/contract/values/suggest.ts'
import type { Quantity } from './quantity.ts'

/** What people write for the last word of a name. */
const otherWords: Readonly<Record<string, string>> = {
  waiting: 'queue queued queueLength queue.length queue.size queueSize queueDepth length depth backlog pending',
  inside: 'inSystem customers jobs inFlight occupancy outstanding',
  busy: 'inUse inService active',
  down: 'crashed dead',
  up: 'alive healthy',
  copies: 'replicas instances',
  level: 'length size items',
}

/** What people write for the first word, whatever the model calls its only queue or its only replicated part. */
const anyOwner = /^(?:queue|buffer|system|replicas?|cop(?:y|ies)|machines?|hosts?|nodes?|servers?|instances?)$/

const plain = (name: string): string => name.toLowerCase().replaceAll(/[^\p{L}\p{N}.]/gu, '')

/** The quantities that a word may stand for: one if it is clear. */
export function meanings(word: string, quantities: readonly Quantity[]): readonly Quantity[] {
  const exact = quantities.find(({ name }) => name === word)
  const wanted = plain(word)
  const named = (name: string): Quantity[] => quantities.filter((one) => plain(one.name) === name)
  const readings = readingsOf(wanted)
  const ending = ({ last }: Reading): Quantity[] =>
    quantities.filter(({ name, isHidden }) => isHidden !== true && `.${plain(name)}`.endsWith(`.${last}`))
  const owned = readings.flatMap(({ owner, last }) => (owner === '' ? [] : named(`${owner}.${last}`)))
  // `web.queueLength` is a metric, a mean; as a level it is the length now. `web.queue` has a better name.
  const isReplaced = exact?.kind === 'metric' ? word.endsWith('queueLength') : exact?.isHidden === true
  if (exact !== undefined) return [(isReplaced && owned.find(({ name }) => name.endsWith('.waiting'))) || exact]
  const candidates = [
    named(wanted),
    owned,
    ...readings.map((one) => (one.owner === '' || anyOwner.test(one.owner) ? ending(one) : [])),
  ]
  const found = candidates.find(({ length }) => length > 0) ?? []
  return found === owned ? owned.slice(0, 1) : found
}

interface Reading {
  readonly owner: string
  readonly last: string
}

/** The ways to take a word as an owner and one of our last words, the word's own last. */
function readingsOf(wanted: string): Reading[] {
  const split = (ending: string, last: string): Reading[] =>
    `.${wanted}`.endsWith(`.${ending}`)
      ? [{ owner: wanted.slice(0, Math.max(0, wanted.length - ending.length - 1)), last }]
      : []
  const own = wanted.split('.').at(-1)!
  const others = Object.entries(otherWords).flatMap(([ours, theirs]) =>
    theirs.split(' ').flatMap((their) => split(their.toLowerCase(), ours)),
  )
  return [...split(own, own), ...others]
}

/** Names of a message; `--list` shows all. */
const mostListed = 12

/** Why a word is not the name of one quantity, and what is; without a full stop. */
export function whyUnknown(word: string, quantities: readonly Quantity[]): string {
  const several = meanings(word, quantities).map(({ name }) => name)
  if (several.length > 1) return `"${word}" is ambiguous: write one of ${listed(several)}`
  const shown = quantities.filter(({ isHidden }) => isHidden !== true)
  const owner = plain(word).split('.')[0]!
  const ofOwner = shown.filter(({ name }) => plain(name).startsWith(`${owner}.`))
  const states = (ofOwner.length > 0 ? ofOwner : shown).filter(({ kind }) => kind === 'state').map(({ name }) => name)
  const names = shown.map(({ name }) => name)
  const isOwner = !word.includes('.') && ofOwner.length > 0
  const meant = isOwner ? states[0] : (abbreviated(word, names) ?? suggest(word, states) ?? suggest(word, names))
  const needsFault = ofOwner.length > 0 && /\.(?:down|up)$/.test(word)
  const advice = needsFault
    ? ` No fault crashes ${word.split('.')[0]}: add one of kind churn.`
    : meant === undefined
      ? ''
      : ` Did you mean "${meant}"?`
  const choices = states.length > 0 ? states : names
  return `there is no "${word}".${advice} A level can be ${listed(choices)}; --list shows all names`
}

/** `database.inside` for `db.inside`: the name whose first word has the letters of the given one, in order. */
function abbreviated(word: string, names: readonly string[]): string | undefined {
  const [owner = '', ...rest] = plain(word).split('.')
  if (owner === '' || rest.length === 0) return undefined
  const pattern = new RegExp(`^${[...owner].join('[^.]*')}[^.]*[.]${rest.join('[.]')}$`, 'u')
  return names.find((name) => pattern.test(plain(name)))
}

function listed(names: readonly string[]): string {
  const more = names.length - mostListed
  return names.slice(0, mostListed).join(', ') + (more > 0 ? ` and ${more} more` : '')
}
