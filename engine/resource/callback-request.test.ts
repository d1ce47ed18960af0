import { beforeEach, describe, expect, it } from 'vitest'
import { Resource, Simulation, type Lease, type ProcessBody, type RequestOptions } from '../index.ts'

let sim: Simulation
let log: string[]
beforeEach(() => {
  sim = new Simulation({ seed: 'callbacks' })
  log = []
})

/** Holds a server for so long, and tells what becomes of it. */
function visit(desk: Resource, name: string, work: number, options: RequestOptions = {}): Lease {
  const tell = (reason: Error): void => void log.push(`${sim.now} ${name} ${reason.name}`)
  const serve = (lease: Lease): void => {
    log.push(`${sim.now} ${name}`)
    sim.schedule(work, () => lease.release())
  }
  return desk.request(serve, { onRefused: tell, onPreempted: tell, ...options })
}

describe('a request with a callback', () => {
  it('can be reused for the same resource, and can then be given up while it waits', () => {
    const [desk, other] = ['desk', 'other'].map((name) => new Resource(sim, { name, capacity: 1 }))
    const note = (): void => void log.push(`${sim.now} again`)
    const first = desk!.request(note)
    first.release()
    visit(desk!, 'a', 2)
    expect(desk!.requestAgain(first, note) === first).toBe(true)
    first.release()
    expect(desk!.queueLength).toBe(0)
    desk!.requestAgain(first, note)
    sim.run()
    first.release()
    expect(other!.requestAgain(first, note) === first).toBe(false)
    expect(log).toEqual(['0 again', '0 a', '2 again', '2 again'])
  })

  it('is served as that of a process is, with the same statistics', () => {
    const means = (style: 'callbacks' | 'processes'): number[] => {
      const own = new Simulation({ seed: 'M/M/2' })
      const gaps = own.stream('gaps')
      const works = own.stream('works')
      const desk = new Resource(own, { name: 'desk', capacity: 2 })
      function* customer(work: number): ProcessBody {
        const lease = yield* desk.acquire()
        yield* own.delay(work)
        lease.release()
      }
      const arrive = (): void => {
        const work = works.exponential(1)
        if (style === 'processes') own.spawn(customer(work))
        else desk.request((lease) => own.schedule(work, () => lease.release()))
        own.schedule(gaps.exponential(0.6), arrive)
      }
      arrive()
      own.run(10_000)
      return [desk.wait.count, desk.wait.mean, desk.busy.mean, desk.queue.mean, desk.queue.max]
    }
    expect(means('callbacks')).toEqual(means('processes'))
  })

  it('is granted within the call when a server is free, and can be given up while it waits', () => {
    const desk = new Resource(sim, { name: 'desk', capacity: 1 })
    const a = visit(desk, 'a', 2)
    const b = visit(desk, 'b', 2)
    visit(desk, 'c', 2)
    expect(log).toEqual(['0 a'])
    b.release()
    b.release()
    expect([desk.queueLength, desk.inUse]).toEqual([1, 1])
    sim.schedule(1, () => a.release())
    sim.run()
    expect(log).toEqual(['0 a', '1 c'])
    expect([desk.inUse, desk.wait.count, sim.now]).toEqual([0, 2, 3])
  })

  it('hears why it is refused: at once where it may not join, later where it gives up or is pushed out', () => {
    const options = { capacity: 1, discipline: 'priority', queueLimit: 1, pushOut: true } as const
    const desk = new Resource(sim, { name: 'desk', ...options })
    visit(desk, 'a', 4)
    visit(desk, 'b', 4, { baulk: () => true })
    visit(desk, 'c', 4, { priority: 2 })
    visit(desk, 'd', 4, { priority: 2 })
    expect(log).toEqual(['0 a', '0 b Baulked', '0 d Rejected'])
    visit(desk, 'e', 4, { priority: 1, patience: 3 })
    sim.run()
    expect(log.slice(3)).toEqual(['0 c Rejected', '3 e Reneged'])
    expect([desk.rejected.count, desk.baulked.count, desk.reneged.count]).toEqual([2, 1, 1])
    expect(() => desk.request(() => {}, { units: 2 })).toThrow('units = 2')
  })

  it('hears that it has lost its server, and has to', () => {
    const desk = new Resource(sim, { name: 'desk', capacity: 1, discipline: 'preemptive' })
    visit(desk, 'low', 5, { priority: 1 })
    sim.schedule(2, () => visit(desk, 'high', 1))
    sim.run()
    expect(log).toEqual(['0 low', '2 high', '2 low Preempted'])
    expect(desk.inUse).toBe(0)
    desk.request(() => {}, { priority: 1 })
    expect(() => visit(desk, 'high', 1)).toThrow('Resource "desk" at t=5 s preempts a request')
  })

  it('does not nest in others, however many leave at once', () => {
    const desk = new Resource(sim, { name: 'desk', capacity: 1 })
    const served: number[] = []
    visit(desk, 'first', 1)
    for (let i = 0; i < 100_000; i++) {
      desk.request((lease) => {
        lease.release()
        served.push(i)
      })
    }
    sim.run()
    expect(served).toEqual(Array.from({ length: 100_000 }, (_, i) => i))
  })
})
