import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { linkToView, type View } from '../../experiments/explorer/view-link.ts'
import { textInLink } from '../../experiments/study/study-link.ts'
import { linkWithoutCode } from '../../experiments/study/text/shared-text.ts'
import { partKinds } from '../../models/parts/index.ts'
import { followInAddress } from '../address.ts'
import type { Content } from '../catalogue.ts'
import { beginning } from './items.ts'
import { type Read, tryToRead } from './read-text.ts'
import { NotEditable, withLongBoxes } from './edit-text.ts'

/** The state of the system editor: the text of the study file, and all else that its URL holds. */
export interface Drawing {
  readonly sheet: Sheet
  /** The part of an address that brings it back. */
  readonly link: string
  /** The text that this browser had kept when the page was opened. */
  readonly last: string | undefined
  /** The drawing that it is compared with. */
  readonly kept: Content | undefined
  /** Makes the present drawing the one that later changes are compared with. */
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
  // After a reload, only the last drawing has the code that the address leaves out.
  const [first] = useState(() =>
    given === undefined || linkWithoutCode(given) === linkWithoutCode(last ?? '') ? (last ?? beginning) : given,
  )
  const sheet = useSheet(first, keepDrawing)
  const [view, setView] = useState<View>(opened ?? { set: {} })
  const base = useMemo(() => linkWithoutCode(sheet.text, 'drawing'), [sheet.text])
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

/** Saves the text in this browser, for `lastDrawing`. It is unrelated to `Drawing.keep`. */
export function keepDrawing(text: string): void {
  try {
    localStorage.setItem(key, text)
  } catch {
    // Refused or full: the address still holds the drawing.
  }
}

/** The text of a study file that is being written, with its undo history. */
export interface Sheet {
  readonly text: string
  /** What was read from the last text that was valid YAML. */
  readonly read: Read
  /** Whether that is the present one. */
  readonly isRead: boolean
  /** @param what names the edit; consecutive edits of one name, such as keystrokes, are undone together */
  readonly edit: (change: (text: string) => string, what?: string) => void
  /** Why the last change was not made. */
  readonly refusal: string | undefined
  /** Undefined where nothing was done. */
  readonly undo: (() => void) | undefined
}

interface State {
  readonly text: string
  readonly past: readonly string[]
  readonly what?: string | undefined
}

/** Length of the undo history. */
const most = 200

const nothing: Read = { content: { title: '' }, parts: {}, kinds: partKinds, drawn: [] }

function useSheet(given: string, onText: (text: string) => void): Sheet {
  const [{ text, past, what }, setState] = useState<State>({ text: given, past: [] })
  const [refusal, setRefusal] = useState<string | undefined>()
  const read = useMemo(() => tryToRead(text), [text])
  const lastRead = useRef(nothing)
  lastRead.current = read ?? lastRead.current
  const go = (state: State): void => {
    setState(state)
    onText(state.text)
  }
  const edit: Sheet['edit'] = (change, doing) => {
    try {
      const long = read === undefined ? text : withLongBoxes(text)
      const next = change(long)
      const isSame = doing !== undefined && doing === what
      if (next !== long && next !== text)
        go({ text: next, past: isSame ? past : [...past, text].slice(-most), what: doing })
      setRefusal(undefined)
    } catch (error) {
      const other = 'This uses YAML features, such as an alias, that can only be edited in the study file.'
      setRefusal(error instanceof NotEditable ? error.message : other)
    }
  }
  const undo = past.length === 0 ? undefined : (): void => go({ text: past.at(-1)!, past: past.slice(0, -1) })
  return { text, read: lastRead.current, isRead: read !== undefined, edit, refusal, undo }
}
