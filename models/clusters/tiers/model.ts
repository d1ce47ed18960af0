import { defineModel } from '../../framework/model/definition.ts'
import { rounds } from '../../framework/run-length/slow-times.ts'
import { ClosedClients, type Outcome } from '../../parts/index.ts'
import { type ProcessBody, ProcessorSharing, Resource, type Simulation } from '../../../engine/index.ts'
import { hostOf, type Layer, layers, parameters, type Settings } from './parameters.ts'
import { demandsOf, formulas } from './theory.ts'

export default defineModel({
  name: 'clusters/tiers',
  title: 'Web application on one, two or three tiers',
  source: 'Gunther, Analyzing Computer System Performance with Perl::PDQ (2nd ed. 2011): the e-business example',
  labels: `holds: Blocking calls; waitingThreads: Blocked threads`,
  parameters,
  metrics: {
    throughput: { unit: '1/s', best: 'largest', doc: 'Number of requests completed per second, X.' },
    meanTime: { unit: 's', doc: 'Mean response time, R.' },
    p99Time: { unit: 's', doc: '99th percentile of the response time.', quantile: 0.99 },
    frontBusy: {
      unit: '1',
      kind: 'utilisation',
      best: 'none',
      doc: 'Utilisation of the dispatcher in front of the tiers.',
    },
    webBusy: {
      unit: '1',
      kind: 'utilisation',
      best: 'none',
      doc: 'Utilisation of the web tier: time-average fraction of busy cores.',
    },
    applicationBusy: {
      unit: '1',
      kind: 'utilisation',
      best: 'none',
      doc: 'Utilisation of the application tier, if it has a machine of its own.',
    },
    databaseBusy: {
      unit: '1',
      kind: 'utilisation',
      best: 'none',
      doc: 'Utilisation of the database, if it has a machine of its own.',
    },
    waitingThreads: {
      unit: 'threads',
      best: 'smallest',
      doc: 'Time-average number of threads blocked on the next tier.',
    },
  },
  theory: formulas,
  laws: {
    slow: (p) => [rounds({ population: p.clients, think: p.think.mean, demands: demandsOf(p) }, p.think.variance)],
  },
  run: { warmUp: 5, horizon: 35, replications: 10 },
  check: (p) =>
    demandsOf(p).reduce((sum, demand) => sum + demand, p.think.mean) === 0
      ? 'all service and think times are 0: give a tier some work.'
      : undefined,
  build(sim, p) {
    const tiers = tiersOf(sim, p)
    const { seen } = new ClosedClients(sim, { name: 'users', number: p.clients, think: p.think, calls: tiers })
    const { front, machines } = tiers
    return () => ({
      throughput: seen.throughput,
      meanTime: seen.meanLatency,
      p99Time: seen.p99Latency,
      frontBusy: front.utilisation(),
      webBusy: machines.get('web')?.utilisation(),
      applicationBusy: machines.get('application')?.utilisation(),
      databaseBusy: machines.get('database')?.utilisation(),
      waitingThreads: [...machines.values()].reduce((sum, { waiting }) => sum + waiting(), 0),
    })
  },
})

/** Web server, application server and database, each of which calls the next, on one to three machines. */
function tiersOf(sim: Simulation, p: Settings) {
  /** The dispatcher in front of the tiers. */
  const front = machineOf(sim, 'front', 1, Infinity, p)
  /** Per tier; absent if the tier shares the previous tier's machine. */
  const machines = new Map<Layer, Machine>()
  for (const layer of layers.filter((each) => hostOf(each, p.tiers) === each))
    machines.set(layer, machineOf(sim, layer, p[`${layer}.cores`], p[`${layer}.threads`], p))

  function* call(): ProcessBody<Outcome> {
    yield* front.work('front.work')
    yield* visit('web')
    return undefined
  }

  /** A blocking thread is held for the whole call, a non-blocking one only for the work. Tiers on one machine share a thread. */
  function* visit(layer: Layer): ProcessBody {
    const host = hostOf(layer, p.tiers)
    const machine = machines.get(host)!
    const takesThread = p.holds ? host === layer : p[`${layer}.work`].mean > 0
    const thread = takesThread ? yield* machine.threads.acquire() : undefined
    yield* machine.work(`${layer}.work`)
    if (!p.holds) thread?.release()
    const next = layer === 'web' ? 'application' : layer === 'application' ? 'database' : undefined
    if (next !== undefined) for (let i = 0; i < p[`${next}.calls`]; i++) yield* visit(next)
    if (p.holds) thread?.release()
  }
  return { name: 'tiers', inside: 0, call, front, machines }
}

type Machine = ReturnType<typeof machineOf>

/** A machine: cores under FIFO or processor sharing, and a pool of `most` threads. */
function machineOf(sim: Simulation, name: string, cores: number, most: number, p: Settings) {
  const capacity = Math.min(most, Number.MAX_SAFE_INTEGER)
  const threads = new Resource(sim, { name: `${name} threads`, capacity })
  const processor = new ProcessorSharing(sim, { name, cores, limit: p.discipline === 'fifo' ? cores : Infinity })
  /** Number of calls that are running or waiting for a core here, over time. */
  const working = sim.timeWeighted(`${name}.working`)
  return {
    threads,
    /** Time-average fraction of busy cores. */
    utilisation: (): number => processor.busy.mean / cores,
    /** Time-average number of threads blocked on the next tier; clamped at 0 against rounding errors. */
    waiting: (): number => Math.max(0, threads.busy.mean - working.mean),
    /** Serves one call, with a time drawn from the named parameter. */
    *work(parameter: `${Layer | 'front'}.work`): ProcessBody {
      if (p[parameter].mean === 0) return
      working.add(1)
      yield* processor.serve(p[parameter].sample(sim.stream(parameter)))
      working.add(-1)
    },
  }
}
