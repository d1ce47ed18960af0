import { type SearchContext, enlarge, type Reversal } from './enlarge.ts'
import { Evidence, type Trial } from './evidence.ts'
import { OpenDesigns } from './open-designs.ts'
import type { SearchQuestion } from './question.ts'
import { fewestForAnswer, type Steps } from './sequential-test.ts'
import type { Design, Space } from './space.ts'

/** A search ends early when it has simulated, examined, or left undecided so many designs. */
export const searchLimits = { simulated: 3000, examined: 50_000, undecided: 4 }

/** Designs of equal cost that are compared for the answer. */
const mostTies = 20

/**
 * The search for the cheapest design of one space. A design is one level on each axis, such as a number of servers for
 * each part. A higher level of an ordered axis is assumed to be no worse, so a design that fails rules out those below
 * it: all that differ only by lower levels of such axes. "Seems" marks a guess, from a formula or a few runs.
 *
 * It takes the cheapest design that is not ruled out. If that seems to miss the objective, the test is made on the
 * largest design above it that seems to miss it too. The first that meets the objective is the answer.
 */
export class Search implements SearchContext {
  readonly space: Space
  readonly evidence: Evidence
  /** Designs that are shown to fail, and rule out those below them. */
  readonly failures: Trial[] = []
  /** Where more turned out to be worse. */
  readonly reversals: Reversal[] = []
  /** Undefined if no design is shown to meet the objective. */
  answer: Trial | undefined
  /** Present if the search ended at its limit: no design is ruled out from this cost on. */
  stoppedAt: number | undefined
  #open: OpenDesigns
  #hasScouted = false
  /** Axes on which more turned out to be worse. */
  readonly #reversed = new Set<number>()
  readonly #descended = new Set<Trial>()

  constructor(question: SearchQuestion, space: Space) {
    this.space = space
    this.evidence = new Evidence(question, space)
    this.#open = this.#reopened()
  }

  get trials(): Trial[] {
    return [...this.evidence.trials.values()]
  }

  /** Designs that cost less than the answer, and of which nothing is known. */
  get leftOpen(): Trial[] {
    const isOpen = ({ verdict, cost }: Trial): boolean =>
      (verdict === 'undecided' || verdict === 'error') && cost < (this.answer?.cost ?? Infinity)
    return this.trials.filter((trial) => isOpen(trial) && this.failureAbove(trial) === undefined)
  }

  /** Whether it has an answer, and has ruled out everything cheaper. */
  get isSettled(): boolean {
    return this.answer !== undefined && this.stoppedAt === undefined && this.leftOpen.length === 0
  }

  *run(): Steps {
    for (;;) {
      const found = yield* this.#cheapest()
      const known = this.reversals.length
      this.answer = yield* this.#audited(found)
      if (this.stoppedAt !== undefined) return
      const isReordered = this.reversals.length > known
      const hasGrown =
        !isReordered &&
        (this.answer === undefined ? yield* growWhileItHelps(this) : growBelow(this.space, this.answer, this.#reversed))
      if (!isReordered && !hasGrown) return
      this.#open = this.#reopened()
      this.#hasScouted = false
    }
  }

  *isReversed(pair: Reversal): Steps<boolean> {
    const { larger, smaller } = pair
    // The order of an axis on which they differ has been given up already.
    if (!this.space.covers(larger.design, smaller.design)) return true
    if (!(yield* this.evidence.isWorse(larger, smaller))) return false
    for (const [i, level] of larger.design.entries()) {
      if (level === smaller.design[i]) continue
      this.space.isOrdered[i] = false
      this.#reversed.add(i)
      shrink(this.space, i, [smaller, ...this.evidence.hopeful().slice(0, 1)])
    }
    this.reversals.push(pair)
    this.#open = this.#reopened()
    return true
  }

  /** The cheaper designs that differ from one by a single step. */
  neighboursOf({ design, cost }: Trial): Trial[] {
    const steps = design.flatMap((level, i) =>
      [level - 1, level + 1].filter((to) => to >= 0 && to < this.space.counts[i]!).map((to) => design.with(i, to)),
    )
    return steps.filter((step) => this.space.costOf(step) < cost).map((step) => this.evidence.at(step))
  }

  /** The failure that rules out a design. */
  failureAbove({ design }: Trial): Trial | undefined {
    return this.failures.find((failure) => this.space.covers(failure.design, design))
  }

  *#cheapest(): Steps<Trial | undefined> {
    const { evidence } = this
    for (let steps = 0; ; steps++) {
      const [design] = this.#open.cheapest(1)
      if (design === undefined) return undefined
      const first = evidence.at(design)
      if (this.#isAtLimit(steps)) {
        this.stoppedAt = first.cost
        return undefined
      }
      yield* evidence.guess(first)
      if (!first.fails && first.verdict !== 'open' && first.verdict !== 'meets') continue
      const ceiling = yield* this.#ceiling(first)
      const candidate = ceiling?.cost === first.cost ? yield* this.#bestOfTies() : undefined
      if (candidate === undefined) yield* this.#refute(first, ceiling)
      else if (candidate.isConfirmed) return candidate
      else yield* candidate.advance()
    }
  }

  /** The cheapest open design that seems to meet the objective; ties go to the largest margin in the first look. */
  *#bestOfTies(): Steps<Trial | undefined> {
    const { evidence } = this
    let best: { trial: Trial; excess: number } | undefined
    for (const trial of this.#open.cheapest(mostTies).map((design) => evidence.at(design))) {
      if ((yield* evidence.guess(trial)) <= 0 && trial.looked === undefined) yield* trial.advance()
      if (evidence.excess(trial) > 0 || (trial.verdict !== 'open' && trial.verdict !== 'meets')) continue
      const excess = evidence.excessIn(trial, 0, 3)
      if (best === undefined || excess < best.excess) best = { trial, excess }
    }
    return best?.trial
  }

