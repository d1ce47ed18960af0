import type { RefObject } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import type { Layout } from './layout.ts'
import { middleY, type Rect, type Route } from './paths.ts'

/** The width of an element, px; before it is known, that of a lesson's stage. */
export function useWidth(element: RefObject<HTMLElement | null>): number {
  const [width, setWidth] = useState(Math.min(870, innerWidth - 32))
  useLayoutEffect(() => {
    const measure = (): void => setWidth((before) => element.current!.offsetWidth || before)
    // In the next frame: another layout changes the height of what is observed.
    const observer = new ResizeObserver(() => requestAnimationFrame(() => element.current && measure()))
    observer.observe(element.current!)
    measure()
    return () => observer.disconnect()
  }, [])
  return width
}

/** The wires between the parts in a list, whenever these have moved. */
export function useRoutes(list: RefObject<HTMLElement | null>, layout: Layout): readonly Route[] {
  const [routes, setRoutes] = useState<readonly Route[]>([])
  useLayoutEffect(() => {
    const root = list.current!
    const items = [...root.children] as HTMLElement[]
    const measure = (): void => {
      const origin = root.getBoundingClientRect()
      const rectOf = (item: HTMLElement): Rect => {
        const { left, right, top, bottom } = item.getBoundingClientRect()
        const [x, y] = [(at: number) => Math.round(at - origin.left), (at: number) => Math.round(at - origin.top)]
        return { left: x(left), right: x(right), top: y(top), bottom: y(bottom) }
      }
      const parts = items.filter(({ dataset }) => dataset['part'] !== undefined)
      const next = layout.routes({
        parts: new Map(parts.map((item) => [item.dataset['part']!, rectOf(item)])),
        rows: items.slice(parts.length).map((item) => Math.round(middleY(rectOf(item)))),
      })
      setRoutes((before) => (JSON.stringify(before) === JSON.stringify(next) ? before : next))
    }
    const observer = new ResizeObserver(measure)
    for (const item of [root, ...items]) observer.observe(item)
    measure()
    return () => observer.disconnect()
  }, [layout])
  return routes
}
