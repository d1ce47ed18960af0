import { TimeWeighted, type Simulation } from '../../../engine/index.ts'
import { getOrInsert } from '../values/maps.ts'
import { roundedQuantity } from '../values/quantity.ts'
import type { Remark } from './remarks.ts'

/** Time-weighted statistics that are queue lengths: those of resources, and those that parts and models name so. */
export const queueName = /^(.*?)(?:\.\d+)?[. ]?(?:queue|putQueue|waiting|backlog)$/
/** Shortest queue that counts as a runaway: shorter ones cost neither time nor memory. */
const minRunawayLength = 2000
/** Calls of `look` that are skipped between two measurements of the queues, per thousand queues. */
const looksPerCount = 4
/** Least factor by which a growing queue lengthens while its age doubles; at a constant rate it is 2. */
const minGrowth = 1.5

/** A queue, or those of all copies of a part. */
interface Queue {
  readonly where: string
  /** When it was first seen non-empty after it had been empty, s. The cause of the backlog came no later. */
  since: number
  waiting: number
  /** Number of measurements since then. */
  counts: number
  /** Length when the number of counts was last a power of two. */
  earlier: number
  isGrowing: boolean
}

const afterEmpty = { counts: 0, earlier: 0, isGrowing: false }

/** A queue that keeps growing. */
export type Drowning = Pick<Queue, 'where' | 'since' | 'waiting'>

const watched = new WeakMap<Simulation, { readonly count: number; readonly growing: () => readonly Drowning[] }[]>()

/** Adds the queues of a run that have no statistic of their length: the links and processors of its network. */
export function watchQueues(sim: Simulation, count: number, growing: () => readonly Drowning[]): void {
  watched.set(sim, [...(watched.get(sim) ?? []), { count, growing }])
}

/**
 * Finds queues that keep growing. They are measured at fixed event counts, so that what is found depends on the run alone, not on how fast
 * the machine is.
 */
export class GrowingQueues {
  readonly #sim: Simulation
  readonly #queues = new Map<string, Queue>()
  readonly #levels: { readonly level: TimeWeighted; readonly queue: Queue }[] = []
  /** Statistics of the run that have been looked through for queues. */
  #known = 0
  #looksLeft = 0
  /** The queues of `watchQueues` that were growing at the last count. */
  #others: readonly Drowning[] = []

  constructor(sim: Simulation) {
    this.#sim = sim
  }

  /** To be called at regular event counts during the run. Only some of the calls measure the queues. */
  look(): void {
    if (this.#looksLeft-- > 0) return
    this.#findNew()
    this.#count()
    const others = watched.get(this.#sim) ?? []
    this.#others = others.flatMap(({ growing }) => growing())
    const queues = others.reduce((sum, { count }) => sum + count, this.#levels.length)
    this.#looksLeft = looksPerCount * Math.ceil(queues / 1000)
  }

  /** The longest of the queues that go on growing; undefined where there is none. */
  get longest(): Drowning | undefined {
    let found = this.#others.find(({ waiting }) => waiting >= minRunawayLength)
    for (const queue of this.#queues.values())
      if (queue.isGrowing && queue.waiting >= minRunawayLength && queue.waiting > (found?.waiting ?? 0)) found = queue
    return found
  }

  /** Adds to a warning about unfinished waits that the queue drains, or the time since which it has grown. */
  date(remark: Remark): Remark {
    const { kind, subject, text } = remark
    if (kind !== 'censored') return remark
    this.#findNew()
    const isSubject = ({ where }: Drowning): boolean => `${subject}.`.startsWith(`${where}.`)
    const own = this.#levels.filter(({ level, queue }) => level.level > 0 && isSubject(queue))
    if (own.length > 0 && own.every(({ level }) => isBelowPeak(level))) return { ...remark, drains: true }
    const { longest } = this
    if (longest === undefined || !isSubject(longest)) return remark
    return { ...remark, text: `${text} The queue has grown since t=${moment(longest.since)}.` }
  }

  #findNew(): void {
    const { monitors, now } = this.#sim
    for (; this.#known < monitors.length; this.#known++) {
      const level = monitors[this.#known]!
      const where = level instanceof TimeWeighted ? queueName.exec(level.name)?.[1] : undefined
      if (where === undefined) continue
      const queue = getOrInsert(this.#queues, where, () => ({ where, since: now, waiting: 0, ...afterEmpty }))
      this.#levels.push({ level: level as TimeWeighted, queue })
    }
  }

  #count(): void {
    const { now } = this.#sim
    for (const queue of this.#queues.values()) queue.waiting = 0
    for (const { level, queue } of this.#levels) queue.waiting += level.level
    for (const queue of this.#queues.values()) {
      if (queue.waiting === 0) Object.assign(queue, afterEmpty)
      else {
        if (queue.counts === 0) queue.since = now
        updateGrowth(queue)
      }
    }
  }
}

/** Whether a queue is shorter than at its peak by over two standard deviations of a Poisson count. */
const isBelowPeak = ({ level, max }: TimeWeighted): boolean => max - level > 2 * Math.sqrt(max)

/** A simulated time in few digits. */
export const moment = (seconds: number): string => roundedQuantity(seconds, 's')

/** Each time the age of a queue has doubled, compares its length with that at half the age. */
function updateGrowth(queue: Queue): void {
  queue.counts++
  if ((queue.counts & (queue.counts - 1)) !== 0) return
  queue.isGrowing = queue.waiting > minGrowth * queue.earlier
  queue.earlier = queue.waiting
}