  /** Takes one step towards ruling out a design that seems to miss the objective. */
  *#refute(first: Trial, ceiling: Trial | undefined): Steps {
    const { space, evidence } = this
    const enlarged = yield* enlarge(this, first, ceiling)
    if (enlarged === undefined) return
    const { largest, needed } = enlarged
    if (!largest.fails) yield* largest.advance()
    if (largest.overload !== undefined) yield* evidence.guess(largest)
    // The cheaper design may be much easier to decide.
    if (needed.verdict === 'open' && largest.runs.length > Math.max(fewestForAnswer, 4 * needed.runs.length))
      yield* needed.advance()
    if (!largest.fails) return
    // Halfway back on each axis: a good level between two bad ones would be ruled out unseen.
    if (!evidence.seemsOverloaded(largest))
      for (const [i, level] of largest.design.entries()) {
        const smaller = evidence.at(largest.design.with(i, Math.floor((first.design[i]! + level) / 2)))
        if (smaller === largest || !space.isOrdered[i] || evidence.seemsOverloaded(smaller)) continue
        yield* smaller.run(1)
        yield* evidence.guess(smaller)
        yield* this.isReversed({ larger: largest, smaller })
      }
    if (space.isOrdered.includes(true) && !this.failures.includes(largest)) this.failures.push(largest)
  }

  /** The cheapest design that seems to meet the objective, after a local search and a few replications. */
  *#ceiling(first: Trial): Steps<Trial | undefined> {
    const { evidence } = this
    const isOpen = (trial: Trial): boolean => trial.cost >= first.cost && this.failureAbove(trial) === undefined
    if (evidence.seemsOverloaded(first)) return undefined
    for (;;) {
      const best = evidence.hopeful().find(isOpen)
      if (best === undefined) {
        if (this.#hasScouted) return undefined
        this.#hasScouted = true
        yield* scout(this, first)
      } else if (best.cost === first.cost) return best
      else if (!this.#descended.has(best)) {
        this.#descended.add(best)
        yield* descend(this, best, isOpen)
      } else if (best.verdict === 'open' && (best.looked?.count ?? 0) < 6) {
        yield* best.advance()
        yield* evidence.guess(best)
      } else return best
    }
  }

  /** Tries the cheaper neighbours of an answer, and decides every cheaper design that seems to meet the objective although it is ruled out. */
  *#audited(found: Trial | undefined): Steps<Trial | undefined> {
    const { evidence } = this
    for (let answer = found; ;) {
      for (const neighbour of answer === undefined ? [] : this.neighboursOf(answer)) {
        if (!evidence.seemsOverloaded(neighbour)) yield* neighbour.run(1)
        yield* evidence.guess(neighbour)
      }
      const isRival = ({ cost, runs }: Trial): boolean =>
        cost < (answer?.cost ?? Infinity) && (runs.length > 0 || this.stoppedAt !== undefined)
      const rival = evidence.hopeful().find(isRival)
      if (rival === undefined) return answer
      while (!rival.isConfirmed && rival.verdict !== 'undecided' && evidence.excess(rival) <= 0) yield* rival.advance()
      if (!rival.isConfirmed) continue
      answer = rival
      const larger = this.failureAbove(rival)
      if (larger !== undefined && (yield* this.isReversed({ larger, smaller: rival }))) return answer
    }
  }

  #isAtLimit(steps: number): boolean {
    if (this.evidence.trials.size > searchLimits.examined) return true
    // The checks below go through all trials, so with many trials they are made at every 100th step only.
    if (steps % 100 !== 0 && this.evidence.trials.size > 1000) return false
    // If the runs cannot show that these meet the objective, they will hardly show it of the next.
    const { leftOpen } = this
    const hopeful = leftOpen.filter((trial) => this.evidence.excess(trial) <= 0)
    if (hopeful.length >= searchLimits.undecided || leftOpen.length >= 5 * searchLimits.undecided) return true
    return steps % 100 === 0 && this.trials.filter(({ runs }) => runs.length > 0).length > searchLimits.simulated
  }

  #reopened(): OpenDesigns {
    return new OpenDesigns(this.space, this.failures, (design) => {
      const trial = this.evidence.trials.get(design.join())
      if (trial === undefined) return false
      // Without an ordered axis a failure rules out nothing else.
      if (trial.fails) return !this.space.isOrdered.includes(true)
      return trial.verdict !== 'open' && trial.verdict !== 'meets'
    })
  }
}

