import type { DrawnPart } from '../../analysis/record.ts'
import { resolveParameters } from '../../models/contract/model/resolve.ts'
import type { Setting } from '../setting/setting.ts'
import { partLabel } from '../words.ts'
import { hasBatchLimit, type PartValues, settingInWords } from './setting-in-words.ts'

/** A part as the setting has it, before any run. */
export interface Box extends DrawnPart {
  readonly label: string
  readonly words: string
  /** Slots of each copy: 0 for a kind without any, Infinity without a limit. */
  readonly servers: number
  /** Whether an autoscaler changes the number of its copies. */
  readonly isScaled: boolean
  /** The `part` that it was made of. */
  readonly drawn: DrawnPart
}

/** The parameter that sets the slots of a kind. */
const slots: Readonly<Record<string, string>> = { station: 'servers', bulkhead: 'size', queue: 'consumers' }

/** A box of code has one event loop, and an LLM server one batch. */
function serversOf(kind: string, own: PartValues | undefined): number {
  if (kind === 'llm-server') return own === undefined || hasBatchLimit(own) ? 1 : Infinity
  const slot = slots[kind]
  return slot === undefined ? Number(kind === 'code') : Number(own?.(slot) ?? 1)
}

export const isWatcher = ({ kind }: DrawnPart): boolean => kind === 'autoscaler' || kind === 'health-check'

/** @param parts drawn instead of those of the setting, which tells what it knows of them */
export function boxesOf(setting: Setting | undefined, parts: readonly DrawnPart[] | undefined): Box[] {
  const { study } = setting ?? {}
  const known = study?.description.parts ?? []
  const all = parts ?? known
  const values: Readonly<Record<string, unknown>> = study
    ? resolveParameters(study.model, study.points[0]!).resolved
    : {}
  const names = new Set(all.map(({ name }) => name))
  const among = (others: readonly string[]): string[] => [...new Set(others)].filter((name) => names.has(name))
  const scalerOf = (name: string): DrawnPart | undefined =>
    all.find(({ kind, watches }) => kind === 'autoscaler' && watches.includes(name))
  const pullsFrom = (name: string, seen = new Set([name])): boolean => {
    const scaler = scalerOf(name)
    if (scaler !== undefined) return values[`${scaler.name}.pulls`] === true
    const calls = all.find((part) => part.name === name)?.calls ?? []
    return calls.some((next) => !seen.has(next) && pullsFrom(next, seen.add(next)))
  }
  return all.map((drawn) => {
    const { name, kind } = drawn
    const same = known.find((part) => part.name === name && part.kind === kind)
    const own: PartValues | undefined =
      same && ((key) => (key === 'isPulled' ? pullsFrom(name) : values[`${name}.${key}`]))
    const copies = same?.copies === drawn.copies ? Number(own?.('copies') ?? drawn.copies) : drawn.copies
    return {
      ...drawn,
      copies: Number.isInteger(copies) && copies >= 0 ? copies : 1,
      calls: among(drawn.calls),
      watches: isWatcher(drawn) ? among(drawn.watches).filter((other) => other !== name) : [],
      label: partLabel(name),
      words: settingInWords(kind, own),
      servers: serversOf(kind, own),
      isScaled: scalerOf(name) !== undefined,
      drawn,
    }
  })
}
