import type { Settings } from './parameters.ts'

/** Returns the number of servers to request, given the number running and the number that the metric calls for. */
export type Controller = (running: number, needed: number) => number

/** A new controller for each run, because most keep their last output as state. */
export function controllerOf(p: Settings): Controller {
  let ordered = p.start / p.plantGain
  const within = (order: number): number => Math.min(p.max, Math.max(p.min, order))
  switch (p.controller) {
    case 'proportional':
      return (running, needed) => within(p.gain * (needed - running))
    case 'integral':
      return (running, needed) => (ordered = within(ordered + p.integralGain * (needed - running)))
    case 'pi':
      return (running, needed) => {
        const missing = needed - running
        ordered = within(ordered + p.integralGain * missing)
        return within(ordered + p.gain * missing)
      }
    case 'hpa':
      return (running, needed) => {
        const isNear = Math.abs(needed - running) <= (p.tolerance + 1e-9) * running
        // The tolerance keeps (0.1 + 0.2) / 0.3 from being rounded up to two servers.
        return (ordered = isNear ? ordered : within(Math.ceil(needed - 1e-9)))
      }
    case 'threshold':
      return (running, needed) => {
        const change = needed > running ? 1 : needed < (1 - p.tolerance) * running ? -1 : 0
        return (ordered = within(ordered + change))
      }
  }
}
