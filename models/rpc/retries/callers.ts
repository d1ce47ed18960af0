import { arrivals, type Simulation } from '../../../engine/index.ts'
import { Call, type Caller } from './call.ts'
import { type Settings, limit } from './parameters.ts'

/**
 * Generates the calls of a run and passes each to `start`. The execution time is drawn when the call is made, so that all
 * design points see the same calls.
 */
export function makeCalls(sim: Simulation, p: Settings, start: (call: Call) => void): void {
  const thinking = sim.stream('think')
  const execution = sim.stream('execution')
  const hedgeExecution = sim.stream('hedge execution')
  let left = limit(p.calls)

  if (p.load === 'serial') for (let i = 0; i < p.clients; i++) think(caller())
  else {
    const stream = sim.stream('interarrival')
    arrivals(sim, { rate: p.callRate, stream, limit: left, nextFirst: true }, () => make(undefined))
  }

  function caller(): Caller {
    const made: Caller = { recorded: undefined, proceed: () => think(made) }
    return made
  }

  function think(caller: Caller): void {
    const pause = p.thinkTime.sample(thinking)
    sim.schedule(pause, () => make(caller))
  }

  function make(caller: Caller | undefined): void {
    if (left === 0) return
    left--
    const work = p.executionTime.sample(execution)
    const hedgeWork = p.hedgeAfter < Infinity ? p.executionTime.sample(hedgeExecution) : work
    start(new Call(sim.now, work, hedgeWork, caller))
  }
}
