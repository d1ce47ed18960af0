import { arrivals } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { parameters } from './parameters.ts'
import { formulas, slow } from './theory.ts'

interface Task {
  readonly arrivedAt: number
  readonly work: number
}

export default defineModel({
  name: 'clusters/work-stealing',
  title: 'Work stealing',
  source: 'Mitzenmacher, Analyses of load stealing models based on differential equations, SPAA 1998',
  labels: `attempts: Steal attempts; load: Load per machine; steals: Steals per task`,
  parameters,
  dependsOn: { stealFrom: { attempts: { not: 0 } }, stealTime: { attempts: { not: 0 } } },
  metrics: {
    meanLatency: { unit: 's', doc: 'Mean time in system of a task, from arrival to completion.' },
    steals: { unit: 'steals', best: 'none', doc: 'Mean number of times a task is stolen.' },
    failedAttempts: { unit: 'attempts', best: 'smallest', doc: 'Number of failed steal attempts per completed task.' },
    utilisation: { unit: '1', kind: 'utilisation', best: 'none', doc: 'Time-average fraction of busy machines.' },
  },
  theory: formulas,
  laws: { load: (p) => p.load, slow },
  run: { warmUp: 40, horizon: 80, replications: 10 },
  build(sim, p) {
    const queues: Task[][] = Array.from({ length: p.machines }, () => [])
    const working = sim.timeWeighted('working')
    const response = sim.tally('response')
    const steals = sim.counter('steals')
    const failed = sim.counter('failed attempts')
    const works = sim.stream('work')
    const places = sim.stream('places')
    const victims = sim.stream('victims')

    const add = (machine: number, task: Task): void => {
      if (queues[machine]!.push(task) === 1) begin(machine)
    }
    const begin = (machine: number): void => {
      working.add(1)
      sim.schedule(queues[machine]![0]!.work, () => end(machine))
    }
    const end = (machine: number): void => {
      const queue = queues[machine]!
      response.record(sim.now - queue.shift()!.arrivedAt)
      working.add(-1)
      if (queue.length > 0) begin(machine)
      else steal(machine)
    }
    /** Steals the task at the tail of a victim's queue, which has the longest wait ahead. */
    const steal = (thief: number): void => {
      for (let attempt = 0; attempt < p.attempts && p.machines > 1; attempt++) {
        const other = victims.integer(0, p.machines - 2)
        const queue = queues[other < thief ? other : other + 1]!
        if (queue.length < p.stealFrom) {
          failed.increment()
          continue
        }
        const task = queue.pop()!
        steals.increment()
        if (p.stealTime === 0) add(thief, task)
        else sim.schedule(p.stealTime, () => add(thief, task))
        return
      }
    }
    const rate = (p.machines * p.load) / p.taskTime.mean
    arrivals(sim, { rate, stream: sim.stream('arrivals') }, () => {
      add(places.integer(0, p.machines - 1), { arrivedAt: sim.now, work: p.taskTime.sample(works) })
    })

    return () => ({
      meanLatency: response.mean,
      steals: steals.count / response.count,
      failedAttempts: failed.count / response.count,
      utilisation: working.mean / p.machines,
    })
  },
})
