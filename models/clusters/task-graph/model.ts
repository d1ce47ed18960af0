import { Order, type ProcessBody, type Simulation, Store } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { chainsOf, independent, readTasks, type Task, treeOf } from './graphs.ts'
import { dependsOn, parameterProblem, parameters, type Settings } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'clusters/task-graph',
  title: 'List scheduling of a task graph (DAG)',
  source: 'Graham, Bounds on multiprocessing timing anomalies, SIAM Journal on Applied Mathematics 17(2), 1969',
  labels: `graph: Task graph; idle: Share of idle time`,
  parameters,
  dependsOn,
  metrics: {
    makespan: { unit: 's', doc: 'Time until all tasks are done.' },
    work: { unit: 's', best: 'none', doc: 'Total run time of all tasks, W.' },
    speedUp: {
      unit: '1',
      kind: 'number',
      best: 'largest',
      doc: 'Speed-up over one machine: work divided by makespan.',
      ratio: ['work', 'makespan'],
    },
    idle: { unit: '1', kind: 'share', best: 'none', doc: 'Fraction of machine time spent idle.' },
    longestChain: {
      unit: 's',
      best: 'none',
      doc: 'Length of the critical path, the longest chain of dependent tasks, L.',
    },
  },
  theory: formulas,
  run: { horizon: Infinity, replications: 500 },
  check: parameterProblem,
  build(sim, p) {
    const taskTimes = sim.stream('task times')
    const orders = sim.stream('orders')
    let makespan = NaN
    let work = p.link
    let longestChain = p.link

    const draw = (): number => p.taskTime.sample(taskTimes)
    function graph(): readonly Task[] {
      if (p.graph === 'file') return readTasks(p.list.text) as readonly Task[]
      return p.graph === 'reduction-tree' ? treeOf(p.tasks, draw) : independent(p.tasks, draw)
    }
    function listOf(tasks: readonly Task[], chains: readonly number[]): readonly number[] {
      const list = [...tasks.keys()]
      if (p.order === 'random') orders.shuffle(list)
      if (p.order === 'longest-first') list.sort((a, b) => tasks[b]!.time - tasks[a]!.time)
      if (p.order === 'critical-path') list.sort((a, b) => chains[b]! - chains[a]!)
      return list
    }

    function* stages(): ProcessBody {
      for (let stage = 0; stage < (p.graph === 'fork-join' ? p.stages : 1); stage++) {
        const tasks = graph()
        const chains = chainsOf(tasks)!
        work += tasks.reduce((sum, { time }) => sum + time, 0)
        longestChain += chains.reduce((most, chain) => Math.max(most, chain), 0)
        yield* build(sim, p, tasks, listOf(tasks, chains))
      }
      yield* sim.delay(p.link)
      makespan = sim.now
    }
    sim.spawn(stages())

    return () => ({ makespan, work, speedUp: work / makespan, idle: 1 - work / (p.machines * makespan), longestChain })
  },
})

/** List scheduling: a free machine takes the first ready task of the list, and never idles while one is ready. */
function* build(sim: Simulation, p: Settings, tasks: readonly Task[], list: readonly number[]): ProcessBody {
  const done = sim.once('build')
  /** Per task: position in the list, successors, and number of unmet dependencies (preparation by the master counts as one). */
  const places: number[] = []
  const followers: number[][] = tasks.map(() => [])
  const missing = tasks.map(({ needs }) => needs.length + 1)
  for (const [place, task] of list.entries()) {
    places[task] = place
    for (const need of tasks[task]!.needs) followers[need]!.push(task)
  }
  /** List positions of the ready tasks. */
  const ready = new Store<number>(sim, { name: 'ready tasks', order: (a, b) => a - b })
  let free = p.machines
  let left = list.length

  /** One dependency of a task is met. */
  function supply(task: number): void {
    if (--missing[task]! === 0) ready.offer(places[task]!)
  }

  function choose(): void {
    for (; free > 0 && ready.size > 0; free--) sim.begin(run(), undefined)
  }

  /** A machine does the first task that is ready. */
  function* run(): ProcessBody {
    const task = list[yield* ready.get()]!
    yield* sim.delay(tasks[task]!.time)
    free++
    for (const next of followers[task]!) supply(next)
    if (--left === 0) done.succeed()
    // Machines choose only after all completions of this instant.
    else sim.schedule(0, choose, Order.late)
  }

  // The master prepares one task after the other.
  const preparation = p.serialPart + (8 * p.transfer) / p.bandwidth
  for (const task of list) {
    if (preparation > 0) yield* sim.delay(preparation)
    supply(task)
    if (ready.size === 1) sim.schedule(0, choose, Order.late)
  }
  yield* done
}
