import { describe, expect, it } from 'vitest'
import { type ProcessBody, Simulation } from '../../../engine/index.ts'
import { defaultWindows } from '../../framework/model/plan.ts'
import { resolveParameters } from '../../framework/model/resolve.ts'
import { simulate } from '../../framework/model/simulate.ts'
import { Agents, failure, type Job, type Outcome, partKinds, type PartOf, Retry, system } from '../index.ts'
import { Scripted } from '../testing/scripted.ts'

type Options = Omit<ConstructorParameters<typeof Agents>[1], 'name'>

/**
 * A model that gives its first token after 0.25 s and its answer after 1 s, with 100 tokens cached.
 * @param fails the number of a call, from 1
 */
function world(fails = 0) {
  const sim = new Simulation({ seed: 'agents' })
  const jobs: Job[] = []
  const llm = {
    name: 'llm',
    inside: 0,
    *call(job: Job): ProcessBody<Outcome> {
      if (jobs.push(job) === fails) return failure('llm', 'limited')
      const { output, maxOutput } = job.tokens!
      const firstTokenAt = sim.now + 0.25
      yield* sim.delay(1)
      job.tokens!.usage = { cached: 100, output: Math.min(output!, maxOutput), firstTokenAt }
      return undefined
    },
  }
  const usual = { agents: 1, tasks: 1, turns: 3, promptTokens: 1000, outputTokens: 10, toolTokens: 90, toolTime: 2 }
  const agents = (options: Options = {}) => new Agents(sim, { name: 'agents', calls: llm, ...usual, ...options })
  const run = (options?: Options) => {
    const { seen } = agents(options)
    sim.run()
    return seen
  }
  return { sim, jobs, llm, agents, run, prompts: () => jobs.map(({ tokens }) => tokens!.prompt) }
}

describe('a task', () => {
  it('sends a context that grows by each answer and tool result, and ends with its last answer', () => {
    const { run, prompts } = world()
    const seen = run({ inputPrice: 2, cachedPrice: 1, outputPrice: 10 })
    expect(prompts()).toEqual([1000, 1100, 1200])
    expect([seen.meanTaskTime, seen.meanFirstToken, seen.tokensPerTask]).toEqual([7, 0.25, 3330])
    expect(seen.p99TaskTime.quantile(0.99)).toBeCloseTo(7, 1)
    expect(seen.costPerTask).toBeCloseTo((2 * 3000 + 300 + 10 * 30) / 1e6, 12)
  })

  it('adds the answers of parallel calls as the server has cut them, and the results of all tools', () => {
    const { run, prompts } = world()
    expect(run({ turns: 2, parallelCalls: 2, toolCalls: 3, maxOutputTokens: 4 }).meanTaskTime).toBe(4)
    expect(prompts()).toEqual([1000, 1000, 1278, 1278])
  })

  it('goes on at once without tool calls', () => {
    expect(world().run({ toolCalls: 0 }).meanTaskTime).toBe(3)
  })

  it('shares only the system prompt with other tasks, and keeps its key', () => {
    const { run, jobs } = world()
    run({ agents: 2, turns: 2, prefixTokens: 600 })
    const [a1, b1, a2] = jobs.map(({ key, tokens }) => [key, ...tokens!.prefix.map(({ id }) => id)])
    expect(a2).toEqual(a1)
    expect(a1!.map((id, i) => id === b1![i])).toEqual([false, true, false, false])
    expect(jobs[2]!.tokens!.prefix.map(({ tokens }) => tokens)).toEqual([600, 400, 100])
  })

  it('replaces its history by a summary above compactAt', () => {
    const { run, prompts, jobs } = world()
    expect(run({ turns: 4, compactAt: 1150, summaryTokens: 20 }).compactions).toBe(1)
    expect(prompts()).toEqual([1000, 1100, 1200, 1020, 1120])
    const [before, after] = [jobs[2]!, jobs[3]!].map(({ tokens }) => tokens!.prefix.map(({ id }) => id))
    expect(before!.map((id, i) => id === after![i])).toEqual([true, false])
  })

  it('ends with a call that fails, and has wasted its tokens', () => {
    const seen = world(2).run({ tasks: 2, outputPrice: 1e6 })
    expect([seen.taskSuccess, seen.failedTasks, seen.success]).toEqual([0.5, 1, 0.8])
    expect([seen.wastedTokens, seen.costPerTask]).toEqual([1010 / 4340, 40])
  })

  it('pays for attempts that the server completes after their time-out', () => {
    const { sim, llm, run } = world()
    const calls = new Retry(sim, { name: 'retry', attempts: 2, timeout: '100ms', backoff: 'none', calls: llm })
    const seen = run({ calls, outputPrice: 1e6 })
    expect([seen.failedTasks, seen.cost, seen.wastedTokens]).toEqual([1, 20, 1])
  })

  it.each([
    [false, 0],
    [true, 1],
  ])('calls the other parts as tools, and survives a failure only of an optional one (%s)', (optional, success) => {
    const { sim, llm, run } = world()
    const database = new Scripted(sim, [0.5, ['failed', 0]])
    expect(run({ calls: [llm, { to: database, optional }] }).taskSuccess).toBe(success)
    expect(database.times).toEqual([3, 6.5])
  })

  it('gives its tool calls their keys and its class, and no tokens', () => {
    const { sim, llm, run } = world()
    const asked: unknown[] = []
    const tool = new Scripted(sim, [0])
    const call = ({ key, kind, priority, tokens }: Job) => (asked.push([key, kind, priority, tokens]), tool.call())
    run({ turns: 2, toolKeys: 7.5, class: 'batch', priority: 2, calls: [llm, { name: 'tool', inside: 0, call }] })
    expect(asked).toEqual([[7, 'batch', 2, undefined]])
  })
})

