// Five machines make parts until they break down. A repair preempts the other work of the only mechanic.
import { Interrupted, Resource, Simulation } from 'meanwhile'

const minute = 60
const sim = new Simulation({ seed: 'machine shop' })
const mechanic = new Resource(sim, { name: 'mechanic', capacity: 1, discipline: 'preemptive' })
const parts = sim.counter('parts')
const otherJobs = sim.counter('other jobs')
const running = sim.timeWeighted('running', 5)

function* machine(name) {
  const failures = sim.stream(`${name}.failures`)
  for (;;) {
    const production = sim.spawn(produce())
    yield* sim.delay(failures.exponential(300 * minute))
    production.interrupt('breakdown')
    running.add(-1)
    yield* mechanic.serve(30 * minute, { priority: 0 })
    running.add(1)
  }
}

function* produce() {
  try {
    for (;;) {
      yield* sim.delay(10 * minute)
      parts.increment()
    }
  } catch (error) {
    // The part that was being made is scrap.
    if (!(error instanceof Interrupted)) throw error
  }
}

function* otherWork() {
  for (;;) {
    yield* mechanic.serve(45 * minute, { priority: 1 })
    otherJobs.increment()
  }
}

for (let i = 1; i <= 5; i++) sim.spawn(machine(`machine ${i}`))
sim.spawn(otherWork())
sim.run(4 * 7 * 24 * 60 * minute)

console.log(`parts in four weeks: ${parts.count}`)
console.log(`machines running on average: ${running.mean.toFixed(2)}`)
console.log(`other jobs: ${otherJobs.count}, preempted ${mechanic.preempted.count} times`)