/** Looks for any design that seems to meet the objective, by raising all ordered axes together in growing steps. */
function* scout({ space, evidence }: SearchContext, { design }: Trial): Steps {
  const { isOrdered, top } = space
  for (let step = 1, before = design; ; step *= 2) {
    const next: Design = design.map((level, i) => (isOrdered[i] ? Math.min(top[i]!, level + step) : level))
    if (next.join() === before.join() || (yield* evidence.guess(evidence.at(next))) <= 0) return
    before = next
  }
}

/**
 * Goes from a design that seems to meet the objective to cheaper ones that seem to: less on one axis, or less on one and more on another.
 * The cheaper the design that it finds, the fewer designs have to be ruled out.
 * @param isOpen whether a design is not ruled out
 */
function* descend({ space, evidence }: SearchContext, start: Trial, isOpen: (trial: Trial) => boolean): Steps {
  let best = start
  function* improves(design: Design): Steps<boolean> {
    const trial = evidence.at(design)
    if (trial.cost >= best.cost || !isOpen(trial) || (yield* evidence.guess(trial)) > 0) return false
    best = trial
    return true
  }
  const axes = [...start.design.keys()].filter((i) => space.isOrdered[i])
  for (let before: Trial | undefined; before !== best;) {
    before = best
    for (const i of axes) {
      if (best.design[i] === 0 || !(yield* improves(best.design.with(i, best.design[i]! - 1)))) continue
      for (let low = 0; low < best.design[i]!;) {
        const middle = Math.floor((low + best.design[i]!) / 2)
        if (!(yield* improves(best.design.with(i, middle)))) low = middle + 1
      }
    }
    for (const [less, more] of axes.flatMap((i) => axes.filter((j) => j !== i).map((j) => [i, j] as const))) {
      if (best.design[less] === 0) continue
      const lowered = best.design.with(less, best.design[less]! - 1)
      yield* improves(lowered.with(more, space.highestBelow(lowered, more, best.cost)))
    }
  }
}

const doubled = ({ axes, counts }: Space, i: number): number => Math.min(axes[i]!.most, 2 * counts[i]!)

/**
 * Doubles each default range as long as a design beyond it could cost less than the answer.
 * @param reversed axes on which more can be worse: each level costs runs there, so they grow only if the answer is at their edge
 * @returns whether any has grown
 */
function growBelow(space: Space, { design, cost }: Trial, reversed: ReadonlySet<number>): boolean {
  const { counts, size } = space
  const bottom = counts.map(() => 0)
  const isPromising = (i: number): boolean =>
    (!reversed.has(i) || design[i] === counts[i]! - 1) &&
    space.leastCost(bottom.with(i, counts[i]!), space.top.with(i, doubled(space, i) - 1)) < cost
  for (const i of counts.keys()) while (doubled(space, i) > counts[i]! && isPromising(i)) counts[i] = doubled(space, i)
  return space.size > size
}

/** Takes back the doublings of an axis that some designs do not need. */
function shrink(space: Space, i: number, kept: readonly Trial[]): void {
  const { counts, axes } = space
  counts[i] = axes[i]!.count
  while (kept.some(({ design }) => design[i]! >= counts[i]!)) counts[i] = doubled(space, i)
}

/**
 * Where no design meets the objective: doubles the default ranges as long as that improves the largest design.
 * @returns whether any has grown
 */
function* growWhileItHelps({ space, evidence }: SearchContext): Steps<boolean> {
  const { counts, size } = space
  /** The excess in the first replication, which has the same random numbers in every design. */
  function* seen(trial: Trial): Steps<number> {
    if (!evidence.seemsOverloaded(trial)) yield* trial.run(1)
    yield* evidence.guess(trial)
    return trial.runs.length === 0 ? Infinity : evidence.excessIn(trial, 0, 1)
  }
  for (;;) {
    const before = evidence.at(space.top)
    const after = evidence.at(counts.map((_, i) => doubled(space, i) - 1))
    if (before === after) break
    const is = yield* seen(after)
    const was = yield* seen(before)
    // Without a steady state, or without a value of a metric, a run cannot tell how far a design is from the objective.
    const helps = evidence.seemsOverloaded(after)
      ? loadOf(after) < 0.99 * loadOf(before)
      : after.canRun &&
        (is <= 0 || after.means(0, 1) === undefined || (is === Infinity && before.fails) || 1 + is < 0.98 * (1 + was))
    if (!helps) break
    for (const i of counts.keys()) counts[i] = doubled(space, i)
    if (is <= 0) break
  }
  return space.size > size
}

const loadOf = ({ overload }: Trial): number => Object.values(overload?.loads ?? {}).reduce((a, b) => Math.max(a, b), 0)
