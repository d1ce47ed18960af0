import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { linkToView, type View } from '../../experiments/explorer/view-link.ts'
import { linkTo, textInLink } from '../../experiments/study/study-link.ts'
import { followInAddress } from '../address.ts'
import type { Content } from '../catalogue.ts'
import { beginning } from './items.ts'
import { tryToRead } from './read-text.ts'
import { type Sheet, useSheet } from './use-sheet.ts'

/** A drawing with all that its address holds. */
export interface Drawing {
  readonly sheet: Sheet
  /** The part of an address that brings it back. */
  readonly link: string
  /** The text that this browser had kept when the page was opened. */
  readonly last: string | undefined
  /** The drawing that it is compared with. */
  readonly kept: Content | undefined
  /** Makes that the present one. */
  readonly keep: () => void
  /** Which chart the sweep shows. */
  readonly chart: unknown
  readonly ask: (chart: unknown) => void
  /** Replaces the text, and forgets the comparison and the chart. */
  readonly startWith: (text: string) => void
}

/** Begins with what an address holds, or with the last drawing; the address and the browser's storage follow each change. */
export function useDrawing(given: string | undefined, opened: View | undefined): Drawing {
  const [last] = useState(lastDrawing)
  const sheet = useSheet(given ?? last ?? beginning, keepDrawing)
  const [view, setView] = useState<View>(opened ?? { set: {} })
  const base = useMemo(() => linkTo(sheet.text, 'drawing'), [sheet.text])
  const link = linkToView(base, view)
  const followed = useRef(link)
  useEffect(() => {
    if (link !== followed.current) followInAddress(link)
    followed.current = link
  }, [link])
  const keptLink = String(view.kept?.['drawing'])
  const kept = useMemo(() => tryToRead(textInLink(keptLink, 'drawing') ?? '')?.content, [keptLink])
  return {
    sheet,
    link,
    last,
    kept,
    keep: () => setView({ ...view, kept: { drawing: base } }),
    chart: view.chart,
    ask: (chart) => setView({ ...view, chart }),
    startWith(text) {
      sheet.edit(() => text)
      setView({ set: {} })
    },
  }
}

const key = 'meanwhile.drawing'

/** The text of the drawing that was last changed in this browser. */
export function lastDrawing(): string | undefined {
  try {
    return localStorage.getItem(key) ?? undefined
  } catch {
    // A browser may refuse storage.
    return undefined
  }
}

export function keepDrawing(text: string): void {
  try {
    localStorage.setItem(key, text)
  } catch {
    // Refused or full: the address still holds the drawing.
  }
}