describe('agents', () => {
  it('start evenly over rampUp, and pause between tasks', () => {
    const { run, jobs } = world()
    run({ agents: 2, tasks: 2, turns: 1, rampUp: 20, think: 3 })
    expect(jobs.map(({ enteredAt }) => enteredAt)).toEqual([0, 4, 10, 14])
  })

  it('are multiplied by a load, and finish their tasks when it is over', () => {
    const { sim, agents } = world()
    const part = agents({ agents: 2, tasks: 'unlimited', think: 0 })
    const activeAt = (time: number, pace: number): number => {
      part.pace = pace
      sim.run(time)
      return part.seen.unfinishedTasks
    }
    expect([activeAt(1, 1), activeAt(2, 3), activeAt(3, 1), activeAt(4, 2), activeAt(20, 1)]).toEqual([2, 6, 6, 6, 2])
  })

  it('refuse to repeat tasks that take no time', () => {
    const { sim, run } = world()
    const calls = new Scripted(sim, [['limited', 0]])
    expect(() => run({ tasks: 'unlimited', think: 0, calls })).toThrow('agents.think is 0 and tasks end at once')
  })

  it.each([
    [{ prefixTokens: 1001 }, 'agents.prefixTokens is 1001, more than promptTokens'],
    [{ compactAt: 2000 }, 'agents.compactAt is 2000: expected more than'],
    [{ toolCalls: 1e6 }, 'agents.toolCalls has the mean 1000000: expected at most 10000'],
    [{ calls: [] }, 'agents.calls is missing'],
  ])('refuse %o', (options, message) => {
    expect(() => world().run(options)).toThrow(message)
  })
})

describe('a system with agents', () => {
  const of = (agents: object, more: Record<string, PartOf> = {}) =>
    system({
      name: 'test/agents',
      title: 'Agents',
      parts: {
        agents: { part: 'agents', turns: 3, toolTime: 1, calls: ['llm', 'tool'], ...agents },
        llm: { part: 'station', servers: 'unlimited', work: 1 },
        tool: { part: 'station', servers: 10, work: 1 },
        ...more,
      },
    })
  const run = { parameters: {}, seed: '1', replication: 0, warmUp: 0, horizon: 100 }

  it('ends with the last task of a batch, and measures all of it by default', () => {
    const model = of({ tasks: 1 })
    const { stop, responses, remarks } = simulate(model, run)
    expect([stop, responses['agents.taskRate'], remarks]).toEqual(['stopped', 10 / 7, undefined])
    expect(model.run).toMatchObject({ warmUp: 0, horizon: 86_400 })
  })

  it('has the default run that suits each design point', () => {
    for (const model of [of({ tasks: 1 }), of({})]) {
      const points = [1, 'unlimited'].map((tasks) => resolveParameters(model, { 'agents.tasks': tasks }).values)
      expect(defaultWindows(model, points).map(({ warmUp }) => warmUp)).toEqual([0, 60])
    }
  })

  it('goes on for other clients', () => {
    const users = { part: 'open-clients', rate: 1, calls: 'llm' }
    expect(simulate(of({ tasks: 1 }, { users }), run).stop).toBe('horizon')
  })

  it('warns of a batch that the horizon cuts off', () => {
    const { remarks } = simulate(of({ tasks: 1 }), { ...run, horizon: 5 })
    expect(remarks!.map(({ text }) => text).join()).toContain('10 agents are still working')
  })

  it('knows the load of its tools', () => {
    const model = of({ rate: 2, toolCalls: 5 })
    const [overload] = model.overloads!(resolveParameters(model, {}).resolved)
    expect(overload).toMatchObject({ part: 'tool', comes: expect.closeTo(2 * 2 * 5), does: 10 })
  })

  it('knows the mean tokens of a call', () => {
    const kind = partKinds.get('agents')!
    const { resolved } = resolveParameters(of({}), {})
    const p = Object.fromEntries(Object.keys(kind.parameters).map((key) => [key, resolved[`agents.${key}`]]))
    // Prompts of 2000, 2700 and 3400 tokens, of which 2000, 500 and 500 are new.
    expect(kind.flow!(p).sends!(0).tokens).toEqual({ prompt: 2700, output: 200, shared: 1700, history: 1700 })
  })
})
