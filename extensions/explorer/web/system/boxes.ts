import type { DrawnPart } from '../../../../analysis/record.ts'
import { resolvedPoint } from '../../../../models/framework/model/resolve.ts'
import type { Setting } from '../setting/setting.ts'
import { partLabel } from '../words.ts'
import { cpuOf, hasBatchLimit, type PartValues, settingInWords } from './setting-in-words.ts'
import { keyOf } from '../../../../models/parts/setting-of.ts'

/** One box in the diagram of a system: a part with its configured values, before any run. */
export interface Box extends DrawnPart {
  readonly label: string
  /** Its main parameters in a few words, such as `4 servers, 40 ms`. */
  readonly words: string
  /** Slots of each copy: 0 for a kind without any, Infinity without a limit. */
  readonly servers: number
  /** Whether an autoscaler changes the number of its copies. */
  readonly isScaled: boolean
  /** Whether it repeats calls that fail. */
  readonly retries: boolean
  /** The part as it was given, before its copies and calls were adjusted. */
  readonly drawn: DrawnPart
}

/** The parameter that sets the slots of a kind. */
const slots: Readonly<Record<string, string>> = {
  station: 'servers',
  service: 'threads',
  bulkhead: 'size',
  queue: 'consumers',
}

/** A box of code has one event loop, and an LLM server one batch. */
function serversOf(kind: string, own: PartValues | undefined): number {
  if (kind === 'llm-server') return own === undefined || hasBatchLimit(own) ? 1 : Infinity
  if (own !== undefined && cpuOf(own) < Infinity) return 1
  const slot = slots[kind]
  return slot === undefined ? Number(kind === 'code') : Number(own?.(slot) ?? 1)
}

/** Whether a part observes other parts instead of handling requests. */
export const isWatcher = ({ kind }: DrawnPart): boolean => kind === 'autoscaler' || kind === 'health-check'

/**
 * The boxes of a diagram.
 * @param parts drawn instead of those of the setting, which supplies values for those of the same name and kind
 */
export function boxesOf(setting: Setting | undefined, parts: readonly DrawnPart[] | undefined): Box[] {
  const { study } = setting ?? {}
  const known = study?.description.parts ?? []
  const all = parts ?? known
  const values: Readonly<Record<string, unknown>> = study ? resolvedPoint(study.model, study.points[0]!) : {}
  const names = new Set(all.map(({ name }) => name))
  const among = (others: readonly string[]): string[] => [...new Set(others)].filter((name) => names.has(name))
  const scalerOf = (name: string): DrawnPart | undefined =>
    all.find(({ kind, watches }) => kind === 'autoscaler' && watches.includes(name))
  // Whether the first autoscaled part at or downstream of a part pulls its jobs.
  const pullsFrom = (name: string, seen = new Set([name])): boolean => {
    const scaler = scalerOf(name)
    if (scaler !== undefined) return values[keyOf(scaler.name, 'autoscaler.pulls')] === true
    const calls = all.find((part) => part.name === name)?.calls ?? []
    return calls.some((next) => !seen.has(next) && pullsFrom(next, seen.add(next)))
  }
  return all.map((drawn) => {
    const { name, kind } = drawn
    const same = known.find((part) => part.name === name && part.kind === kind)
    const partValues: PartValues | undefined =
      same && ((key) => (key === 'isPulled' ? pullsFrom(name) : values[`${name}.${key}`]))
    const copies = same?.copies === drawn.copies ? Number(partValues?.('copies') ?? drawn.copies) : drawn.copies
    return {
      ...drawn,
      copies: Number.isInteger(copies) && copies >= 0 ? copies : 1,
      calls: among(drawn.calls),
      watches: isWatcher(drawn) ? among(drawn.watches).filter((other) => other !== name) : [],
      label: partLabel(name),
      words: settingInWords(kind, partValues),
      servers: serversOf(kind, partValues),
      isScaled: scalerOf(name) !== undefined,
      retries: Number(partValues?.(kind === 'retry' ? 'attempts' : 'client.attempts') ?? 1) !== 1,
      drawn,
    }
  })
}
