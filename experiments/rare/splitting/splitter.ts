import { RandomStream } from '../../../engine/index.ts'
import { hasCode } from '../../../models/contract/parts/description.ts'
import { resolveAgain } from '../../../models/contract/same-point.ts'
import type { Hidden, Replacement } from './draws.ts'
import { type Path, PathRun } from './path-run.ts'
import { type Look, type RareQuestion, SplittingError, type SplittingPlan } from './question.ts'
import { redrawOf } from './redraw.ts'
import { Sites } from './split-simulation.ts'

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
  /** The same for what goes on from here: a clone may have had to take over some more. */
  sharedLater: ReadonlySet<number>
  /** What its clones redraw; found when the first is made. */
  redraws?: readonly Redraw[]
}

/** A hidden variate and its sampler. */
export interface Redraw {
  readonly hidden: Hidden
  readonly sample: () => number | undefined
}

/** Bytes that the simulations which stand at a state may take together; the states beyond it are replayed. */
const MEMORY = 256e6
/** Proposals for one clone, before it takes over the hidden variates as they are. */
const PROPOSALS = 3
/** Steps between two looks; building a simulation counts as `BUILD_STEPS`. */
const LOOK_STEPS = 4096
const BUILD_STEPS = 256

/** Starts, continues and clones the paths of one pilot or repetition, and counts the cost. */
export class Splitter {
  readonly random: RandomStream
  events = 0
  simulations = 0
  /** Is told of each proposal, and whether it left the past as it was. */
  onProposal: ((state: State, isAccepted: boolean) => void) | undefined = undefined
  private readonly question: RareQuestion
  private readonly maxEvents: number
  private readonly sites: Sites
  private readonly look: Look | undefined
  private readonly live = new Map<State, { readonly run: PathRun; readonly bytes: number }>()
  private free: number
  /** The run that has been built or continued last, unless it stands at a state. */
  private current: PathRun | undefined = undefined
  private untilLook = LOOK_STEPS

  /** @param name makes its random numbers differ from those of others with the same seed */
  constructor(
    question: RareQuestion,
    { settings, barred }: Pick<SplittingPlan, 'settings' | 'barred'>,
    name: string,
    { look, memory = MEMORY }: { readonly look?: Look | undefined; readonly memory?: number } = {},
  ) {
    this.question = { ...question, parameters: resolveAgain(question.model, question.parameters).values }
    this.random = new RandomStream(settings.seed, name)
    this.maxEvents = settings.maxEvents
    this.sites = new Sites(barred)
    this.look = look
    this.free = memory
  }

  /** The beginning of a new path. */
  start(): State {
    const seed = this.random.uniform01()
    const path = {
      name: `${this.random.path}/${seed * 9_007_199_254_740_992}`,
      seeds: [{ step: 0, seed }],
      replacements: [],
    }
    return this.keep(this.replay(path, 0), path, new Set())
  }

  /**
   * Continues a path until its level exceeds `level` or equals `target`, or it ends. The result does not depend on whether a
   * simulation still stands at the state.
   */
  advance(state: State, level: number, target: number): State {
    if (state.isOver || state.level > level || state.level >= target) return state
    const run = this.take(state)
    while (!run.isOver && run.level <= level && run.level < target) this.step(run)
    return this.keep(run, state.path, state.sharedLater)
  }

  /** A state with the same past and an independent future: it has a new seed, and its hidden variates are redrawn. */
  clone(state: State): State {
    if (state.isOver || state.level >= this.question.target) return state
    const redraws = this.redrawsOf(state)
    const { name, seeds, replacements } = state.path
    const reseeded = { name, seeds: [...seeds, { step: state.steps, seed: this.random.uniform01() }], replacements }
    for (let i = 0; i < PROPOSALS && redraws.length > 0; i++) {
      const { path, missing } = proposal(reseeded, redraws)
      const run = this.replay(path, state.steps)
      const isAccepted = run.signature === state.signature
      const clone = isAccepted ? this.keep(run, path, share(state, missing)) : undefined
      this.onProposal?.(state, isAccepted)
      if (clone !== undefined) return clone
    }
    return this.keep(this.replayExactly(state, reseeded), reseeded, share(state, redraws))
  }

  /** Whether the past of a state stays the same when some of its hidden variates are redrawn. */
  tolerates(state: State, redraws: readonly Redraw[]): boolean {
    return this.replay(proposal(state.path, redraws).path, state.steps).signature === state.signature
  }

