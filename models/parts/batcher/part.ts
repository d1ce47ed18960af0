import { Batch, type Batched, type Process, type ProcessBody, type Simulation } from '../../../engine/index.ts'
import { calledBy } from '../../framework/systems/calls/calls.ts'
import { type Frame, Job } from '../../framework/systems/calls/job.ts'
import { CalledPart, type Options } from '../../framework/systems/parts/called-part.ts'
import { definePart } from '../../framework/systems/parts/part.ts'
import { withPresets } from '../../framework/systems/parts/presets.ts'
import { observations } from '../../framework/systems/calls/seen.ts'
import { calling, type Outcome, type Service } from '../../framework/systems/calls/service.ts'
import { bytes, count, duration } from '../../framework/model/definition.ts'
import type { Tokens, Usage } from '../../framework/systems/calls/tokens.ts'
import { Accumulator } from './accumulator.ts'
import { presets } from './presets.ts'
import { sharedFrames } from '../../framework/systems/calls/shared-work.ts'

const parameters = withPresets(
  {
    size: count(10, 'jobs', 'Maximum number of jobs in a batch.', { unlimited: true }),
    wait: duration('100ms', 'Maximum time that the first job of a batch waits for more jobs.', { unlimited: true }),
    maxBytes: bytes('unlimited', 'Maximum total size of the jobs in a batch; a larger job is sent alone.', { min: 1 }),
    inFlight: count(
      'unlimited',
      'batches',
      'Maximum number of batches sent and not yet answered; further batches wait, and go on filling.',
    ),
  },
  presets,
)

const metrics = {
  meanWait: { unit: 's', doc: 'Mean time that a job waits until its batch is sent.' },
  meanSize: { unit: 'jobs', best: 'none', doc: 'Mean number of jobs in a batch.' },
  batches: { unit: '1/s', best: 'none', doc: 'Batches sent per second.' },
} as const

const observe = observations(
  (sim, name) => ({
    wait: sim.tally(`${name}.wait`),
    sizes: sim.tally(`${name}.size`),
    sent: sim.counter(`${name}.batches`),
  }),
  { meanWait: ({ wait }) => wait.mean, meanSize: ({ sizes }) => sizes.mean, batches: ({ sent }) => sent.rate },
)

/** Collects jobs and sends them on as one batch. */
export class Batcher extends CalledPart<typeof parameters> implements Service {
  readonly seen: ReturnType<typeof observe>
  private readonly next: Service
  private readonly batch: Batch<Job> | Accumulator
  /** The outcome of each batch, kept while a job waits for it. */
  private readonly sent = new WeakMap<Batched<Job>, Process<Outcome>>()
  /** The frame of the batch of each traced job. */
  private readonly framesOfBatches = new WeakMap<Frame, Frame>()

  constructor(sim: Simulation, options: Options<typeof parameters>) {
    super(sim, parameters, options)
    const { name } = options
    const { size, wait, maxBytes, inFlight } = this.p
    if (size === Infinity && wait === Infinity && maxBytes === Infinity)
      throw new RangeError(`${name}.size and ${name}.wait are both unlimited: limit one, or no batch is ever sent.`)
    this.next = calledBy(sim, options)
    this.batch =
      maxBytes === Infinity && inFlight === Infinity
        ? new Batch(sim, { name, size, timeout: wait })
        : new Accumulator(sim, this.p, (members) => {
            for (const { job, cameAt } of members) this.waited(job, cameAt)
            return this.next.call(this.merge(members.map(({ job }) => job)))
          })
    this.seen = observe(sim, name)
  }

  *call(job: Job): ProcessBody<Outcome> {
    const cameAt = this.sim.now
    this.inside++
    try {
      if (this.batch instanceof Accumulator) return yield* this.batch.join(job)
      const { batch } = yield* this.batch.join(job)
      this.waited(job, cameAt)
      return yield* this.sent.get(batch) ?? this.send(batch)
    } finally {
      const ofBatch = job.frame && this.framesOfBatches.get(job.frame)
      if (ofBatch !== undefined) job.frame!.waitedFor?.(ofBatch)
      this.inside--
    }
  }

  private waited(job: Job, since: number): void {
    const waited = this.sim.now - since
    this.seen.wait.record(waited)
    if (job.frame !== undefined) job.frame.waited += waited
  }

  /** A batch belongs to no caller: it continues even if some of them give up. */
  private send(batch: Batched<Job>): Process<Outcome> {
    const process = this.sim.spawn(calling(this.next, this.merge(batch.members)))
    this.sent.set(batch, process)
    return process
  }

  /** Counts a batch, and makes the job that stands for it. */
  private merge(members: readonly Job[]): Job {
    const [first] = members as [Job]
    const all = new Job(first.number, this.sim.now)
    all.describeAs(first)
    all.items = members.reduce((sum, { items }) => sum + items, 0)
    all.size = members.reduce((sum, { size }) => sum + size, 0)
    all.write = members.some(({ write }) => write)
    all.deadline = undefined
    const shared = sharedFrames.get(this.sim)?.()
    all.frame = shared ?? all.frame
    for (const { frame } of shared === undefined ? [] : members) if (frame) this.framesOfBatches.set(frame, shared!)
    if (members.some(({ tokens }) => tokens !== undefined))
      all.tokens = mergedTokens(members.flatMap(({ tokens }) => tokens ?? []))
    this.seen.sizes.record(members.length)
    this.seen.sent.increment()
    return all
  }
}

export default definePart({
  name: 'batcher',
  title: 'Collects jobs and sends them on as one batch',
  parameters,
  metrics,
  // These parameters came later. At these values they are left out of run ids, so stored results keep their ids.
  // With a limit in bytes it uses the size of jobs. The text says what happens if all jobs have the same size.
  looksAt: ({ maxBytes }) => (maxBytes < Infinity ? { size: 'never reaches maxBytes' } : {}),
  formulas: 'it forms batches',
  calls: 'required',
  make: (sim, options) => new Batcher(sim, options),
})

/**
 * The tokens of a batch: one request with all the prompts, and all the answers. Its usage is shared out among the members, in
 * proportion to what they asked for.
 */
function mergedTokens(members: readonly Tokens[]): Tokens | undefined {
  if (members.length <= 1) return members[0]
  const sum = (of: (one: Tokens) => number): number => members.reduce((total, one) => total + of(one), 0)
  const isStated = members.every(({ output }) => output !== undefined)
  const wanted = (one: Tokens): number => (isStated ? Math.min(one.output!, one.maxOutput) : 1)
  const prompt = sum((one) => one.prompt)
  const output = sum(wanted)
  let latest: Usage | undefined
  return {
    prompt,
    output: isStated ? output : undefined,
    maxOutput: sum((one) => one.maxOutput),
    // Only the first prompt begins the merged one. Its `takesAnswer` is dropped, since other prompts follow it.
    prefix: members[0]!.prefix.map(({ id, tokens }) => ({ id, tokens })),
    get usage() {
      return latest
    },
    set usage(usage) {
      latest = usage
      if (usage === undefined) return
      for (const [place, one] of members.entries())
        one.usage = {
          cached: place === 0 ? Math.min(usage.cached, one.prompt) : 0,
          output: output === 0 ? 0 : Math.round((usage.output * wanted(one)) / output),
          firstTokenAt: usage.firstTokenAt,
        }
    },
  }
}
