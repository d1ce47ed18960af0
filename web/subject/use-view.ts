import { useState } from 'preact/hooks'
import { baseOf, linkToView, type View, viewInLink } from '../../experiments/explorer/view-link.ts'
import { followInAddress } from '../address.ts'

/** What a page shows of its study. */
export interface Viewed {
  readonly view: View
  /** The part of an address that brings all of it back. */
  readonly link: string
  /** The address that opened the page was cut off or damaged after its study. */
  readonly isDamaged: boolean
  readonly change: (change: Partial<View>) => void
}

/** Begins with what an address says, and keeps the address up to date. */
export function useView(hash: string): Viewed {
  const [view, setView] = useState(() => viewInLink(hash))
  const shown = view ?? { set: {} }
  const change = (changed: Partial<View>): void =>
    setView((before) => {
      const next = { set: {}, ...before, ...changed }
      followInAddress(linkToView(baseOf(hash), next))
      return next
    })
  return { view: shown, link: linkToView(baseOf(hash), shown), isDamaged: view === undefined, change }
}
