import type { Results } from '../../experiments/programs/results.ts'
import type { PlainValue } from '../../models/contract/parameter.ts'
import type { Setting } from '../subject/setting.ts'
import type { LimitSearch } from './use-limit.ts'

interface WhyProps {
  readonly setting: Setting
  /** Of all runs of this setting; undefined while they are under way. */
  readonly results: Results | undefined
  readonly search: LimitSearch
  readonly onSet: (name: string, value: PlainValue) => void
}

/** The part that is full, and what would be enough. */
export function Why(_: WhyProps) {
  return null
}
