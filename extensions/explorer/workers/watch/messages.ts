import {
  LatencyNetwork,
  Link,
  type MessageFate,
  type MessageObserver,
  type Simulation,
} from '../../../../engine/index.ts'
import type { Nodes } from '../../../../models/framework/model/spectator.ts'
import { getOrInsert } from '../../../../models/framework/values/maps.ts'
import { messageSize, type MessagesShown } from '../protocol.ts'

/** Messages that are remembered. */
const most = 16_384

/** With more hosts than this, a study's network is left to its map and its sequence diagrams. */
const mostHosts = 12

const fates: readonly MessageFate[] = ['arrives', 'lost', 'refused']

/**
 * Keeps the latest network messages of a run in a ring buffer, for drawing. Each sender or receiver gets a lane: its
 * line in a sequence diagram.
 */
export class Messages implements MessageObserver {
  private readonly sim: Simulation
  private readonly records = new Float64Array(most * messageSize)
  private count = 0
  private followed = 0
  /** The index of each lane, by its name. */
  private readonly lanes = new Map<string, number>()
  /** For each carrier (a link or a network), the lanes of its ends or hosts, by their numbers. */
  private readonly ends = new Map<object, readonly number[]>()
  /** The nodes of an overlay, if the model shows them; set by watched-run.ts. Messages then go between nodes. */
  nodes: Nodes | undefined
  /** The roles of the study's network, if it has one; set likewise. */
  roles: readonly { readonly name: string; readonly count: number }[] = []

  constructor(sim: Simulation) {
    this.sim = sim
    sim.messageObserver = this
  }

  message(carrier: object, from: number, to: number, sentAt: number, arrivesAt: number, fate: MessageFate): void {
    // A run can create a carrier at any time.
    if (!this.ends.has(carrier)) this.look()
    const ends = this.ends.get(carrier)!
    this.note(ends[from]!, ends[to]!, sentAt, arrivesAt, fates.indexOf(fate))
  }

  /** @param what 0: arrives, 1: is lost on the way, 2: never leaves */
  note(from: number, to: number, sentAt: number, arrivesAt: number, what = 0): void {
    this.records.set([sentAt, arrivesAt, from, to, what], (this.count++ % most) * messageSize)
  }

  /** Assigns lanes to the ends of the carriers created since the last call. */
  look(): void {
    const { carriers } = this.sim
    for (; this.followed < carriers.length; this.followed++) {
      const one = carriers[this.followed]!
      const names = one instanceof Link ? endsOf(one.name, carriers) : this.hostsOf(one)
      const lanes = names.map((name) => getOrInsert(this.lanes, name, () => this.lanes.size))
      this.ends.set(one, lanes)
    }
  }

  /** The names of the hosts of a network: by their roles, or else numbered after the lanes so far. */
  private hostsOf(carrier: object): string[] {
    if (!(carrier instanceof LatencyNetwork)) return []
    const named = this.roles.flatMap(({ name, count }) =>
      Array.from({ length: count }, (_, i) => (count === 1 ? name : `${name}[${i}]`)),
    )
    if (this.lanes.size === 0 && named.length === carrier.hosts) return named
    return Array.from({ length: carrier.hosts }, (_, host) => `host ${this.lanes.size + host}`)
  }

  get isEmpty(): boolean {
    return this.count === 0 && this.lanes.size === 0 && this.nodes === undefined
  }

  /** The messages that were in flight at or after the time `from`, s. */
  shown(from: number): MessagesShown {
    const { nodes, records } = this
    const found = new Float64Array(Math.min(this.count, most) * messageSize)
    let length = 0
    for (let i = Math.max(0, this.count - most); i < this.count; i++) {
      const at = (i % most) * messageSize
      if (records[at + 1]! < from) continue
      found.set(records.subarray(at, at + messageSize), length)
      length += messageSize
    }
    const hasLanes = nodes === undefined && (this.roles.length === 0 || this.lanes.size <= mostHosts)
    return { lanes: hasLanes ? [...this.lanes.keys()] : [], messages: found.slice(0, length) }
  }
}

/** From where to where a link goes, by its name: `a->b`, or `to server` where another one goes `to clients`. */
function endsOf(name: string, carriers: readonly object[]): readonly [from: string, to: string] {
  const [from, to] = name.split('->')
  if (to !== undefined) return [from!, to]
  const isBack = (one: object): one is Link => one instanceof Link && one.name !== name && one.name.startsWith('to ')
  const back = carriers.find(isBack)
  if (name.startsWith('to ') && back !== undefined) return [back.name.slice(3), name.slice(3)]
  return [`into ${name}`, `out of ${name}`]
}
