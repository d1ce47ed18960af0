import type { RandomStream, Simulation } from '../../../engine/index.ts'
import { enlarge } from '../../shared/overlay/growing.ts'
import type { ChokingPolicy, Neighbour } from '../../shared/policies/choking.ts'
import { twin } from './connections.ts'
import { type OwnChokers, ownChokers, uploader } from './own-policies.ts'
import { Role } from './peers.ts'
import type { Pieces } from './pieces.ts'
import type { Rules } from './parameters.ts'
import { Slot, Slots } from './slots.ts'
import type { Tables } from './tables.ts'
import type { Transfers } from './transfers.ts'

/** The score of a neighbour that gets no regular slot. */
const SNUBBED = -Infinity

/** Rounding tolerance: less credit than this counts as none, bit. */
const NO_CREDIT = 1

/**
 * Decides whom a peer uploads to. A leecher gives its regular slots to the neighbours it receives most from, measured
 * over the last two choke intervals, and each optimistic slot to a random other one. Only interested neighbours are
 * considered, and snubbing ones (long silent) only for optimistic slots. To choke a neighbour is to stop uploading to
 * it. A `half` is one direction of a connection, from the near peer to the far one; `half ^ 1` is the other.
 */
export class Choker extends Slots {
  /** Bits counted on a half by the last choke round and by the one before. */
  private lastMark = new Float64Array(0)
  private markBefore = new Float64Array(0)
  /** The last result of `Pieces.shared` for a half. */
  private shared = new Uint16Array(0)
  private readonly sim: Simulation
  private readonly pieces: Pieces
  private readonly transfers: Transfers
  private readonly rules: Rules
  private readonly stream: RandomStream
  private readonly own: OwnChokers | undefined
  /** The halves that `round` has chosen, and the kind of slot for each. */
  chosen = new Int32Array(16)
  chosenSlots = new Uint8Array(16)
  private chosenCount = 0
  /** Candidates for a slot and their scores: the first `found` entries. */
  private candidates = new Int32Array(16)
  private scores = new Float64Array(16)
  private found = 0
  /** Places of the candidates among which the best is, in no order: the first `listed` entries. */
  private shortlist = new Int32Array(16)
  private listed = 0

  /** @param stream breaks ties and chooses whom to serve optimistically */
  constructor(sim: Simulation, swarm: Tables, rules: Rules, stream: RandomStream) {
    super(swarm.peers, swarm.connections)
    this.sim = sim
    this.pieces = swarm.pieces
    this.transfers = swarm.transfers
    this.rules = rules
    this.stream = stream
    this.own = ownChokers(sim, swarm.peers, rules)
    this.connections.follow((capacity) => {
      for (const name of ['lastMark', 'markBefore'] as const) this[name] = enlarge(this[name], capacity)
      this.shared = enlarge(this.shared, capacity)
    })
  }

  /** A half that has just been connected: it has no history. */
  reset(half: number): void {
    this.slot[half] = Slot.none
    this.closing[half] = 0
    this.unchokedAt[half] = 0
    this.lastMark[half] = 0
    this.markBefore[half] = 0
    this.shared[half] = 0
  }

  /** A leecher has become a seed: scores now count bits sent. Marking twice resets both marks. */
  becomeSeed(peer: number): void {
    const list = this.connections.lists[peer]!
    for (let i = this.connections.degree[peer]! - 1; i >= 0; i--) this.transfers.recentlyUsed[list[i]!] = 1
    this.mark(peer)
    this.mark(peer)
  }

  /** The half that gets a slot freed between rounds; -1 if none would use it. */
  successor(peer: number, slot: Slot): number {
    const own = this.own?.(peer)
    if (own !== undefined) return this.ownSuccessor(own, peer, slot)
    this.gather(peer, false)
    if (this.found === 0) return -1
    if (slot === Slot.optimistic) return this.candidates[this.draw(this.found)]!
    if (this.takesTurns(peer)) return this.longestWaiting()
    this.score(peer)
    const best = this.nextBest()
    // If all candidates snub, a random one gets the regular slot, so that the uplink does not stay idle.
    return this.candidates[best < 0 ? this.draw(this.found) : best]!
  }

