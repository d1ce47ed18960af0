import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { RefObject } from 'preact'
import { baseOf } from '../workers/view-link.ts'
import { readLink, textInLink } from '../../../experiments/study/study-link.ts'
import { hashesOfPage, openedAt } from './address.ts'
import type { Content } from './catalogue.ts'

/** The bundled studies, each loaded when it is opened. */
const studies = import.meta.glob<Content>('../../../experiments/studies/*/*.yaml', { import: 'default' })

/** The study that an address names, or brings along. */
const studyAt = async (base: string): Promise<Content | undefined> =>
  ((await readLink(base)) as Content | undefined) ??
  (await studies[`../../../experiments/studies/${base.slice(1)}.yaml`]?.())

/** What an address stands for: a study, a drawing, or another page such as the first. */
export interface CurrentPage {
  readonly hash: string
  readonly shows: 'other' | 'drawing' | 'study'
  readonly study?: Content | undefined
}

/** The page that the address names. The previous one stays until the next is loaded. */
export function useCurrentPage(): CurrentPage | undefined {
  const [page, setPage] = useState<CurrentPage | undefined>()
  useLayoutEffect(() => {
    /** @param isReload a browser reloads the address that it had when the reload began, which may be older than `written` */
    const follow = async (isReload: boolean): Promise<void> => {
      const [written, latest = location.hash] = left.get(history.state)?.hashes ?? []
      if (latest !== location.hash && (isReload || written === location.hash))
        history.replaceState(history.state, '', latest)
      const { hash } = location
      if (/\$\w+@/.test(textInLink(hash) ?? '')) await (await import('./runs/own-files.ts')).loadWholeTexts()
      const study = await studyAt(baseOf(hash))
      const shows = study !== undefined ? 'study' : /^#draw([=?]|$)/.test(hash) ? 'drawing' : 'other'
      if (hash === location.hash) setPage({ hash, shows, study })
    }
    const [arrival] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
    const isReload = arrival?.type === 'reload'
    const [reloaded] = left.keys()
    // Chromium drops the state of an entry whose address changes while its reload is under way.
    if (isReload && reloaded !== undefined) history.replaceState(reloaded, '')
    void follow(isReload)
    const go = (): void => void follow(false)
    addEventListener('hashchange', go)
    return () => removeEventListener('hashchange', go)
  }, [])
  useLayoutEffect(() => page && openedAt(page.hash), [page])
  return page
}

/** How a page was left. */
interface Left {
  readonly scrolled: number
  /** The text of the link or button that had the focus. */
  readonly focused: string | undefined
  /** Its last edit may not have reached the address. */
  readonly hashes: ReturnType<typeof hashesOfPage>
}

const controlsOf = (main: HTMLElement | null): HTMLElement[] => [
  ...(main?.querySelectorAll<HTMLElement>('a, button') ?? []),
]

/** Carries the last page over a reload. Its address cannot: Firefox reloads the one that it had before `pagehide`. */
const storageKey = 'meanwhile.left'

function withStorage<T>(use: (storage: Storage) => T): T | undefined {
  try {
    return use(sessionStorage)
  } catch {
    // Refused or full: the page opens as its address says.
    return undefined
  }
}

/** By the number that an entry of the browser's history has as its state. */
const left = new Map<unknown, Left>(withStorage((storage) => JSON.parse(storage.getItem(storageKey) ?? '[]')))

// A tab that crashes stores nothing, and its reload must not go back to an earlier state.
addEventListener('pageshow', () => withStorage((storage) => storage.removeItem(storageKey)))

/** Whether the reader has come back to a page, which then keeps the position at which it was left. */
export const isReturn = (): boolean => left.has(history.state)

/** Milliseconds for which a page that is still loading is held at its position. */
const loading = 10_000

/**
 * Scrolls and moves the focus as a browser does between documents, which it does not between the addresses of one: a link leads to
 * the top of a page, and Back or a reload to where the page was left.
 */
export function useArrival(page: CurrentPage | undefined, main: RefObject<HTMLElement | null>): void {
  const entry = useRef<number | undefined>(undefined)
  useEffect(() => {
    history.scrollRestoration = 'manual'
    const leave = (): void => {
      const focused = controlsOf(main.current).find((one) => one === document.activeElement)?.textContent
      left.set(entry.current, { scrolled: scrollY, focused, hashes: hashesOfPage() })
    }
    // All stay, since this is part of every page. A link to `#` may scroll to the top before `popstate`.
    addEventListener('click', ({ target }) => (target as Element).closest('a')?.hash === '' && leave(), true)
    addEventListener('popstate', () => (location.hash !== '' || history.state !== null) && leave())
    addEventListener('pagehide', () => {
      if (entry.current === undefined) return
      leave()
      withStorage((storage) => storage.setItem(storageKey, JSON.stringify([[entry.current, left.get(entry.current)]])))
    })
  }, [])
  useLayoutEffect(() => {
    if (page === undefined) return
    const isFirst = entry.current === undefined
    entry.current = (history.state as number | null) ?? performance.timeOrigin + performance.now()
    history.replaceState(entry.current, '')
    const { scrolled = 0, focused } = left.get(entry.current) ?? {}
    if (isFirst && scrolled === 0) return
    const arrive = (): void => {
      scrollTo(0, scrolled)
      const target = controlsOf(main.current).find(({ textContent }) => textContent === focused) ?? main.current
      target?.focus({ preventScroll: true })
    }
    arrive()
    if (scrolled === 0) return
    // Most pages come in pieces, and are too short at first.
    const growth = new ResizeObserver(arrive)
    growth.observe(main.current!)
    const stop = (): void => growth.disconnect()
    const signal = AbortSignal.timeout(loading)
    signal.addEventListener('abort', stop)
    for (const type of ['wheel', 'pointerdown', 'keydown', 'input']) addEventListener(type, stop, { signal })
    return stop
  }, [page])
}
