import type { RefObject } from 'preact'
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'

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