  /** @throws SplittingError unless a replay arrives at the state */
  check(state: State): void {
    this.replayExactly(state, state.path)
  }

  /** Ends the simulation that stands at a state. The state can still be used, at the cost of a replay. */
  release(state: State): void {
    const held = this.live.get(state)
    if (held === undefined) return
    this.live.delete(state)
    this.free += held.bytes
    held.run.close()
  }

  /** Ends all simulations. */
  close(): void {
    this.current?.close()
    for (const state of this.live.keys()) this.release(state)
  }

  private redrawsOf(state: State): readonly Redraw[] {
    return (state.redraws ??= (this.live.get(state)?.run ?? this.replayExactly(state, state.path)).sim.draws
      .hidden()
      .filter(({ draw }) => !state.shared.has(draw.index))
      .map((hidden) => ({ hidden, sample: redrawOf(hidden, this.random) })))
  }

  private take(state: State): PathRun {
    const held = this.live.get(state)
    if (held === undefined) return this.replayExactly(state, state.path)
    this.live.delete(state)
    this.free += held.bytes
    this.current?.close()
    return (this.current = held.run)
  }

  private keep(run: PathRun, path: Path, shared: ReadonlySet<number>): State {
    const { steps, signature, level, isOver, sim } = run
    const state = { path, steps, signature, level, isOver, shared, sharedLater: shared }
    // A rough size that is the same on every machine, so that the cost in events is too.
    const things = sim.pending + sim.monitors.length + sim.inspectable.length
    const bytes = (hasCode(this.question.model.system) ? 4e6 : 2e4) + 1000 * things + Math.min(100 * sim.executed, 4e6)
    if (isOver || level >= this.question.target || bytes > this.free) return state
    this.free -= bytes
    this.live.set(state, { run, bytes })
    this.current = undefined
    return state
  }

  private replay(path: Path, steps: number): PathRun {
    this.current?.close()
    this.simulations++
    this.untilLook -= BUILD_STEPS
    const run = (this.current = new PathRun(this.question, this.sites, path))
    while (run.steps < steps && !run.isOver) this.step(run)
    return run
  }

  private replayExactly(state: State, path: Path): PathRun {
    const run = this.replay(path, state.steps)
    if (run.signature === state.signature) return run
    throw new SplittingError(
      `Model "${this.question.model.name}" ran differently when it was replayed with the same seeds, so it cannot be split. Take every random number from sim.stream (not Math.random or the time of day), and keep all state inside build (not in variables of a module).`,
    )
  }

  private step(run: PathRun): void {
    const before = run.sim.executed
    run.step()
    const { executed, now } = run.sim
    this.events += executed - before
    if (executed > this.maxEvents) {
      throw new SplittingError(
        `A path of model "${this.question.model.name}" has not ended after ${this.maxEvents} events, at t=${Number(now.toPrecision(4))} s. Give a stop condition that comes true sooner, or a shorter time limit.`,
      )
    }
    if (--this.untilLook > 0) return
    this.untilLook = LOOK_STEPS
    this.look?.(this.events)
  }
}

/** A path with new values for some variates, and those for which none was found. */
function proposal(path: Path, redraws: readonly Redraw[]): { path: Path; missing: Redraw[] } {
  const before = path.replacements
  const replacements: Replacement[] = []
  const missing: Redraw[] = []
  let next = 0
  for (const redraw of redraws) {
    const { index } = redraw.hidden.draw
    const value = redraw.sample()
    if (value === undefined) {
      missing.push(redraw)
      continue
    }
    for (; next < before.length && before[next]!.index <= index; next++)
      if (before[next]!.index < index) replacements.push(before[next]!)
    replacements.push({ index, value })
  }
  for (; next < before.length; next++) replacements.push(before[next]!)
  return { path: { name: path.name, seeds: path.seeds, replacements }, missing }
}

/** Notes that a clone has taken over some variates of a state. @returns `shared` of the clone */
function share(state: State, taken: readonly Redraw[]): ReadonlySet<number> {
  if (taken.length === 0) return state.shared
  const indices = taken.map(({ hidden }) => hidden.draw.index)
  state.sharedLater = new Set([...state.sharedLater, ...indices])
  return new Set([...state.shared, ...indices])
}
