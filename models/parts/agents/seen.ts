import type { Counter, Quantiles, Simulation, Tally, TimeWeighted } from '../../../engine/index.ts'
import { onRunEnd } from '../../framework/metrics/run-end.ts'
import type { Responses } from '../../framework/model/declaration.ts'
import { requestMetrics } from '../../framework/metrics/account.ts'
import { ClientAccount } from '../../framework/systems/calls/client-account.ts'

export const metrics = {
  taskSuccess: {
    unit: '1',
    kind: 'success',
    doc: 'Fraction of ended tasks that finished all their turns.',
    best: 'largest',
  },
  failedTasks: { unit: 'tasks', doc: 'Number of tasks that ended because a call failed.', best: 'smallest' },
  unfinishedTasks: { unit: 'tasks', best: 'none', doc: 'Number of tasks still in progress at the end of the run.' },
  taskRate: { unit: '1/s', doc: 'Tasks finished per second.', best: 'largest' },
  activeTasks: { unit: 'tasks', best: 'none', doc: 'Time-average number of tasks in progress.' },
  meanTaskTime: {
    unit: 's',
    success: 'taskSuccess',
    doc: 'Mean duration of a finished task, from its first call to its last answer.',
  },
  p99TaskTime: {
    unit: 's',
    success: 'taskSuccess',
    doc: '99th percentile of the duration of finished tasks.',
    quantile: 0.99,
  },
  ...requestMetrics,
  meanFirstToken: {
    unit: 's',
    success: 'success',
    doc: 'Mean time from sending a successful call until its first token is generated, including retries.',
  },
  p99FirstToken: {
    unit: 's',
    success: 'success',
    doc: '99th percentile of the time to first token, including retries.',
    quantile: 0.99,
  },
  tokensPerTask: {
    unit: 'tokens',
    best: 'none',
    doc: 'Mean number of prompt and output tokens that a finished task used.',
  },
  wastedTokens: {
    unit: '1',
    kind: 'share',
    doc: 'Fraction of the tokens of ended tasks that failed tasks used.',
    best: 'smallest',
  },
  cachedTokens: {
    unit: '1',
    kind: 'share',
    doc: 'Fraction of prompt tokens that were found in a prefix cache.',
    best: 'largest',
  },
  compactions: { unit: 'compactions', best: 'none', doc: 'Mean number of compactions in a finished task.' },
  cost: { unit: 'USD', doc: 'Price of all tokens used in the measured time.', best: 'smallest' },
  costPerTask: {
    unit: 'USD',
    doc: 'Price of the tokens of all ended tasks, failed ones included, per finished task.',
    best: 'smallest',
  },
} as const

/** The tasks that have ended in one way, and what they used. */
export interface Ledger {
  readonly tasks: Counter
  readonly tokens: Counter
  readonly cost: Counter
}

/** Statistics of agents. Those of clients are about their calls to the model. */
export class AgentsSeen extends ClientAccount implements Responses<typeof metrics> {
  readonly p99TaskTime: Quantiles
  readonly p99FirstToken: Quantiles
  readonly finished: Ledger
  readonly failed: Ledger
  /**
   * Prompt tokens, those of them found in a prefix cache, and the price of all tokens in USD. These three count each
   * call when it is charged, whereas a ledger counts a task only once it has ended.
   */
  readonly prompts: Counter
  readonly cached: Counter
  readonly spent: Counter
  unfinishedTasks = 0
  private readonly active: TimeWeighted
  private readonly taskTimes: Tally
  private readonly firstTokens: Tally
  private readonly compacted: Tally

  constructor(sim: Simulation, name: string, classes?: readonly string[]) {
    super(sim, name, classes)
    const ledger = (how: string): Ledger => ({
      tasks: sim.counter(`${name}.${how} tasks`),
      tokens: sim.counter(`${name}.tokens of ${how} tasks`),
      cost: sim.counter(`${name}.cost of ${how} tasks`),
    })
    this.finished = ledger('finished')
    this.failed = ledger('failed')
    this.prompts = sim.counter(`${name}.prompt tokens`)
    this.cached = sim.counter(`${name}.cached tokens`)
    this.spent = sim.counter(`${name}.cost`)
    this.active = sim.timeWeighted(`${name}.tasks`)
    onRunEnd(sim, { visits: { name, open: () => this.active.level } })
    this.taskTimes = sim.tally(`${name}.task time`)
    this.p99TaskTime = sim.quantiles(`${name}.task time`)
    this.firstTokens = sim.tally(`${name}.first token`)
    this.p99FirstToken = sim.quantiles(`${name}.first token`)
    this.compacted = sim.tally(`${name}.compactions`)
  }

  beginTask(): void {
    this.unfinishedTasks++
    this.active.add(1)
  }

  /**
   * A task has ended.
   * @param after its duration, s
   * @returns the ledger for what it has used
   */
  endTask(isFinished: boolean, after: number, compactions: number): Ledger {
    this.unfinishedTasks--
    this.active.add(-1)
    const ledger = isFinished ? this.finished : this.failed
    ledger.tasks.increment()
    if (isFinished) {
      this.taskTimes.record(after)
      this.p99TaskTime.record(after)
      this.compacted.record(compactions)
    }
    return ledger
  }

  /** Records a time to first token, s. */
  firstToken(after: number): void {
    this.firstTokens.record(after)
    this.p99FirstToken.record(after)
  }

  get taskSuccess(): number {
    const lost = Math.min(Math.max(0, this.account.writtenOff), this.unfinishedTasks)
    return this.finished.tasks.count / (this.finished.tasks.count + this.failedTasks + lost)
  }

  get failedTasks(): number {
    return this.failed.tasks.count
  }

  get taskRate(): number {
    return this.finished.tasks.rate
  }

  get activeTasks(): number {
    return this.active.mean
  }

  get meanTaskTime(): number {
    return this.taskTimes.mean
  }

  get meanFirstToken(): number {
    return this.firstTokens.mean
  }

  get tokensPerTask(): number {
    return this.perTask(this.finished.tokens.count)
  }

  get wastedTokens(): number {
    return this.failed.tokens.count / (this.failed.tokens.count + this.finished.tokens.count)
  }

  get cachedTokens(): number {
    return this.cached.count / this.prompts.count
  }

  get compactions(): number {
    return this.compacted.mean
  }

  get cost(): number {
    return this.spent.count
  }

  get costPerTask(): number {
    return this.perTask(this.finished.cost.count + this.failed.cost.count)
  }

  private perTask(total: number): number {
    const { count } = this.finished.tasks
    return count === 0 ? NaN : total / count
  }
}
