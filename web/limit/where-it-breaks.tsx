import type { Setting } from '../subject/setting.ts'
import type { LimitSearch } from './use-limit.ts'

/** The question, and its answer in one sentence. */
export function WhereItBreaks(_: { readonly setting: Setting; readonly search: LimitSearch }) {
  return null
}
