import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { linkToView, type View } from '../../workers/view-link.ts'
import { textInLink } from '../../../../experiments/study/study-link.ts'
import { linkWithoutCode } from '../../../../experiments/study/text/shared-text.ts'
import { partKinds } from '../../../../models/parts/index.ts'
import { followInAddress } from '../address.ts'
import type { Content } from '../catalogue.ts'
import { discardDrafts } from '../fields/drafts.ts'
import { beginning } from './items.ts'
import { type Read, tryToRead } from './read-text.ts'
import { NotEditable, withLongBoxes } from './edit-text.ts'
import { newKey, ownKey, storedDrawings, storeDrawing } from './stored.ts'

/** The state of the system editor: the text of the study file, and all else that its URL holds. */
export interface Drawing {
  readonly sheet: Sheet
  /** The part of an address that brings it back. */
  readonly link: string
  /** Whether the text is the last drawing in this browser, unchanged since the page was opened. */
  readonly isResumed: boolean
  /** False if the browser has refused to store the last change. */
  readonly isStored: boolean
  /** The drawing that it is compared with. */
  readonly kept: Content | undefined
  /** Makes the present drawing the one that later changes are compared with. */
  readonly keep: () => void
  /** Which chart the sweep shows. */
  readonly chart: unknown
  readonly ask: (chart: unknown) => void
  /** Begins a new drawing, without comparison and chart. The present one stays in the browser's storage. */
  readonly startAgain: () => void
}

/** The drawing that a page opens with, and the key under which its changes are stored. */
function opening(given: string | undefined): { readonly key: string; readonly text: string } {
  const stored = storedDrawings()
  const own = stored.get(ownKey) ?? beginning
  if (given === undefined) return { key: ownKey, text: own }
  // After a reload, only the stored drawing has the code that the address leaves out.
  const link = linkWithoutCode(given)
  const [key, text] = [...stored].find(([, one]) => one === given) ??
    [...stored].find(([, one]) => linkWithoutCode(one) === link) ?? [own === beginning ? ownKey : newKey(), given]
  return { key, text }
}

/** Begins with what an address holds, or with the last drawing; the address and the browser's storage follow each change. */
export function useDrawing(given: string | undefined, opened: View | undefined): Drawing {
  const [first] = useState(() => opening(given))
  const replaceable = useRef<string | undefined>(first.text)
  const [view, setView] = useState<View>(opened ?? { set: {} })
  /** What "Start again" has put away, for Undo. */
  const left = useRef<{ readonly text: string; readonly view: View } | undefined>(undefined)
  const [isStored, setIsStored] = useState(true)
  const sheet = useSheet(first.text, (text) => {
    setIsStored(storeDrawing(first.key, text, replaceable.current))
    replaceable.current = text
    if (text !== left.current?.text) return
    setView(left.current.view)
    left.current = undefined
  })
  const base = useMemo(() => linkWithoutCode(sheet.text, 'drawing'), [sheet.text])
  const link = linkToView(base, view)
  const followed = useRef(link)
  // Before the next frame, so that a link that is clicked at once leaves the edit in the browser's history.
  useLayoutEffect(() => {
    if (link !== followed.current) followInAddress(link)
    followed.current = link
  }, [link])
  const keptLink = String(view.kept?.['drawing'])
  const kept = useMemo(() => tryToRead(textInLink(keptLink, 'drawing') ?? '')?.content, [keptLink])
  return {
    sheet,
    link,
    isResumed: given === undefined && sheet.text === first.text && first.text !== beginning,
    isStored,
    kept,
    keep: () => setView({ ...view, kept: { drawing: base } }),
    chart: view.chart,
    ask: (chart) => setView({ ...view, chart }),
    startAgain() {
      replaceable.current = undefined
      left.current = { text: sheet.text, view }
      sheet.edit(() => beginning)
      setView({ set: {} })
    },
  }
}

/** The text of a study file that is being written, with its undo history. */
export interface Sheet {
  readonly text: string
  /** What was read from the last text that was valid YAML. */
  readonly read: Read
  /** Whether that is the present one. */
  readonly isRead: boolean
  /** Each edit is one step of Undo, except that those of one stretch of typing, or one drag of a slider, are joined. */
  readonly edit: (change: (text: string) => string) => void
  /** Why the last change was not made. */
  readonly refusal: string | undefined
  /** Undefined where nothing was done. */
  readonly undo: (() => void) | undefined
  readonly redo: (() => void) | undefined
}

interface State {
  readonly text: string
  readonly past: readonly string[]
  readonly future: readonly string[]
}

/** Length of the undo history. */
const most = 200

const nothing: Read = { content: { title: '' }, parts: {}, kinds: partKinds, drawn: [] }

/** The history of each editor that was left, by its last text: it goes on when the reader comes back. */
const histories = new Map<string, State>()

/** Milliseconds without an edit that end a stretch of typing. */
const pause = 3000

/** Gives a function to call at each edit, which tells whether that continues the edit before. */
function useStretch(): () => boolean {
  const editedAt = useRef(-Infinity)
  useEffect(() => {
    const over = new AbortController()
    const options = { capture: true, signal: over.signal }
    const end = (): void => void (editedAt.current = -Infinity)
    for (const type of ['pointerdown', 'focusout']) addEventListener(type, end, options)
    // A shortcut may select all, cut or paste.
    const isCommand = ({ key, ctrlKey, metaKey }: KeyboardEvent): boolean =>
      ctrlKey || metaKey || /^(Arrow|Page|Home|End|Enter)/.test(key)
    addEventListener('keydown', (event) => isCommand(event) && end(), options)
    return () => over.abort()
  }, [])
  return () => {
    const continues = performance.now() - editedAt.current < pause
    const isInField = document.activeElement?.matches('textarea, input[type=text], input[type=range]')
    editedAt.current = isInField ? performance.now() : -Infinity
    return continues
  }
}

function useSheet(given: string, onText: (text: string) => void): Sheet {
  const [{ text, past, future }, setState] = useState<State>(
    histories.get(given) ?? { text: given, past: [], future: [] },
  )
  const [refusal, setRefusal] = useState<string | undefined>()
  const continues = useStretch()
  const read = useMemo(() => tryToRead(text), [text])
  const lastRead = useRef(nothing)
  lastRead.current = read ?? lastRead.current
  const go = (state: State): void => {
    histories.delete(text)
    histories.set(state.text, state)
    setState(state)
    onText(state.text)
  }
  const edit: Sheet['edit'] = (change) => {
    try {
      const long = read === undefined ? text : withLongBoxes(text)
      const next = change(long)
      if (next !== long && next !== text)
        go({ text: next, past: continues() && future.length === 0 ? past : [...past, text].slice(-most), future: [] })
      setRefusal(undefined)
    } catch (error) {
      const other = 'This uses YAML features, such as an alias, that can only be edited in the study file.'
      setRefusal(error instanceof NotEditable ? error.message : other)
    }
  }
  const travel = (state: State) => (): void => {
    discardDrafts()
    go(state)
  }
  // A stretch of typing may have ended where it began.
  const before = past.findLastIndex((one) => one !== text)
  return {
    text,
    read: lastRead.current,
    isRead: read !== undefined,
    edit,
    refusal,
    undo:
      before < 0 ? undefined : travel({ text: past[before]!, past: past.slice(0, before), future: [text, ...future] }),
    redo:
      future.length === 0 ? undefined : travel({ text: future[0]!, past: [...past, text], future: future.slice(1) }),
  }
}
