import type { Begun } from '../../../engine/index.ts'
import { Line } from '../../shared/queue/line.ts'

/** A map or reduce task. */
export interface Task {
  isDone: boolean
  /** The running copies, by worker. */
  readonly attempts: Map<Worker, Begun<void>>
}

/** A machine for one map and one reduce task at a time. */
export class Worker {
  readonly attempts = new Map<Phase, Begun<void>>()
  /** Map tasks whose input block is on this worker's disk, and those whose output is. */
  readonly blocks = new Line<Task>()
  readonly finished: Task[] = []
}

/** The maps of a job, or its reduce tasks. */
export class Phase {
  readonly tasks: readonly Task[]
  /** Tasks that are not done. */
  left = 0
  /** Completion times of tasks, s, including re-executions. */
  readonly doneAt: number[] = []
  /** Number of tasks started on a worker that does not hold their block. */
  remote = 0
  readonly idle: Worker[] = []
  private readonly waiting = new Line<Task>()
  /** Started tasks, in the order in which they get backups. */
  private readonly begun = new Line<Task>()

  constructor(count: number) {
    this.tasks = Array.from({ length: count }, () => ({ isDone: true, attempts: new Map() }))
    for (const task of this.tasks) this.repeat(task)
  }

  /** Queues a task: every task at the start, and later those lost with their worker. */
  repeat(task: Task): void {
    if (task.isDone) this.left++
    task.isDone = false
    this.waiting.push(task)
  }

  /** The next task to run: a data-local one, any other pending one, or a backup of a running one. */
  next(blocks: Line<Task> | undefined, copies: boolean): Task | undefined {
    const local = first(blocks, 0)
    const task = local ?? first(this.waiting, 0) ?? (copies ? first(this.begun, 1) : undefined)
    if (task === undefined) return undefined
    if (task.attempts.size === 0) this.begun.push(task)
    if (local === undefined) this.remote++
    return task
  }
}

/** The first unfinished task in `line` with `attempts` running copies; tasks ahead of it are dropped. */
function first(line: Line<Task> | undefined, attempts: number): Task | undefined {
  for (let task = line?.shift(); task !== undefined; task = line?.shift())
    if (!task.isDone && task.attempts.size === attempts) return task
  return undefined
}
