import type { RefObject } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { smallest } from '../../../../models/framework/values/extremes.ts'
import { toDigits } from '../../../../models/framework/values/numbers.ts'

/** Real seconds that a run takes at its usual speed. */
const duration = 25

/** Simulated seconds per real second. */
export const usualSpeed = (horizon: number): number => toDigits(horizon / duration, 2)

/**
 * The playback position in a run, and whether it plays. The stage is the view that replays a run. The clock notifies
 * its listeners directly, so that an animation frame does not render the whole page.
 */
export class Clock {
  /** s */
  time = 0
  isPlaying = false
  /** Playing waits while the stage is out of sight. */
  isInSight = true
  /** Length of the run, s; 0 until there is one. */
  horizon = 0
  /** Simulated seconds per real second. The stage and its controls (time.tsx) assign this and `stops` directly. */
  speed = 1
  /** Times at which playing stops, s. */
  stops: readonly number[] = []
  /**
   * The latest time that playback may advance to, s. A view that is slow to compute sets it, so as not to lag behind.
   */
  reach = (): number => Infinity
  private readonly listeners = new Set<() => void>()

  /** Whether time advances. `isPlaying` stays true while the stage is out of sight. */
  get isRunning(): boolean {
    return this.isPlaying && this.isInSight
  }

  /** @returns how to stop listening */
  listen(listener: () => void): () => void {
    this.listeners.add(listener)
    return () => void this.listeners.delete(listener)
  }

  /** Applies a change, keeps the time within the run, and notifies the listeners. */
  set(change: Partial<Pick<Clock, 'time' | 'isPlaying' | 'isInSight' | 'horizon'>>): void {
    Object.assign(this, change)
    this.time = Math.min(this.horizon, Math.max(0, this.time))
    for (const listener of this.listeners) listener()
  }

  /** Plays or pauses; at the end it starts over. */
  toggle(): void {
    this.set(
      !this.isPlaying && this.time >= this.horizon ? { time: 0, isPlaying: true } : { isPlaying: !this.isPlaying },
    )
  }

  /**
   * Pauses, and goes to the next boundary between intervals.
   * @param by intervals, negative for back
   */
  step(by: number, length: number): void {
    const place = this.time / length
    const from = by > 0 ? Math.floor(place + 1e-9) : Math.ceil(place - 1e-9)
    this.set({ time: (from + by) * length, isPlaying: false })
  }

  /**
   * Lets real time pass.
   * @param seconds of it
   */
  advance(seconds: number): void {
    const next = Math.max(this.time, Math.min(this.reach(), this.time + seconds * this.speed))
    const stop = smallest([this.horizon, ...this.stops.filter((time) => time > this.time)])
    this.set(next < stop ? { time: next } : { time: stop, isPlaying: false })
  }
}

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
