const format = new Intl.NumberFormat('en-GB', { maximumFractionDigits: 6 })

/** `5,540`, rounded to some significant digits. */
export const count = (value: number, digits = 3): string => format.format(Number(value.toPrecision(digits)))

/** `1 server`, `12 servers`. */
export const counted = (value: number, one: string, many = `${one}s`): string =>
  `${format.format(value)} ${value === 1 ? one : many}`

/** `120/s`; what is rare in a unit in which it can be told: `12/h`. */
export function rate(perSecond: number, digits = 3): string {
  if (perSecond === 0 || perSecond >= 0.1) return `${count(perSecond, digits)}/s`
  return perSecond >= 1 / 60 ? `${count(perSecond * 60, 2)}/min` : `${count(perSecond * 3600, 2)}/h`
}

/** `40 ms`, `5 min`. The space does not break. */
export function duration(seconds: number, digits = 3): string {
  if (seconds >= 3600) return `${count(seconds / 3600, digits)}\u00A0h`
  if (seconds >= 120) return `${count(seconds / 60, digits)}\u00A0min`
  return seconds >= 1 || seconds === 0 ? `${count(seconds, digits)}\u00A0s` : `${count(seconds * 1000, digits)}\u00A0ms`
}

/** `40 %` of 0.4, as measured. */
export const percent = (share: number): string => `${Math.round(share * 100)}\u00A0%`

/** `0.5 %` of 0.005, as set. */
export const exactPercent = (share: number): string => `${count(share * 100, 4)}\u00A0%`
