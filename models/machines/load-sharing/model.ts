import { arrivals, type ProcessBody, Resource, type Simulation } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { dependsOn, parameterProblem, parameters, type Settings } from './parameters.ts'
import { formulas, queues } from './theory.ts'

export default defineModel({
  name: 'machines/load-sharing',
  title: 'Load sharing by remote execution and process migration',
  source:
    'Eager, Lazowska and Zahorjan, "Adaptive load sharing in homogeneous distributed systems", IEEE TSE 12(5), 1986; Harchol-Balter and Downey, "Exploiting process lifetime distributions for dynamic load balancing", ACM TOCS 15(3), 1997',
  labels: `threshold: Queue length threshold; placed: Share of processes sent elsewhere`,
  parameters,
  dependsOn,
  metrics: {
    meanLatency: { unit: 's', doc: 'Mean time in system of a process, from arrival to completion, R.' },
    placed: {
      unit: '1',
      kind: 'share',
      best: 'none',
      doc: 'Fraction of new processes that are sent to another machine.',
    },
    moved: { unit: 'moves', best: 'none', doc: 'Mean number of migrations per process after it has started running.' },
    residual: {
      unit: 's',
      best: 'none',
      doc: 'Median remaining CPU time of processes that have run for `age`.',
      quantile: 0.5,
    },
  },
  theory: formulas,
  laws: { load: (p) => p.arrivalRate * p.work.mean, queues },
  run: { warmUp: 50, horizon: 350, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const cluster = clusterOf(sim, p)
    const works = sim.stream('work')
    const places = sim.stream('places')
    const response = sim.tally('response')
    const placed = sim.tally('placed')
    const moved = sim.tally('moved')
    const residual = sim.quantiles('residual')

    function* process(home: number, work: number): ProcessBody {
      const beganAt = sim.now
      const asks = (p.moves === 'new' || p.moves === 'both') && cluster.inside(home) >= p.threshold
      const other = asks ? cluster.find(home, p.threshold) : undefined
      placed.record(other === undefined ? 0 : 1)
      if (other !== undefined) yield* sim.delay(p.transfer)
      moved.record(yield* cluster.run(other ?? home, work))
      response.record(sim.now - beganAt)
    }
    arrivals(sim, { rate: p.nodes * p.arrivalRate, stream: sim.stream('arrivals') }, () => {
      const work = p.work.sample(works)
      if (work > p.age) residual.record(work - p.age)
      sim.spawn(process(places.integer(0, p.nodes - 1), work))
    })

    return () => ({ meanLatency: response, placed, moved, residual })
  },
})

/** Machines that probe one another at random for spare capacity. */
export function clusterOf(sim: Simulation, p: Settings) {
  const machines = Array.from({ length: p.nodes }, (_, i) => new Resource(sim, { name: `machine ${i}`, capacity: 1 }))
  const asked = sim.stream('probes')

  /** Processes at a machine. */
  function inside(machine: number): number {
    const { busy, queue } = machines[machine]!
    return busy.level + queue.level
  }

  /** The first probed machine with fewer than `fewerThan` processes, if any. */
  function find(from: number, fewerThan: number): number | undefined {
    for (let i = 0; i < p.probes && p.nodes > 1; i++) {
      const other = asked.integer(0, p.nodes - 2)
      const machine = other < from ? other : other + 1
      if (inside(machine) < fewerThan) return machine
    }
    return undefined
  }

  /** An idle machine, if the process is old enough: it will likely run as long again, which all waiting processes would save. */
  function better(at: number, age: number): number | undefined {
    const waiting = inside(at) - 1
    return waiting > 0 && age > p.transfer / waiting ? find(at, 1) : undefined
  }

  /**
   * Runs a process to completion, migrating it if it is old, others wait behind it, and another machine is idle.
   * @returns the number of migrations
   */
  function* run(machine: number, work: number): ProcessBody<number> {
    const stays = p.moves === 'none' || p.moves === 'new'
    let at = machine
    let done = 0
    let moves = 0
    let check = stays ? Infinity : p.age
    for (;;) {
      const lease = yield* machines[at]!.acquire()
      let next: number | undefined
      while (next === undefined && done < work) {
        const until = Math.min(work, check)
        yield* sim.delay(until - done)
        done = until
        if (done < work) next = better(at, done)
        check *= 2
      }
      lease.release()
      if (next === undefined) return moves
      moves++
      yield* sim.delay(p.transfer)
      at = next
    }
  }
  return { inside, find, run }
}
