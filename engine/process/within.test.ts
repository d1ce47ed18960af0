import { beforeEach, describe, expect, it } from 'vitest'
import { Interrupted, type ProcessBody, Rejected, Resource, Simulation, Store, timedOut } from '../index.ts'

let sim: Simulation
let store: Store<string>

beforeEach(() => {
  sim = new Simulation({ seed: 'within' })
  store = new Store(sim, { name: 'mail', capacity: 1 })
})

describe('sim.within', () => {
  it.each([
    [1, 'letter', 1, 0],
    [2, 'letter', 2, 0],
    [3, timedOut, 2, 1],
  ])('gives an item that comes after %i s, if that is within 2 s', (at, result, end, left) => {
    sim.schedule(at, () => store.offer('letter'))
    expect([sim.runUntil(sim.within(2, store.get())), sim.now]).toEqual([result, end])
    sim.run()
    expect([store.size, store.getsWaiting, sim.now]).toEqual([left, 0, at])
  })

  it('lets steps that take exactly as long end in time, and cancels a generator that takes longer', () => {
    const log: unknown[] = []
    function* steps(count: number): ProcessBody<string> {
      try {
        for (let i = 0; i < count; i++) yield* sim.delay(0.1)
        return 'done'
      } finally {
        log.push(sim.now)
      }
    }
    expect([3, 4].map((count) => sim.runUntil(sim.within(0.3, steps(count))))).toEqual(['done', timedOut])
    sim.run()
    expect([log, sim.now]).toEqual([[0.3, 0.6], 0.6])
  })

  it('waits for all steps of a scope, and so does anyOf', () => {
    const scope = sim.scope()
    function* child(depth: number): ProcessBody {
      yield* sim.delay(1)
      if (depth > 0) scope.spawn(child(depth - 1))
    }
    scope.spawn(child(5))
    expect([sim.runUntil(sim.within(2.5, scope)), sim.now]).toEqual([timedOut, 2.5])
    expect([sim.runUntil(sim.anyOf(scope, sim.delay(9))).index, sim.now]).toEqual([0, 6])
  })

  it('does not resume a process that the end of its generator has cancelled', () => {
    function* child(): ProcessBody {
      try {
        yield* sim.delay(5)
      } finally {
        parent.cancel()
      }
    }
    const parent = sim.spawn(sim.within(1, child()) as ProcessBody<unknown>)
    const ran: number[] = []
    sim.schedule(2, () => [1, 2, 3, 4, 5, 6].forEach((i) => sim.schedule(i, () => ran.push(i))))
    sim.run()
    expect(ran).toEqual([1, 2, 3, 4, 5, 6])
  })

  it('takes no event for what is over at once', () => {
    const open = sim.gate('door', { open: true })
    expect([sim.runUntil(sim.within(0, open)), sim.executed]).toEqual([undefined, 1])
    expect(sim.enter(sim.within(0, open) as ProcessBody<unknown>, undefined).done).toBe(true)
  })

  it('passes on failures and interrupts, and leaves no event behind', () => {
    const full = new Resource(sim, { name: 'desk', capacity: 0, queueLimit: 0 })
    const broken = sim.once()
    const errors: unknown[] = []
    function* waiter(): ProcessBody {
      for (const waitable of [full.acquire(), broken, store.get()]) {
        try {
          yield* sim.within<unknown>(10, waitable)
        } catch (error) {
          errors.push((error as object).constructor)
        }
      }
    }
    const process = sim.spawn(waiter())
    sim.schedule(1, () => broken.fail(new RangeError('broken')))
    sim.schedule(2, () => process.interrupt())
    sim.run()
    expect([errors, sim.now, store.getsWaiting]).toEqual([[Rejected, RangeError, Interrupted], 2, 0])
  })

  it('gives back what it has got when its combination is given up', () => {
    store.offer('letter')
    const all = sim.allOf(sim.within(5, store.get()), sim.delay(3))
    expect(sim.runUntil(sim.within(1, all))).toBe(timedOut)
    expect(store.contents()).toEqual(['letter'])
  })

  it('adds no item as a part of anyOf that loses', () => {
    const getter = sim.spawn(store.get() as ProcessBody<string>, { daemon: true })
    expect(sim.runUntil(sim.anyOf(sim.delay(0), sim.within(1, store.put('letter')))).index).toBe(0)
    sim.run()
    expect([getter.done, store.size]).toEqual([false, 0])
  })

  it.each([
    ['within', (body: ProcessBody) => sim.within(1, body)],
    ['anyOf', (body: ProcessBody) => sim.anyOf(body, sim.delay(1))],
  ])('names the process and the time when a generator that %s cancels fails to clean up', (_, limited) => {
    const cleanUp = (): void => {
      throw new RangeError('broken')
    }
    function* slow(): ProcessBody {
      try {
        yield* sim.delay(5)
      } finally {
        cleanUp()
      }
    }
    expect(() => sim.runUntil<unknown>(limited(slow()))).toThrow('"process-2" failed at t=1 s: RangeError: broken')
  })

  describe('if its work fails in the instant in which the caller leaves', () => {
    function failWith(error: Error): void {
      function* work(): ProcessBody {
        yield* sim.delay(1)
        throw error
      }
      const caller = sim.spawn(sim.within(5, work()) as ProcessBody<unknown>)
      sim.run(0.5)
      sim.scheduleAt(1, () => caller.cancel())
    }

    it('drops an interrupt', () => {
      failWith(new Interrupted())
      expect(() => sim.run()).not.toThrow()
    })

    it('names the process for any other error', () => {
      failWith(new RangeError('broken'))
      expect(() => sim.run()).toThrow('"process-2" failed at t=1 s: RangeError: broken')
    })
  })

  it('says what a process waits for, and what is wrong with its arguments', () => {
    sim.spawn(sim.within(Infinity, store.get()) as ProcessBody<unknown>, 'reader')
    expect(() => sim.run()).toThrow('reader (store "mail")')
    expect(() => sim.within(1, [store.get()] as never)).toThrow('expected something to wait for')
    expect(() => sim.within(-1, store.get())).toThrow('sim.within, duration = -1: expected a number of seconds >= 0.')
    expect(() => sim.within(1, store.get as never)).toThrow('expected something to wait for, not the function')
  })
})
