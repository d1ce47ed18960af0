import { LatencyNetwork, Link, type MessageFate, type MessageObserver, type Simulation } from '../../../engine/index.ts'
import type { Nodes } from '../../../models/contract/model/spectator.ts'
import { messageSize, type MessagesShown } from '../protocol.ts'

/** Messages that are remembered. */
const most = 16_384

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
  /** The name of each lane, by its index. */
  private readonly lanes: string[] = []
  /** For each carrier (a link or a network), the lanes of its ends or hosts, by their numbers. */
  private readonly ends = new Map<object, readonly number[]>()
  /** The nodes of an overlay, if the model shows them; set by watched-run.ts. Messages then go between nodes. */
  nodes: Nodes | undefined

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
      const names = one instanceof Link ? endsOf(one.name, carriers) : hostsOf(one, this.lanes.length)
      const lanes = names.map((name) => this.lane(name))
      this.ends.set(one, lanes)
    }
  }

  private lane(name: string): number {
    const known = this.lanes.indexOf(name)
    return known < 0 ? this.lanes.push(name) - 1 : known
  }

  get isEmpty(): boolean {
    return this.count === 0 && this.lanes.length === 0 && this.nodes === undefined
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
    return { lanes: nodes === undefined ? this.lanes : [], messages: found.slice(0, length) }
  }
}

/** The hosts of a network, numbered from `first` on. */
const hostsOf = (carrier: object, first: number): string[] =>
  Array.from({ length: carrier instanceof LatencyNetwork ? carrier.hosts : 0 }, (_, host) => `host ${first + host}`)

/** From where to where a link goes, by its name: `a->b`, or `to server` where another one goes `to clients`. */
function endsOf(name: string, carriers: readonly object[]): readonly [from: string, to: string] {
  const [from, to] = name.split('->')
  if (to !== undefined) return [from!, to]
  const isBack = (one: object): one is Link => one instanceof Link && one.name !== name && one.name.startsWith('to ')
  const back = carriers.find(isBack)
  if (name.startsWith('to ') && back !== undefined) return [back.name.slice(3), name.slice(3)]
  return [`into ${name}`, `out of ${name}`]
}
