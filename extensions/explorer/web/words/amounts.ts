import { figure, inFull, quantity } from '../../../../analysis/chart/amounts.ts'

export * from '../../../../analysis/chart/amounts.ts'

/** `120/s`; what is rare in a unit in which it can be told: `12/h`. */
export function rate(perSecond: number, digits = 3): string {
  if (perSecond === 0 || perSecond >= 0.1) return `${figure(perSecond, digits)}/s`
  return perSecond >= 1 / 60 ? `${figure(perSecond * 60, 2)}/min` : `${figure(perSecond * 3600, 2)}/h`
}

/** A share on a meter, which changes too fast for decimals to be read. */
export const wholePerCent = (share: number): string => `${Math.round(share * 100)}\u00A0%`

/** A share as it was set. */
export const exactPerCent = (share: number): string => `${inFull(share * 100)}\u00A0%`

const hour = 3600
const day = 24 * hour
const year = 365 * day

/** `40 ms`, `5 min`. */
export function duration(seconds: number, digits = 3): string {
  if (seconds >= hour) return `${figure(seconds / hour, digits)}\u00A0h`
  return seconds >= 120 ? `${figure(seconds / 60, digits)}\u00A0min` : quantity(seconds, 's', digits)
}

/** A speed of playback, given in simulated seconds per real second: `18 times slower`, `real time`. */
export function speedText(speed: number): string {
  if (speed === 1) return 'real time'
  return speed < 1 ? `${figure(1 / speed, 2)} times slower` : `${figure(speed, 2)} times faster`
}

/** As many decimals as tell apart the times within a span of seconds. */
const decimalsIn = (span: number): number => Math.min(9, Math.max(0, 3 - Math.floor(Math.log10(span || 1))))

/**
 * A running time, whose width stays the same.
 * @param span seconds that can be seen
 */
export const clockText = (time: number, span: number): string => `${time.toFixed(decimalsIn(span))} s`

/** A time in a run: in seconds where the run is short, otherwise as `5 min 10 s` or `2 h 5 min`, and in days or years. */
export function timeText(time: number, horizon: number): string {
  if (horizon < 0.1) return quantity(time, 's')
  if (horizon <= 300 || time < 59.5) return `${Number(time.toFixed(decimalsIn(horizon)))} s`
  if (horizon > 3 * year) return `${figure(time / year)} y`
  if (horizon > 3 * day) return `${figure(time / day)} d`
  const [count, large, small] = time < 3599.5 ? [Math.round(time), 'min', 's'] : [Math.round(time / 60), 'h', 'min']
  return `${Math.floor(count / 60)} ${large}${count % 60 === 0 ? '' : ` ${count % 60} ${small}`}`
}
