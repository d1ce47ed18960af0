/** A symptom in the time series of a metric, which `meanwhile explain` reports. */
export interface Sign {
  /** When it holds: above or below a value, or at a multiple of its usual level. */
  readonly above?: number
  readonly below?: number
  readonly timesUsual?: number
  /** What has happened then, as a sentence without its stop: `all servers are busy`. */
  readonly says: string
}

/** Signs by metric. */
export type Signs<Name extends string = string> = { readonly [K in Name]?: Sign }
