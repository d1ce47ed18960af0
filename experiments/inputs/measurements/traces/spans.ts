/** Where a process runs, as far as that is known. */
export type Identity = Partial<Record<'cluster' | 'namespace' | 'workload' | 'pod' | 'container', string | undefined>>

/** What spans have in common. No other text of a trace is kept. */
export interface Operation {
  readonly service: string
  /** Without ids or values: `GET /cart/{id}`, `shop.Cart/AddItem`, `SELECT orders`. */
  readonly name: string
  /** Undefined if the file does not say. */
  readonly kind: 'server' | 'client' | 'producer' | 'consumer' | 'internal' | undefined
  /** What a client or a producer calls, if it says so: a service, a host, a database or a broker. */
  readonly peer: string | undefined
  /** The address of that peer. */
  readonly host?: string | undefined
  readonly isDatabase: boolean
}

/** A process that wrote spans. */
export interface Instance extends Identity {
  readonly service: string
  /** Its `service.namespace` and `deployment.environment`. */
  readonly environment: string
  /** Whether the spans name it. If not, it stands for all copies of its service. */
  readonly isNamed: boolean
  /** As in `telemetry.sdk.language`. */
  readonly language: string | undefined
}

/** The bits of `Spans.flags`. `follows`: its parent does not wait for it. */
export const spanFlags = { failed: 1, resent: 2, follows: 4 } as const

/** Spans as columns, in the order of their files. A span may occur twice, and its parent may be missing. */
export interface Spans {
  /** As people call it: `OTLP JSON`. */
  readonly format: string
  readonly count: number
  readonly traceCount: number
  /** The number of its trace, from 0. */
  readonly trace: Uint32Array
  /** Hashes above 0; the parent of a root is 0. */
  readonly id: Float64Array
  readonly parent: Float64Array
  /** Seconds since `origin`, by the clock of its instance. */
  readonly start: Float64Array
  readonly duration: Float64Array
  /** Indices into `operations` and `instances`. */
  readonly operation: Uint32Array
  readonly instance: Uint32Array
  readonly flags: Uint8Array
  /** The probability with which it was sampled; 0 if it does not say. */
  readonly probability: Float32Array
  /** Seconds since 1970. */
  readonly origin: number
  readonly operations: readonly Operation[]
  readonly instances: readonly Instance[]
  /** What was left out or assumed, a sentence each. */
  readonly notes: readonly string[]
}
