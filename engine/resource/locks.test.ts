import { beforeEach, describe, expect, it } from 'vitest'
import { Deadlock, Locks, type LockOptions, type ProcessBody, Simulation } from '../index.ts'

let sim: Simulation
let locks: Locks<string, string>
let log: [event: string, time: number][]

beforeEach(() => {
  sim = new Simulation({ seed: 'locks' })
  locks = new Locks(sim, { name: 'rows' })
  log = []
})

/** What an owner does: asks for a lock so many seconds after it has the one before. */
type Steps = readonly (readonly [after: number, key: string, options?: LockOptions])[]
const shared = { shared: true }

/** An owner that takes its locks and has all of them for 10 s more, or gives way. */
function owner(name: string, steps: Steps): void {
  function* process(): ProcessBody {
    try {
      for (const [after, key, options] of steps) {
        yield* sim.delay(after)
        yield* locks.acquire(name, key, options)
        log.push([`${name} has ${key}`, sim.now])
      }
      yield* sim.delay(10)
    } catch (error) {
      if (!(error instanceof Deadlock)) throw error
      log.push([`${name} gives way`, sim.now])
    } finally {
      locks.release(name)
    }
  }
  sim.spawn(process(), name)
}

describe('a lock', () => {
  it('is shared by many or had by one, in the order in which they ask', () => {
    owner('a', [[0, 'x', shared]])
    owner('b', [[1, 'x', shared]])
    owner('c', [[2, 'x']])
    owner('d', [[3, 'x', shared]])
    owner('e', [[4, 'x', shared]])
    owner('f', [[5, 'y']])
    sim.run()
    expect(log).toEqual([
      ['a has x', 0],
      ['b has x', 1],
      ['f has y', 5],
      ['c has x', 11],
      ['d has x', 21],
      ['e has x', 21],
    ])
    // c waits for 9 s, d for 18, e for 17.
    expect([locks.wait.count, locks.wait.sum, locks.queue.integral, locks.queue.level]).toEqual([6, 44, 44, 0])
  })

  it('keeps its holder and its queue while many other keys and owners come and go', () => {
    owner('a', [
      [0, 'x'],
      [500, 'y'],
    ])
    owner('b', [[1, 'x']])
    for (let i = 0; i < 200; i++) owner(`other ${i}`, [[i, `key ${i}`]])
    owner('c', [[300, 'x']])
    sim.run()
    expect(log.filter(([event]) => event.endsWith('has x'))).toEqual([
      ['a has x', 0],
      ['b has x', 510],
      ['c has x', 520],
    ])
  })

  it('ends the deadlocks with its readers in the order of their grants', () => {
    owner('a', [
      [0, 'y'],
      [5, 'x'],
    ])
    owner('b', [
      [1, 'x', shared],
      [3, 'y', shared],
    ])
    owner('c', [
      [2, 'x', shared],
      [1, 'y', shared],
    ])
    sim.run()
    expect(log.slice(3)).toEqual([
      ['b gives way', 5],
      ['c gives way', 5],
      ['a has x', 5],
    ])
  })

  it('comes to who shares it and wants it alone before it comes to others', () => {
    owner('a', [[0, 'x', shared]])
    owner('b', [
      [1, 'x', shared],
      [2, 'x'],
    ])
    owner('c', [[2, 'x']])
    sim.run()
    expect(log.slice(2)).toEqual([
      ['b has x', 10],
      ['c has x', 20],
    ])
  })

  it('stays with who has it alone and asks for a share of it', () => {
    owner('a', [
      [0, 'x'],
      [1, 'x', shared],
    ])
    owner('b', [[2, 'x', shared]])
    sim.run()
    expect(log.at(-1)).toEqual(['b has x', 11])
  })

  it('is a lease, which ends on every way out', () => {
    function* first(): ProcessBody {
      using _share = yield* locks.acquire('a', 'x', shared)
      using _whole = yield* locks.acquire('a', 'x')
      yield* sim.delay(5)
    }
    const process = sim.spawn(first())
    sim.schedule(3, () => process.cancel())
    owner('b', [[1, 'x']])
    sim.run()
    expect(log).toEqual([['b has x', 3]])
  })
})

