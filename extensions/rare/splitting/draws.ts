import type { Fingerprint } from '../../../engine/index.ts'

// Splitting clones a path (a simulated trajectory) by replaying it. A variate that has been drawn but has had no effect
// yet, such as the delay of a pending event, is hidden: a clone redraws it, so that its future is independent. The
// rules here only guess which variates are hidden; a replay checks each guess. See docs/decisions/0007.

/** The samplers whose variates can be times. All others, such as `bernoulli`, are seen as the uniforms that they use. */
export const samplers = [
  'uniform01',
  'uniform',
  'exponential',
  'normal',
  'lognormal',
  'gamma',
  'erlang',
  'hyperexponential',
  'pareto',
  'weibull',
] as const

export type Sampler = (typeof samplers)[number]

/**
 * Why a variate may be hidden. `fresh`: it was drawn in this instant. `waiting`: it is a time that has not begun, such as the work of
 * a queued job. `running`: it is the delay of a pending event. `scaled`: that delay is a multiple of it.
 */
export type Phase = 'fresh' | 'waiting' | 'running' | 'scaled'

/** A sampler on the streams whose names differ in their numbers only, and the phases in which its variates are redrawn. */
export interface Site extends Readonly<Record<Phase, boolean>> {
  readonly id: number
  readonly name: string
  readonly sampler: Sampler
}

/** One variate of a path. */
export interface Draw {
  /** Number of variates before it. */
  readonly index: number
  readonly site: Site
  /** The arguments of the sampler. */
  readonly first: number
  readonly second: number
  readonly value: number
  phase: Phase
  /** When its event was scheduled and is due, s, and the ratio of the event's delay to the variate. */
  start: number
  due: number
  scale: number
}

/** A variate of which the past tells no more than that it exceeds `least`. */
export interface Hidden {
  readonly draw: Draw
  readonly least: number
  /** The phase of the draw at the time. */
  readonly phase: Phase
}

/** A value in place of the one that the generator gives. */
export interface Replacement {
  readonly index: number
  readonly value: number
}

/** The name of the variates of a site in a phase, such as `service: exponential, waiting`. */
export const groupOf = (site: string, phase: Phase): string => `${site}, ${phase}`

/** Waiting variates that are followed; beyond it the oldest is forgotten, as each new event is compared with all. */
const MOST_WAITING = 512

/** The relative precision of `Math.fround`. */
const SINGLE_EPSILON = 1.2e-7

/** Follows the variates of one simulation. A variate that it has once forgotten is never redrawn. */
export class Draws {
  private readonly clock: { readonly now: number }
  private readonly signature: Fingerprint
  private readonly replacements: readonly Replacement[]
  private replaced = 0
  private count = 0
  private readonly fresh: Draw[] = []
  private readonly waiting: Draw[] = []
  private running: Draw[] = []
  /** The latest ratio of a delay to its variate (see `scaled`), by the id of a site. */
  private readonly scales: number[] = []
  private sweepAt = 32

  /**
   * @param signature receives every distribution that is drawn from, and every match of a variate with an event
   * @param replacements by ascending index
   */
  constructor(clock: Draws['clock'], signature: Fingerprint, replacements: readonly Replacement[]) {
    this.clock = clock
    this.signature = signature
    this.replacements = replacements
  }

  /**
   * Notes a variate.
   * @returns the value that the model gets
   */
  note(site: Site, first: number, second: number, drawn: number): number {
    const { replacements, replaced, signature } = this
    const index = this.count++
    const isReplaced = replaced < replacements.length && replacements[replaced]!.index === index
    const value = isReplaced ? replacements[this.replaced++]!.value : drawn
    signature.add(first, site.id)
    if (second !== 0) signature.add(second, 0)
    this.fresh.push({ index, site, first, second, value, phase: 'fresh', start: NaN, due: NaN, scale: NaN })
    return value
  }

  /** Looks for the variate that is the delay of a new event. */
  scheduled(due: number): void {
    const { fresh, waiting } = this
    const { now } = this.clock
    if (due === now) return
    // The engine rounds sums of times that look like whole nanoseconds, as all times of some weeks do.
    const slack = 2 * Number.EPSILON * due
    for (let i = fresh.length - 1; i >= 0 && i >= fresh.length - MOST_WAITING; i--)
      if (Math.abs(now + fresh[i]!.value - due) <= slack) return this.start(remove(fresh, i), 'running', due, 1)
    for (let i = 0; i < waiting.length; i++)
      if (Math.abs(now + waiting[i]!.value - due) <= slack) return this.start(remove(waiting, i), 'running', due, 1)
    this.scaled(due - now, due, slack)
  }

  /** Looks for a variate of which a delay is a multiple: a waiting one by the last factor of its site, or else the latest. */
  private scaled(delay: number, due: number, slack: number): void {
    const { fresh, waiting, scales } = this
    for (let i = 0; i < waiting.length && scales.length > 0; i++) {
      const scale = scales[waiting[i]!.site.id] ?? NaN
      if (Math.abs(waiting[i]!.value * scale - delay) <= slack + SINGLE_EPSILON * delay)
        return this.start(remove(waiting, i), 'scaled', due, scale)
    }
    const last = fresh.at(-1)
    if (last === undefined || !last.site.scaled || !(last.value > 0)) return
    // Rounded, so that the same factor is found for another value.
    this.start(fresh.pop()!, 'scaled', due, (scales[last.site.id] = Math.fround(delay / last.value)))
  }

  /** The next instant begins. */
  nextInstant(): void {
    const { fresh, waiting } = this
    if (fresh.length === 0) return
    for (const draw of fresh) {
      if (!(draw.site.fresh && draw.site.waiting)) continue
      draw.phase = 'waiting'
      if (waiting.push(draw) > MOST_WAITING) waiting.shift()
    }
    while (fresh.length > 0) fresh.pop()
  }

  /** The variates that are hidden now, by ascending index. */
  hidden(): Hidden[] {
    const { now } = this.clock
    return [
      ...this.fresh.filter(({ site }) => site.fresh),
      ...this.waiting,
      ...this.running.filter(({ due }) => due > now),
    ]
      .sort((a, b) => a.index - b.index)
      .map((draw) => ({
        draw,
        least: Number.isNaN(draw.start) ? -Infinity : (now - draw.start) / draw.scale,
        phase: draw.phase,
      }))
  }

  private start(draw: Draw, phase: Phase, due: number, scale: number): void {
    const { now } = this.clock
    this.signature.add(scale, draw.index)
    if (!draw.site[phase]) return
    draw.phase = phase
    draw.start = now
    draw.due = due
    draw.scale = scale
    if (this.running.push(draw) < this.sweepAt) return
    this.running = this.running.filter((one) => one.due > now)
    this.sweepAt = 32 + 2 * this.running.length
  }
}

/** Takes an entry out of a list and keeps the order; unlike `splice` it allocates nothing. */
function remove(list: Draw[], at: number): Draw {
  const removed = list[at]!
  for (let i = at + 1; i < list.length; i++) list[i - 1] = list[i]!
  list.pop()
  return removed
}