  /**
   * A choke round of `peer`.
   * @returns how many halves to serve from now on: the first entries of `chosen`, with their slots in `chosenSlots`;
   * those being served and not among them are choked
   */
  round(peer: number): number {
    const own = this.own?.(peer)
    if (own !== undefined) return this.ownRound(own, peer)
    const { peers } = this
    const regular = peers.regularSlots[peer]!
    const all = regular + peers.optimisticSlots[peer]!
    const round = peers.rounds[peer]!++
    let deserved = 0
    this.chosenCount = 0
    this.gather(peer, true)
    if (this.takesTurns(peer)) {
      this.takeTurns(all)
      deserved = regular
    } else {
      this.score(peer)
      for (; deserved < regular; deserved++) {
        const best = this.nextBest()
        if (best < 0) break
        this.take(best)
      }
      if (round % this.rules.optimisticRounds !== 0) this.keepOptimistic(all)
    }
    while (this.chosenCount < all && this.found > 0) this.take(this.draw(this.found))
    for (let i = 0; i < this.chosenCount; i++) this.chosenSlots[i] = i < deserved ? Slot.regular : Slot.optimistic
    this.mark(peer)
    return this.chosenCount
  }

  /** A peer has as many slots as its policy has filled. If that took all neighbours, it has at least the usual number. */
  private ownRound(own: ChokingPolicy, peer: number): number {
    const { peers, rules } = this
    const usual = peers.up[peer]! > 0 ? rules.regularSlots + rules.optimisticSlots : 0
    peers.rounds[peer]!++
    this.giveSlots(peer, usual)
    const offered = this.offer(peer, true)
    const chosen = usual === 0 ? [] : own.choose(offered, uploader(peers, this.pieces, peer))
    for (let i = 0; i < chosen.length; i++) {
      this.chosen[i] = this.candidates[offered.indexOf(chosen[i]!)]!
      this.chosenSlots[i] = i < rules.regularSlots ? Slot.regular : Slot.optimistic
    }
    this.giveSlots(peer, chosen.length < offered.length ? chosen.length : Math.max(chosen.length, usual))
    this.mark(peer)
    return chosen.length
  }

  private giveSlots(peer: number, count: number): void {
    const regular = Math.min(count, this.rules.regularSlots)
    this.peers.regularSlots[peer] = regular
    this.peers.optimisticSlots[peer] = count - regular
  }

  private ownSuccessor(own: ChokingPolicy, peer: number, slot: Slot): number {
    const offered = this.offer(peer, own.next === undefined)
    const halfOf = (one: Neighbour): number => this.candidates[offered.indexOf(one)]!
    if (offered.every(({ isUnchoked }) => isUnchoked)) return -1
    const shown = uploader(this.peers, this.pieces, peer)
    if (own.next !== undefined) {
      const next = own.next(offered, shown, slot === Slot.optimistic)
      return next === undefined ? -1 : halfOf(next)
    }
    const wanted = own.choose(offered, shown).map(halfOf)
    const served = this.peers.regularUsed[peer]! + this.peers.optimisticUsed[peer]!
    return served < wanted.length ? (wanted.find((half) => this.slot[half] === Slot.none) ?? -1) : -1
  }

  /**
   * Whether a peer with a free slot gives it to a neighbour that has just become interested. The built-in policies
   * always do; a user's is offered that one alone, or else all.
   */
  wants(half: number, peer: number, slot: Slot): boolean {
    const own = this.own?.(peer)
    if (own === undefined) return true
    if (own.next === undefined) return this.ownSuccessor(own, peer, slot) === half
    this.candidates[0] = half
    const shown = uploader(this.peers, this.pieces, peer)
    return own.next(this.show(1, peer), shown, slot === Slot.optimistic) !== undefined
  }

  /** Gathers the candidates, as a policy is shown them. */
  private offer(peer: number, served: boolean): Neighbour[] {
    this.gather(peer, served)
    return this.show(this.found, peer)
  }

  /** The first candidates. */
  private show(count: number, peer: number): Neighbour[] {
    const { candidates, transfers, slot, markBefore, unchokedAt } = this
    const { serial } = this.peers
    const { held } = this.pieces
    const { recentlyUsed } = transfers
    const back = this.peers.role[peer] === Role.leecher ? 1 : 0
    const snubs = back === 1 && this.rules.snubAfter < Infinity
    const isContinuous = this.rules.rateCount === 'continuous'
    // oxlint-disable-next-line unicorn/no-new-array -- a list that grows is copied twice on the way
    const shown = new Array<Neighbour>(count)
    for (let i = 0; i < count; i++) {
      const half = candidates[i]!
      const other = this.connections.receiverOf(half)
      const sent = transfers.sentSoFar(half)
      const received = transfers.sentSoFar(twin(half))
      const counted = isContinuous ? (back === 1 ? received : sent) : this.counted(half, back)
      shown[i] = {
        id: serial[other]!,
        recent: recentlyUsed[half] === 0 ? 0 : counted - markBefore[half]!,
        sent,
        received,
        held: held[other]!,
        isUnchoked: slot[half] !== Slot.none,
        isOptimistic: slot[half] === Slot.optimistic,
        unchokedAt: unchokedAt[half]!,
        isSnubbing: snubs && this.isSnubbed(half),
      }
    }
    return shown
  }

