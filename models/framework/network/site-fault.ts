/** A fault of a network, as plain data. The copies that `new model --from` makes include this file, so it imports only types of the engine. */
import type { Duration, Targets } from '../../../engine/index.ts'

export type Names = readonly string[]

/** A fault of hosts, of links, or of the messages between hosts. The fields without a comment are as in a `Fault`. */
export interface SiteFault {
  readonly kind: 'partition' | 'link' | 'delay' | 'loss' | 'crash' | 'churn' | 'pause' | 'slow'
  readonly role?: string
  readonly sites?: Names
  /** Indices among the hosts that `role` and `sites` select, counted from 0. */
  readonly hosts?: Targets
  /** A field or getter of a node. */
  readonly where?: string
  readonly pick?: number | { readonly share: number }
  /** Groups of sites or roles. `from` and `to` also name sites or roles. */
  readonly groups?: readonly (Names | 'rest')[]
  readonly oneWay?: boolean
  /** For a crash: false if the hosts refuse connections meanwhile, as after the crash of a process. */
  readonly silent?: boolean
  readonly between?: Names
  readonly from?: Names
  readonly to?: Names
  /** The time of a delay, or the factor by which a processor is slow. */
  readonly by?: Duration
  readonly probability?: number
  readonly at?: number
  readonly for?: Duration
  readonly every?: Duration
  readonly up?: Duration
  readonly down?: Duration
  readonly start?: 'up' | 'steady'
  readonly name?: string
}

/** Whether a fault takes hosts down. */
export const isOfMachines = ({ kind }: SiteFault): boolean => kind === 'crash' || kind === 'churn'

/** Whether a fault changes the speed of hosts. */
export const isOfSpeed = ({ kind }: SiteFault): boolean => kind === 'pause' || kind === 'slow'

/** Whether a fault can cut or delay the path of a transfer. */
export const isOfPaths = ({ kind }: SiteFault): boolean => kind === 'partition' || kind === 'link' || kind === 'delay'

/** The fields that choose hosts. */
export const choice = ['role', 'sites', 'hosts', 'where', 'pick'] as const

/** Whether a fault strikes chosen hosts, and not groups, a link between sites, or all messages. */
export const choosesHosts = (fault: SiteFault): boolean =>
  isOfMachines(fault) || isOfSpeed(fault) || choice.some((field) => fault[field] !== undefined)

/** Whether a fault is written so as not to happen, as the first level of a sweep is. */
export const isInert = ({ pick, for: length }: Pick<SiteFault, 'pick' | 'for'>): boolean =>
  length === 0 || (typeof pick === 'object' ? pick.share : pick) === 0
