import type { RefObject } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { Clock } from './clock.ts'

export const prefersStillness = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches

/** With reduced motion a run opens at this share of its time. */
const stillAt = 0.4
/** Real seconds that one frame may take: a tab that was hidden does not jump ahead. */
const longestFrame = 0.25

/**
 * The clock of a stage, which starts by itself once and runs while the stage is in sight.
 * @param horizon of the run that is shown, s; undefined until there is one
 */
export function useClock(stage: RefObject<HTMLElement | null>, horizon: number | undefined): Clock {
  const [clock] = useState(() => new Clock())
  useLayoutEffect(() => {
    if (horizon === undefined) return
    const start = prefersStillness() ? { time: stillAt * horizon } : { isPlaying: true }
    clock.set({ horizon, ...(clock.horizon === 0 && start) })
  }, [horizon])
  useEffect(() => {
    const sight = new IntersectionObserver((changes) => clock.set({ isInSight: changes.at(-1)!.isIntersecting }))
    sight.observe(stage.current!)
    let frame: number | undefined
    const follow = (): void => {
      if (!clock.isRunning || frame !== undefined) return
      const since = performance.now()
      frame = requestAnimationFrame(() => {
        frame = undefined
        if (clock.isRunning) clock.advance(Math.min(longestFrame, (performance.now() - since) / 1000))
      })
    }
    const leave = clock.listen(follow)
    follow()
    return () => {
      leave()
      sight.disconnect()
      if (frame !== undefined) cancelAnimationFrame(frame)
    }
  }, [])
  return clock
}

/** Something that depends on a clock. The component is rendered again only when that changes. */
export function useReading<T extends number | boolean | string>(clock: Clock, read: (clock: Clock) => T): T {
  const [, setChanges] = useState(0)
  const value = read(clock)
  const latest = useRef({ read, value })
  latest.current = { read, value }
  useLayoutEffect(
    () =>
      clock.listen(() => {
        if (latest.current.read(clock) !== latest.current.value) setChanges((count) => count + 1)
      }),
    [clock],
  )
  return value
}