  /** A leecher has the whole file. */
  completed(peer: number): void {
    this.own?.(peer)?.ended?.(uploader(this.peers, this.pieces, peer))
  }

  /** Whether a half is among the first `count` that the last round has chosen. */
  isChosen(half: number, count: number): boolean {
    for (let i = 0; i < count; i++) if (this.chosen[i] === half) return true
    return false
  }

  /** Whether the far peer of a half, `receiver`, lacks a piece of the near one. */
  isInterested(half: number, sender: number, receiver: number): boolean {
    const { pieces, shared } = this
    const held = pieces.held[sender]!
    if (held > pieces.held[receiver]!) return true
    if (shared[half]! < held) shared[half] = pieces.shared(sender, receiver, shared[half]!)
    return shared[half]! < held
  }

  /** Whether the pairwise credit allows one more piece or block over a half. */
  affords(half: number): boolean {
    const { creditBits, pieceBits } = this.rules
    const allows = this.own?.(this.connections.senderOf(half))?.allows
    if (allows !== undefined)
      return allows((this.transfers.sentSoFar(half) - this.transfers.sentSoFar(twin(half))) / pieceBits)
    if (creditBits === Infinity || this.peers.role[this.connections.senderOf(half)] !== Role.leecher) return true
    return this.transfers.sentSoFar(half) - this.transfers.sentSoFar(twin(half)) <= creditBits - NO_CREDIT
  }

  /** Whether the far peer of a half has sent the near one, a leecher, nothing for too long. */
  private isSnubbed(half: number): boolean {
    const { piece, lastAt } = this.transfers
    return piece[twin(half)]! < 0 && this.sim.now - lastAt[twin(half)]! >= this.rules.snubAfter
  }

  private takesTurns(peer: number): boolean {
    return this.rules.seedChoking === 'round-robin' && this.peers.role[peer] !== Role.leecher
  }

  /**
   * Collects the candidates for a slot, from a random start for fairness.
   * @param served whether unchoked neighbours count too
   */
  private gather(peer: number, served: boolean): void {
    const { pieces, slot } = this
    const { neighbours, lists, degree } = this.connections
    const list = lists[peer]!
    const near = neighbours[peer]!
    const count = degree[peer]!
    this.found = this.listed = 0
    const slots = this.peers.regularSlots[peer]! + this.peers.optimisticSlots[peer]!
    if (count === 0 || slots === 0 || pieces.held[peer] === 0) return
    if (count > this.candidates.length) this.makeRoom(2 * count)
    const { candidates } = this
    const hasNoCap = this.rules.creditBits === Infinity && this.own?.(peer)?.allows === undefined
    const { have, taken, words } = pieces
    // The latest pieces are rare, so their words of the bitfields usually show one to send, without a search.
    const one = pieces.latestWord(peer, 0)
    const other = pieces.latestWord(peer, 1)
    const heldInOne = have[peer * words + one]!
    const heldInOther = have[peer * words + other]!
    let found = 0
    let at = this.draw(count)
    for (let i = 0; i < count; i++) {
      const half = list[at]!
      const neighbour = near[at]!
      if (++at === count) at = 0
      const row = neighbour * words
      const hasNews = ((heldInOne & ~taken[row + one]!) | (heldInOther & ~taken[row + other]!)) !== 0
      const isCandidate =
        hasNews && hasNoCap ? served || slot[half] === Slot.none : this.isCandidate(half, peer, neighbour, served)
      if (isCandidate) candidates[found++] = half
    }
    this.found = found
  }

  private isCandidate(half: number, sender: number, receiver: number, served: boolean): boolean {
    if (!this.isInterested(half, sender, receiver)) return false
    return this.slot[half] === Slot.none ? this.pieces.couldServe(sender, receiver) && this.affords(half) : served
  }

