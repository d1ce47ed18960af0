import { describe, expect, it } from 'vitest'
import { type ProcessBody, Resource, Simulation, Stint } from '../index.ts'

class Work extends Stint<string> {
  private readonly seconds: number
  private readonly log: unknown[]

  constructor(resource: Resource, seconds: number, log: unknown[] = []) {
    super(resource)
    this.seconds = seconds
    this.log = log
  }

  begin() {
    return this.seconds
  }

  finish() {
    this.release()
    return 'done'
  }

  givenUp(hadServer: boolean) {
    this.log.push(hadServer ? 'given up at work' : 'given up in the queue')
  }
}

const world = () => {
  const sim = new Simulation({ seed: 'begin' })
  const log: unknown[] = []
  return { sim, log, listener: { ended: (value: unknown) => log.push([sim.now, value]) } }
}

describe('sim.begin', () => {
  it('starts a process within the event, also one of another process, and tells of its end', () => {
    const { sim, log, listener } = world()
    function* inner(): ProcessBody<number> {
      log.push(`begins at ${sim.now} in ${sim.currentProcess?.name}`)
      yield* sim.delay(2)
      return 7
    }
    function* outer(): ProcessBody {
      yield* sim.delay(1)
      sim.begin(inner(), listener)
      log.push(`goes on at ${sim.now} in ${sim.currentProcess?.name}`)
    }
    sim.spawn(outer(), 'outer')
    sim.run()
    expect(log).toEqual(['begins at 1 in process-2', 'goes on at 1 in outer', [3, 7]])
  })

  it('tells of what is over at once in a later event of the instant', () => {
    const { sim, log, listener } = world()
    // oxlint-disable-next-line require-yield -- it is over at once
    function* nothing(): ProcessBody<number> {
      return 1
    }
    sim.schedule(1, () => {
      sim.begin(nothing(), listener)
      log.push('goes on')
    })
    sim.run()
    expect(log).toEqual(['goes on', [1, 1]])
  })

  it('gives up what is cancelled', () => {
    const { sim, log, listener } = world()
    const servers = new Resource(sim, { name: 'servers', capacity: 1 })
    const served = sim.begin(new Work(servers, 5, log).wait, listener)
    const waiting = sim.begin(new Work(servers, 5, log).wait, listener)
    sim.schedule(1, () => waiting.cancel())
    sim.schedule(2, () => served.cancel())
    sim.run()
    expect(log).toEqual(['given up in the queue', [1, undefined], 'given up at work', [2, undefined]])
    expect([servers.inUse, servers.queueLength, sim.now]).toEqual([0, 0, 2])
  })
})

describe('a once', () => {
  it('that fails and is waited for by nobody ends the run', () => {
    const { sim } = world()
    sim.once('answer').fail(new Error('unheard'))
    expect(() => sim.run()).toThrow('unheard')
  })

  it('tells all who wait, in their order, but for those who have left', () => {
    const { sim, log } = world()
    const answer = sim.once<string>('answer')
    function* asker(name: string): ProcessBody {
      log.push(`${name}: ${yield* answer}`)
    }
    const [, second] = ['first', 'second', 'third'].map((name) => sim.spawn(asker(name)))
    sim.schedule(1, () => second!.cancel())
    sim.schedule(2, () => answer.succeed('yes'))
    sim.run()
    expect(log).toEqual(['first: yes', 'third: yes'])
  })
})

describe('a stint', () => {
  it('waits as acquire, delay and release do, in fewer events', () => {
    const run = (visit: (sim: Simulation, servers: Resource, seconds: number) => ProcessBody<unknown>) => {
      const { sim, log } = world()
      const servers = new Resource(sim, { name: 'servers', capacity: 2 })
      const work = sim.stream('work')
      const customer = function* (): ProcessBody {
        yield* visit(sim, servers, work.exponential(1))
        log.push(sim.now)
      }
      for (let i = 0; i < 50; i++) sim.schedule(i / 3, () => sim.spawn(customer()))
      sim.run()
      return { log, wait: servers.wait.mean, busy: servers.busy.mean, events: sim.executed }
    }
    const whole = run((_, servers, seconds) => new Work(servers, seconds).wait)
    const steps = run(function* (sim, servers, seconds) {
      using _ = yield* servers.acquire()
      yield* sim.delay(seconds)
    })
    expect(whole).toEqual({ ...steps, events: steps.events - 50 })
  })

  it('says that it cannot be preempted', () => {
    const { sim, listener } = world()
    const servers = new Resource(sim, { name: 'servers', capacity: 1, discipline: 'preemptive' })
    sim.begin(new Work(servers, 5).wait, listener)
    sim.schedule(1, () => servers.setCapacity(0))
    expect(() => sim.run()).toThrow(
      'Resource "servers" at t=1 s preempts a Stint: expected a discipline other than preemptive.',
    )
  })
})
