import { RandomStream } from '../../../engine/index.ts'
import { hasCode } from '../../../models/framework/model/description.ts'
import { resolveAgain } from '../../../models/framework/model/resolve.ts'
import { type Path, PathRun } from './path-run.ts'
import { type RareQuestion, SplittingError, type SplittingPlan } from './question.ts'
import { propose, type Redraw, redrawer } from './redraw.ts'
import { Sites } from './split-simulation.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** A point on a path. */
export interface State {
  readonly path: Path
  readonly steps: number
  readonly signature: number
  /** The highest level up to here. */
  readonly level: number
  readonly isOver: boolean
  /** Indices of the variates that it has in common with another path, and that are therefore never redrawn. */
  readonly shared: ReadonlySet<number>
  /** `shared` for the continuation of this path. It grows when a clone keeps some variates of this state unchanged. */
  sharedLater: ReadonlySet<number>
  /** See `redrawsOf`. */
  redraws: readonly Redraw[] | undefined
}

/** Bytes that the simulations which stand at states may take together; the other states are replayed. */
const MEMORY = 256e6
/** Proposals for one clone, before it takes over the hidden variates as they are. */
const PROPOSALS = 3
/** For simulations of fewer events the heap is the faster event list, since a ladder takes long to make. */
const FEW_EVENTS = 100

const none: ReadonlySet<number> = new Set()

/**
 * Starts, continues and clones the paths (simulated trajectories) of one pilot or repetition, and counts the cost. A
 * simulation cannot be copied, so a clone replays its parent's path with a proposal: new values for the hidden
 * variates, which were drawn but have had no effect yet. It is accepted if the signature, a hash of the past, stays the
 * same.
 */
export class Splitter {
  readonly random: RandomStream
  /** The cost so far, replays included: events executed, and simulations built. */
  events = 0
  simulations = 0
  /**
   * Clones, and those whose first two proposals changed the past. One failure does not count: a biased first proposal
   * can fail merely by a time too short for the clock.
   */
  clones = 0
  rejected = 0
  /** Is told of each proposal, and whether it left the past as it was. */
  onProposal: ((state: State, isAccepted: boolean) => void) | undefined = undefined
  private readonly question: RareQuestion
  private readonly maxEvents: number
  private readonly sites: Sites
  private readonly live: LiveRuns<State>
  private readonly redrawOf: ReturnType<typeof redrawer>
  private readonly uniform = (): number => this.random.uniform01()
  /** The run that has been built or continued last, unless it is kept. */
  private current: PathRun | undefined = undefined

  /** @param name makes its random numbers differ from those of others with the same seed */
  constructor(
    question: RareQuestion,
    { settings, barred }: Pick<SplittingPlan, 'settings' | 'barred'>,
    name: string,
    memory = MEMORY,
  ) {
    this.question = { ...question, parameters: resolveAgain(question.model, question.parameters).values }
    this.random = new RandomStream(settings.seed, name)
    this.maxEvents = settings.maxEvents
    this.sites = new Sites(barred)
    // The assumed bytes of an empty simulation: far more for a system with boxes of user code.
    this.live = new LiveRuns(memory, hasCode(question.model.system) ? 4e6 : 2e4)
    this.redrawOf = redrawer(this.random)
  }

  /** The beginning of a new path, after the events at time 0, in which many models draw their first times. */
  start(): State {
    const seed = this.uniform()
    const name = `${this.random.path}/${seed * 9_007_199_254_740_992}`
    const path = { name, seeds: [{ step: 0, seed }], replacements: [] }
    const run = this.replay(path, 0)
    if (run.sim.nextEventTime === 0) this.step(run)
    return this.keep(run, path, none)
  }

  /**
   * Continues a path until it reaches a level or ends. The result does not depend on whether a simulation still stands at the state.
   * @param floor it also stops when it has fallen below this level and is back
   */
  advance(state: State, level: number, floor = -Infinity): State {
    if (state.isOver || state.level >= level) return state
    const run = this.take(state)
    for (let isBelow = run.present < floor; !run.isOver && run.level < level;) {
      this.step(run)
      if (run.present < floor) isBelow = true
      else if (isBelow) break
    }
    return this.keep(run, state.path, state.sharedLater)
  }

  /** Continues a path until it exceeds its highest level or ends. */
  exceed(state: State): State {
    if (state.isOver) return state
    const run = this.take(state)
    while (!run.isOver && run.level === state.level) this.step(run)
    return this.keep(run, state.path, state.sharedLater)
  }