  /** Scores the candidates by the bits received from them (seeds: sent) since the choke round before the last. */
  private score(peer: number): void {
    const { candidates, scores, shortlist, found, markBefore } = this
    const { recentlyUsed } = this.transfers
    const back = this.peers.role[peer] === Role.leecher ? 1 : 0
    const snubs = back === 1 && this.rules.snubAfter < Infinity
    let listed = 0
    for (let i = 0; i < found; i++) {
      const half = candidates[i]!
      if (snubs && this.isSnubbed(half)) scores[i] = SNUBBED
      else if (recentlyUsed[half] === 0) scores[i] = 0
      else {
        scores[i] = this.counted(half, back) - markBefore[half]!
        if (scores[i]! > 0) shortlist[listed++] = i
      }
    }
    this.listed = listed
  }

  /** Takes the best candidate off the shortlist. @returns its place; -1 if none is left, or all snub */
  private nextBest(): number {
    const { shortlist } = this
    // Few have a positive score. The others are looked at only when those are used up.
    if (this.listed === 0) for (; this.listed < this.found; this.listed++) shortlist[this.listed] = this.listed
    if (this.listed === 0) return -1
    let best = 0
    for (let i = 1; i < this.listed; i++) if (this.beats(shortlist[i]!, shortlist[best]!)) best = i
    const place = shortlist[best]!
    shortlist[best] = shortlist[--this.listed]!
    return this.scores[place] === SNUBBED ? -1 : place
  }

  /** Compares the candidates at two places: the higher score wins, then one that is served already, then the first. */
  private beats(one: number, other: number): boolean {
    const { candidates, scores, slot } = this
    if (scores[one] !== scores[other]) return scores[one]! > scores[other]!
    const isServed = slot[candidates[one]!] !== Slot.none
    return isServed === (slot[candidates[other]!] !== Slot.none) ? one < other : isServed
  }

  private longestWaiting(): number {
    const { candidates, unchokedAt } = this
    let first = candidates[0]!
    for (let i = 1; i < this.found; i++) if (unchokedAt[candidates[i]!]! < unchokedAt[first]!) first = candidates[i]!
    return first
  }

  /** Keeps the holders of optimistic slots. */
  private keepOptimistic(limit: number): void {
    for (let i = this.found - 1; i >= 0 && this.chosenCount < limit; i--) {
      if (this.slot[this.candidates[i]!] === Slot.optimistic) this.take(i)
    }
  }

  /** Keeps all unchoked neighbours, except the one served longest if all slots are taken and another is waiting. */
  private takeTurns(limit: number): void {
    const { candidates, slot, unchokedAt, chosen } = this
    for (let i = this.found - 1; i >= 0; i--) if (slot[candidates[i]!] !== Slot.none) this.take(i)
    if (this.chosenCount < limit || this.found === 0) return
    let longest = 0
    for (let i = 1; i < this.chosenCount; i++) if (unchokedAt[chosen[i]!]! < unchokedAt[chosen[longest]!]!) longest = i
    chosen[longest] = chosen[--this.chosenCount]!
  }

  private take(at: number): void {
    const { candidates, scores, shortlist } = this
    this.chosen[this.chosenCount++] = candidates[at]!
    const last = --this.found
    candidates[at] = candidates[last]!
    scores[at] = scores[last]!
    for (let i = 0; i < this.listed; i++) if (shortlist[i] === last) shortlist[i] = at
  }

  private makeRoom(length: number): void {
    this.candidates = new Int32Array(length)
    this.scores = new Float64Array(length)
    this.shortlist = new Int32Array(length)
    this.chosen = new Int32Array(length)
    this.chosenSlots = new Uint8Array(length)
  }

  /** Records the bit counts at this round, so that scores cover only the last two intervals. */
  private mark(peer: number): void {
    const { lastMark, markBefore } = this
    const { recentlyUsed, piece } = this.transfers
    const list = this.connections.lists[peer]!
    const counted = this.peers.role[peer] === Role.leecher ? 1 : 0
    for (let i = this.connections.degree[peer]! - 1; i >= 0; i--) {
      const half = list[i]!
      if (recentlyUsed[half] === 0) continue
      const before = lastMark[half]!
      const now = this.counted(half, counted)
      markBefore[half] = before
      lastMark[half] = now
      if (now === before && piece[half ^ counted]! < 0) recentlyUsed[half] = 0
    }
  }

  /** Basis of a neighbour's score: bits received from it (`back` = 1) or, for a seed, sent to it. */
  private counted(half: number, back: number): number {
    if (this.rules.rateCount === 'continuous') return this.transfers.sentSoFar(half ^ back)
    return back === 1 ? this.transfers.delivered[twin(half)]! : this.transfers.begun[half]!
  }

  private draw(count: number): number {
    return count === 1 ? 0 : this.stream.integer(0, count - 1)
  }
}
