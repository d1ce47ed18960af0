import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'

/** Values of parameters, by name. */
export type Changes = Readonly<Record<string, PlainValue>>

/** What a page shows of its study, besides the study itself. */
export interface View {
  /** The values that differ from those with which the page opens. */
  readonly set: Changes
  /** The same of the setting that is kept for comparison; without it, that is the opening one. */
  readonly kept?: Changes | undefined
  /** Which chart is shown, as JSON that the sweep makes and checks. */
  readonly chart?: unknown
  /** For a study with variants: the variant that is shown; by default the first. */
  readonly variant?: string | undefined
  /** The replication that is watched, from 0. */
  readonly replication?: number | undefined
}

/** No parameter has a name that begins with this. */
const userPrefix = '@'

/** Characters that need no escape after a `#`, and that people like to read. */
const readable = (text: string): string =>
  encodeURIComponent(text)
    .replaceAll(/%(?:2F|40|3A|2C)/g, decodeURIComponent)
    // Programs that find links in messages stop at these.
    .replaceAll(/[()'!*]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`)

/**
 * `#systems/retry-storm?retry.attempts=3`.
 * @param base the part of the address that names or holds the study
 */
export function linkToView(base: string, { set, kept, chart, variant, replication }: View): string {
  const others = Object.entries({ variant, kept, chart, replication }).filter(([, value]) => value !== undefined)
  const pairs = [
    ...Object.entries(set).map(([name, value]) => [name, String(value)]),
    ...others.map(([name, value]) => [userPrefix + name, JSON.stringify(value)]),
  ]
  return pairs.length === 0 ? base : `${base}?${pairs.map((pair) => pair.map(readable).join('=')).join('&')}`
}

/** The part of an address that names or holds the study. */
export const baseOf = (hash: string): string => hash.split('?', 1)[0]!

/**
 * What an address says after its study.
 * @returns undefined if that part was cut off or is damaged
 */
export function viewInLink(hash: string): View | undefined {
  const query = hash.slice(baseOf(hash).length + 1)
  try {
    const pairs = query === '' ? [] : query.split('&').map(readPair)
    const json = (name: string): unknown =>
      JSON.parse(pairs.find(([key]) => key === userPrefix + name)?.[1] ?? 'null') ?? undefined
    const kept = json('kept')
    const chart = json('chart')
    const replication = json('replication')
    if (kept !== undefined && !isChanges(kept)) return undefined
    if (replication !== undefined && !(Number.isSafeInteger(replication) && Number(replication) >= 0)) return undefined
    const set = Object.fromEntries(pairs.filter(([name]) => !name.startsWith(userPrefix)))
    return { set, kept, chart, variant: json('variant')?.toString(), replication: replication as number | undefined }
  } catch {
    return undefined
  }
}

function readPair(pair: string): readonly [name: string, value: string] {
  const at = pair.indexOf('=')
  if (at < 1) throw new Error(`"${pair}" has no value.`)
  return [decodeURIComponent(pair.slice(0, at)), decodeURIComponent(pair.slice(at + 1))]
}

const isChanges = (value: unknown): value is Changes =>
  typeof value === 'object' && !Array.isArray(value) && Object.values(value!).every((one) => typeof one !== 'object')