  /**
   * A state with the same past and an independent future: it has a new seed, and its hidden variates are redrawn.
   * @param uniforms for the first proposal, one for each of `redrawsOf(state)`; default: independent ones
   */
  clone(state: State, uniforms?: readonly number[]): State {
    if (state.isOver || state.level >= this.question.target) return state
    const redraws = this.redrawsOf(state)
    const { name } = state.path
    this.clones++
    const seeds = [...state.path.seeds, { step: state.steps, seed: this.uniform() }]
    for (let i = 0; i < PROPOSALS && redraws.length > 0; i++) {
      const uniformOf = i === 0 && uniforms !== undefined ? (at: number): number => uniforms[at]! : this.uniform
      const { replacements, missing } = propose(state.path.replacements, redraws, uniformOf)
      const path = { name, seeds, replacements }
      const run = this.replay(path, state.steps)
      const clone = run.signature === state.signature ? this.keep(run, path, share(state, missing)) : undefined
      this.onProposal?.(state, clone !== undefined)
      if (clone !== undefined) return clone
      if (i === 1) this.rejected++
    }
    const path = { name, seeds, replacements: state.path.replacements }
    return this.keep(this.revive(state, path), path, share(state, redraws))
  }

  /** What the clones of a state redraw. The first call costs a replay unless a simulation stands there. */
  redrawsOf(state: State): readonly Redraw[] {
    return (state.redraws ??= (this.live.at(state) ?? this.revive(state)).sim.draws
      .hidden()
      .filter(({ draw }) => !state.shared.has(draw.index))
      .map(this.redrawOf))
  }

  /** Whether the past of a state stays the same when some of its hidden variates are redrawn. */
  tolerates(state: State, redraws: readonly Redraw[]): boolean {
    const { replacements } = propose(state.path.replacements, redraws, this.uniform)
    return this.replay({ ...state.path, replacements }, state.steps).signature === state.signature
  }

  /**
   * Replays a path up to a state.
   * @throws SplittingError unless it arrives there
   */
  revive(state: State, path = state.path): PathRun {
    const run = this.replay(path, state.steps)
    if (run.signature === state.signature) return run
    throw new SplittingError(
      `Model "${this.question.model.name}" ran differently when it was replayed with the same seeds, so it cannot be split. Take every random number from sim.stream (not Math.random or the time of day), and keep all state inside build (not in variables of a module).`,
    )
  }

  /** Ends the simulation that stands at a state. The state can still be used, at the cost of a replay. */
  release(state: State): void {
    this.live.take(state)?.close()
  }

  /** Ends all simulations. */
  close(): void {
    this.current?.close()
    this.live.close()
  }

  private take(state: State): PathRun {
    this.current?.close()
    return (this.current = this.live.take(state) ?? this.revive(state))
  }

  private keep(run: PathRun, path: Path, shared: ReadonlySet<number>): State {
    const { steps, signature, level, isOver } = run
    const state = { path, steps, signature, level, isOver, shared, sharedLater: shared, redraws: undefined }
    if (!isOver && level < this.question.target && this.live.add(state, run)) this.current = undefined
    return state
  }

  private replay(path: Path, steps: number): PathRun {
    this.current?.close()
    const eventList = this.events <= FEW_EVENTS * this.simulations++ ? 'heap' : 'ladder'
    const run = (this.current = new PathRun(this.question, this.sites, path, eventList))
    while (run.steps < steps && !run.isOver) this.step(run)
    return run
  }

  private step(run: PathRun): void {
    const before = run.sim.executed
    run.step()
    const { executed, now } = run.sim
    this.events += executed - before
    if (executed > this.maxEvents) {
      throw new SplittingError(
        `A path of model "${this.question.model.name}" has not ended after ${this.maxEvents} events, at t=${toDigits(now, 4)} s. Give a stop condition that comes true sooner, or a shorter time limit.`,
      )
    }
  }
}

/**
 * Notes that a clone has taken over some variates of a state.
 * @returns `shared` of the clone
 */
function share(state: State, taken: readonly Redraw[]): ReadonlySet<number> {
  if (taken.length === 0) return state.shared
  const indices = taken.map(({ hidden }) => hidden.draw.index)
  state.sharedLater = new Set([...state.sharedLater, ...indices])
  return new Set([...state.shared, ...indices])
}

/** The simulations that stand at states, so that going on needs no replay, within a limit of memory. */
class LiveRuns<State> {
  private readonly held = new Map<State, { readonly run: PathRun; readonly bytes: number }>()
  private readonly emptyBytes: number
  private free: number

  /**
   * @param memory for all, bytes
   * @param emptyBytes the size of a simulation without events
   */
  constructor(memory: number, emptyBytes: number) {
    this.free = memory
    this.emptyBytes = emptyBytes
  }

  /** @returns false if there is no room */
  add(state: State, run: PathRun): boolean {
    const { pending, monitors, inspectable, executed } = run.sim
    // A rough size, but the same on every machine, so that the cost in events is too.
    const bytes =
      this.emptyBytes + 1000 * (pending + monitors.length + inspectable.length) + Math.min(100 * executed, 4e6)
    if (bytes > this.free) return false
    this.free -= bytes
    this.held.set(state, { run, bytes })
    return true
  }

  at(state: State): PathRun | undefined {
    return this.held.get(state)?.run
  }

  /** Hands over the simulation at a state, if there is one. */
  take(state: State): PathRun | undefined {
    const held = this.held.get(state)
    if (held === undefined) return undefined
    this.held.delete(state)
    this.free += held.bytes
    return held.run
  }

  close(): void {
    for (const state of this.held.keys()) this.take(state)!.close()
  }
}
