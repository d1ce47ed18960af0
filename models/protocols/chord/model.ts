/**
 * Chord, after the pseudocode of its paper. A key belongs to its successor on a circle of identifiers. Each node keeps
 * a list of its successors and a table of fingers, and repairs both periodically. Lookups are iterative: the origin
 * asks one node after the other.
 */
import type { ProcessBody } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { type Address, liveNodes, Node, nodes } from '../../framework/protocols/index.ts'
import { declaration } from './declaration.ts'
import { bits, type Entry, fingerStart, isBetween, isUpTo, lastBetween, Ring, size, without } from './ring.ts'

export default defineModel({
  name: 'protocols/chord',
  ...declaration,
  build(sim, p, network) {
    type Peer = Entry<Address<Member>>

    /**
     * A node's answer to one step of a lookup.
     * - A list: the lookup is done, and these are the owners of the key.
     * - One peer: the lookup goes on there.
     * - undefined: a dead end, since the node knows no successor but silent ones.
     */
    type StepAnswer = Peer[] | Peer | undefined

    /** The result of a lookup. One that has failed has no owners and no hops. */
    interface Found {
      /** The successor list of the predecessor of the key. */
      readonly owners: Peer[]
      readonly hops?: number
      /** The nodes that were asked in vain. */
      readonly silent: Peer[]
    }

    class Member extends Node {
      me: Peer = ring.entries[this.address.index]!
      predecessor: Peer | undefined = undefined
      /** Empty while the node is not on the ring. */
      successors: Peer[] = []
      fingers = Array<Peer>(bits).fill(this.me)
      /** The index of the finger that was fixed last, not of the one to come. The name is the paper's. */
      next = 0;

      override *start() {
        if (sim.now === 0 && p.joinPhase === 0) this.#setConvergedTables()
        else {
          const joinsAt = (p.joinPhase * this.address.index) / p.nodes
          yield* sim.delay(Math.max(0, joinsAt - sim.now))
        }
        if (this.successors.length === 0) yield* this.stabilise()
        this.every(p.stabilisePeriod, () => this.stabilise())
        this.every(p.stabilisePeriod, () => this.checkPredecessor())
        this.every(p.fingerPeriod, () => this.fixFinger())
        this.arrivals(p.arrivalRate, () => this.operation('lookup', this.lookUp(this.#randomKey())))
      }

      #setConvergedTables(): void {
        const { predecessor, successors, fingers } = ring.converged(this.me.id, p.successors)
        this.predecessor = predecessor
        this.successors = successors
        this.fingers = fingers
      }

      #randomKey(): number {
        return this.random.integer(0, size - 1)
      }

      // Lookups

      /** One step of a lookup: the successor list if the key is in (n, successor], or else the closest preceding node. */
      step(key: number, silent: Peer[]): StepAnswer {
        const successors = without(this.successors, silent)
        const successor = successors[0]
        if (successor === undefined) return undefined
        if (isUpTo(key, this.me.id, successor.id)) return successors
        const finger = lastBetween(this.fingers, successor.id, key, silent) ?? successor
        return lastBetween(successors, finger.id, key, silent) ?? finger
      }

      /**
       * Asks node after node for a step. After a time-out or a dead end, the node before is asked for its next best.
       * @param path the nodes that the lookup has reached; the last is asked next
       * @param silent the nodes to avoid
       */
      *findSuccessor(key: number, path = [this.me], silent: Peer[] = []): ProcessBody<Found> {
        while (path.length > 0) {
          const asked = path.at(-1)!
          const answer: StepAnswer =
            asked === this.me
              ? this.step(key, silent)
              : yield* this.call(asked.address, 'step', key, silent).orElse(undefined)
          if (Array.isArray(answer)) return { owners: answer, hops: path.length - 1, silent }
          if (answer === undefined) {
            path.pop()
            silent = [...silent, asked]
          } else path.push(answer)
        }
        return { owners: [], silent }
      }

      // Maintenance

      /** Looks up its own identifier through a random node of the ring. The first node is its own successor. */
      *join(): ProcessBody {
        const known = ring.owner(this.#randomKey(), isOnRing) ?? this.me
        // The path begins at `known`. The lookup avoids this node, which others may still list from before a restart.
        const { owners } = yield* this.findSuccessor(this.me.id, [known], [this.me])
        this.successors = owners.length > 0 ? owners : [known]
      }

      /** Asks its first live successor for that node's predecessor x, which may be a closer successor, and for its list. */
      *stabilise(): ProcessBody {
        if (this.successors.length === 0) yield* this.join()
        while (this.successors.length > 0) {
          const successor = this.successors[0]!
          const reply = yield* this.call(successor.address, 'neighbours').orElse(undefined)
          if (reply === undefined) {
            this.successors = without(this.successors, [successor])
            continue
          }
          const [x, itsSuccessors] = reply
          const closer = x !== undefined && isBetween(x.id, this.me.id, successor.id) ? [x] : []
          this.successors = [...closer, successor, ...itsSuccessors].slice(0, p.successors)
          this.send(this.successors[0]!.address, 'notify', this.me)
          return
        }
      }

      neighbours(): [predecessor: Peer | undefined, successors: Peer[]] {
        return [this.predecessor, this.successors]
      }

      /** A peer thinks that it may be the predecessor. */
      notify(peer: Peer): void {
        const { predecessor } = this
        if (predecessor === undefined || isBetween(peer.id, predecessor.id, this.me.id)) this.predecessor = peer
      }

      *checkPredecessor(): ProcessBody {
        const asked = this.predecessor
        if (asked === undefined) return
        const reply = yield* this.call(asked.address, 'neighbours').orElse(undefined)
        // Another node may have become the predecessor meanwhile.
        if (reply === undefined && this.predecessor === asked) this.predecessor = undefined
      }

      /** Refreshes one finger. They take turns, from the farthest to the nearest. */
      *fixFinger(): ProcessBody {
        this.next = (this.next + bits - 1) % bits
        const finger = this.next
        const { owners } = yield* this.findSuccessor(fingerStart(this.me.id, finger))
        this.fingers[finger] = owners[0] ?? this.me
      }

      // Measurement

      /** Runs `findSuccessor` and records its metrics. A lookup is right if the first live node it finds owns the key. */
      *lookUp(key: number): ProcessBody {
        const { owners, hops, silent } = yield* this.findSuccessor(key)
        const owner = owners.find(isOnRing)
        const isRight = owner !== undefined && owner === ring.owner(key, isOnRing)
        if (hops !== undefined) meanHops.record(hops)
        timeouts.record(silent.length)
        wrongShare.record(isRight ? 0 : 1)
      }
    }

    function isOnRing(peer: Peer): boolean {
      const [node] = liveNodes(network, [peer.address])
      return node !== undefined && node.successors.length > 0
    }

    const ring: Ring<Address<Member>> = new Ring(nodes(network, 'nodes', Member), sim.stream('ids'))
    const meanHops = sim.tally('hops')
    const timeouts = sim.tally('timeouts')
    const wrongShare = sim.tally('wrong')
    return () => ({ meanHops, timeouts, wrongShare })
  },
})