describe('owners that wait for one another', () => {
  const crosswise = (): void => {
    owner('a', [
      [0, 'x'],
      [3, 'y'],
    ])
    owner('b', [
      [1, 'y'],
      [3, 'x', shared],
    ])
  }

  it('are told apart at once: the last to get a lock gives way', () => {
    crosswise()
    sim.run()
    expect(log.slice(2)).toEqual([
      ['b gives way', 4],
      ['a has y', 4],
    ])
    expect(locks.deadlocks.count).toBe(1)
  })

  it('are told apart by a rule of the user', () => {
    const circles: string[][] = []
    const victim = (circle: readonly string[]): string => {
      circles.push([...circle])
      return 'a'
    }
    locks = new Locks(sim, { name: 'rows', victim })
    crosswise()
    sim.run()
    expect(log.slice(2)).toEqual([
      ['a gives way', 4],
      ['b has x', 4],
    ])
    expect(circles).toEqual([['b', 'a']])
    locks = new Locks(sim, { name: 'rows', victim: () => 'nobody' })
    crosswise()
    expect(() => sim.run()).toThrow('Locks "rows", victim(...) = "nobody" (text): expected a member of the cycle.')
  })

  it('are found behind others who wait', () => {
    owner('a', [
      [0, 'x', shared],
      [3, 'y', shared],
    ])
    owner('b', [
      [1, 'y', shared],
      [3, 'x'],
    ])
    // Without it a and b would share y.
    owner('c', [[2, 'y']])
    sim.run()
    expect(log.slice(2)).toEqual([
      ['b gives way', 4],
      ['c has y', 4],
      ['a has y', 14],
    ])
  })

  it('are found where two share a lock and both want it alone', () => {
    for (const [name, after] of [['a', 1] as const, ['b', 2] as const])
      owner(name, [
        [after, 'x', shared],
        [3, 'x'],
      ])
    sim.run()
    expect(log.slice(2)).toEqual([
      ['b gives way', 5],
      ['a has x', 5],
    ])
  })
})

describe('a process that waits for a lock', () => {
  it('can be interrupted, and those behind it go on', () => {
    owner('a', [[0, 'x', shared]])
    function* impatient(): ProcessBody {
      yield* sim.delay(1)
      yield* sim.anyOf(locks.acquire('b', 'x'), sim.delay(3))
    }
    sim.spawn(impatient())
    owner('c', [[2, 'x', shared]])
    sim.run()
    expect(log.at(-1)).toEqual(['c has x', 4])
  })

  it('gives back what it has got and not heard of, and keeps what it had before', () => {
    function* waits(name: string, key: string, before?: LockOptions): ProcessBody {
      if (before !== undefined) yield* locks.acquire(name, key, before)
      yield* sim.delay(1)
      yield* locks.acquire(name, key)
    }
    const waiting = [sim.spawn(waits('b', 'x', shared)), sim.spawn(waits('c', 'y'))]
    function* holder(): ProcessBody {
      for (const key of ['x', 'y']) yield* locks.acquire('a', key, shared)
      yield* sim.delay(3)
      locks.release('a')
      for (const process of waiting) process.cancel()
    }
    sim.spawn(holder())
    owner('d', [[4, 'x', shared]])
    owner('e', [[5, 'x']])
    owner('f', [[6, 'y']])
    sim.schedule(20, () => locks.release('b'))
    sim.run()
    expect(log).toEqual([
      ['d has x', 4],
      ['f has y', 6],
      ['e has x', 20],
    ])
  })

  it('asks for one lock at a time, of a key', () => {
    expect(() => locks.acquire('a', undefined as never)).toThrow(
      'Locks "rows", acquire("a" (text)): expected an owner and a key.',
    )
    function* hasty(): ProcessBody {
      for (const key of ['x', 'y']) yield* locks.acquire('a', key)
      yield* sim.allOf(locks.acquire('b', 'x'), locks.acquire('b', 'y'))
    }
    sim.spawn(hasty())
    expect(() => sim.run()).toThrow(
      'lock y of "rows": its owner already waits for lock x of "rows", and can wait for only one.',
    )
  })
})

it('the end of a run tells who has ended with a lock, and who still waits', () => {
  function* careless(): ProcessBody {
    yield* locks.acquire('a', 'x')
  }
  sim.spawn(careless(), 'careless')
  owner('b', [[2, 'x']])
  sim.schedule(20, () => undefined)
  sim.run(10)
  expect(sim.inspect()).toEqual({
    leaks: [{ resource: 'rows', process: 'careless', units: 1, since: 0 }],
    stuck: [],
    censored: [{ statistic: 'rows.wait', waiting: 1, observed: 1, longest: 8 }],
  })
  expect(() => sim.run()).toThrow('b (lock x of "rows")')
})

it('who wants a lock alone waits as in M/G/1', () => {
  const arrivals = sim.stream('arrivals')
  const works = sim.stream('works')
  function* writer(number: number): ProcessBody {
    using _ = yield* locks.acquire(String(number), 'x')
    yield* sim.delay(works.uniform(0, 1))
  }
  function* source(): ProcessBody {
    for (let i = 0; i < 200_000; i++) {
      yield* sim.delay(arrivals.exponential(1))
      sim.spawn(writer(i))
    }
  }
  sim.spawn(source())
  sim.run()
  // Pollaczek and Khinchin: lambda E[S^2] / (2 (1 - rho)), with E[S^2] = 1/3 and rho = 1/2. Its standard error is 0.003.
  expect(locks.wait.mean).toBeCloseTo(1 / 3, 2)
})
