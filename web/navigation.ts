import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { RefObject } from 'preact'
import { baseOf } from '../experiments/explorer/view-link.ts'
import { readLink, textInLink } from '../experiments/study/study-link.ts'
import type { Content } from './catalogue.ts'

/** The bundled studies, each loaded when it is opened. */
const studies = import.meta.glob<Content>('../experiments/studies/*/*.yaml', { import: 'default' })

/** The study that an address names, or brings along. */
const studyAt = async (base: string): Promise<Content | undefined> =>
  ((await readLink(base)) as Content | undefined) ?? (await studies[`../experiments/studies/${base.slice(1)}.yaml`]?.())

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
    const follow = async (): Promise<void> => {
      const { hash } = location
      if (/\$\w+@/.test(textInLink(hash) ?? '')) await (await import('./runs/own-files.ts')).loadWholeTexts()
      const study = await studyAt(baseOf(hash))
      const shows = study !== undefined ? 'study' : /^#draw([=?]|$)/.test(hash) ? 'drawing' : 'other'
      if (hash === location.hash) setPage({ hash, shows, study })
    }
    const go = (): void => void follow()
    go()
    addEventListener('hashchange', go)
    return () => removeEventListener('hashchange', go)
  }, [])
  return page
}

/** How a page was left. */
interface Left {
  readonly scrolled: number
  /** The text of the link or button that had the focus. */
  readonly focused: string | undefined
}

const controlsOf = (main: HTMLElement | null): HTMLElement[] => [
  ...(main?.querySelectorAll<HTMLElement>('a, button') ?? []),
]

/**
 * Scrolls and moves the focus as a browser does between documents, which it does not between the addresses of one: a link leads to
 * the top of a page, and Back to where the page was left.
 * @param hash the address of the page that is shown
 */
export function useArrival(hash: string | undefined, main: RefObject<HTMLElement | null>): void {
  const left = useRef(new Map<string, Left>())
  const shown = useRef<string | undefined>(undefined)
  useEffect(() => {
    history.scrollRestoration = 'manual'
    const leave = (): void => {
      const focused = controlsOf(main.current).find((one) => one === document.activeElement)?.textContent
      if (shown.current !== undefined) left.current.set(shown.current, { scrolled: scrollY, focused })
    }
    const follow = ({ target }: MouseEvent): void => {
      const to = target instanceof Element ? target.closest('a')?.hash : undefined
      if (to !== undefined) left.current.delete(to)
    }
    addEventListener('hashchange', leave)
    addEventListener('click', follow)
    return () => {
      removeEventListener('hashchange', leave)
      removeEventListener('click', follow)
    }
  }, [])
  useLayoutEffect(() => {
    const isFirst = shown.current === undefined
    shown.current = hash
    if (hash === undefined || isFirst) return
    const { scrolled = 0, focused } = left.current.get(hash) ?? {}
    scrollTo(0, scrolled)
    const target = controlsOf(main.current).find(({ textContent }) => textContent === focused) ?? main.current
    target?.focus({ preventScroll: true })
  }, [hash])
}
