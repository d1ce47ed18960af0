import type { Simulation } from '../../engine/index.ts'
import type { Copies } from './parts/copies.ts'
import type { PartInstance } from './parts/part.ts'

/** Somebody who looks at more of a run than the engine knows. Who is not asked for shows nothing, and pays nothing for it. */
export interface ModelObserver {
  /** Is given all parts of a system, once they are made. */
  readonly parts?: (parts: readonly (PartInstance | Copies)[]) => void
  /** Is told of the nodes of an overlay. */
  readonly nodes?: (nodes: Nodes) => void
  /** Is told of a message from one of them to another. @param arrivesAt when it will be there, s */
  readonly message?: (from: number, to: number, sentAt: number, arrivesAt: number) => void
  /** Is told of threads, cores or others that do one thing after the other. */
  readonly workers?: (workers: Workers) => void
}

/** Nodes by their numbers, and where each stands. */
export interface Nodes {
  /** `ring`: the place is the share of the way round; `square`: it is x and y, from 0 to 1. */
  readonly shape: 'ring' | 'square'
  /** Numbers of those that are there now. */
  present(): Iterable<number>
  /** Where a node is drawn. */
  place(node: number): readonly [x: number, y: number]
  /** What they can be, each in a word or two: `present`, `failed`. */
  readonly states: readonly string[]
  /** Which of these one is. */
  state(node: number): number
  /** Whom a node knows, where that is of interest. */
  links?(node: number): readonly number[]
  /** In a square, what belongs to each node: left, right, lower and upper edge. */
  zone?(node: number): readonly [left: number, right: number, bottom: number, top: number]
}

/** Several who do one thing after the other. */
export interface Workers {
  /** What they are: `threads`. */
  readonly name: string
  readonly count: number
  /** What one of them does now, from 0: `computes`; empty where it has nothing to do. */
  doing(worker: number): string
}

const spectators = new WeakMap<Simulation, ModelObserver>()

/** Has a run shown to somebody; before its model is built. */
export function showTo(sim: Simulation, spectator: ModelObserver): void {
  spectators.set(sim, spectator)
}

/** Whom a run is to be shown to, if there is anybody. */
export function spectatorOf(sim: Simulation): ModelObserver | undefined {
  return spectators.get(sim)
}
