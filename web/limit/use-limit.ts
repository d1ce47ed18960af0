import type { Setting } from '../subject/setting.ts'

/** The search for the load at which a setting breaks. */
export interface LimitSearch {
  /** Where the objective ends to hold, if that is known of this setting. */
  readonly found?: { readonly parameter: string; readonly value: number; readonly holds: 'below' | 'above' }
}

/** Searches when it is asked to, and forgets what another setting gave. */
export function useLimit(_setting: Setting | undefined): LimitSearch {
  return {}
}
