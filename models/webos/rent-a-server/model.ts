import { arrivals, laws, type Resource, type Simulation } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { Job, Station } from '../../parts/index.ts'
import { loadAt, parameterProblem, parameters, type Settings } from './parameters.ts'
import { formulas, slow } from './theory.ts'

export default defineModel({
  name: 'webos/rent-a-server',
  title: 'Autoscaling: renting servers as the load grows',
  source: 'Vahdat et al., WebOS: operating system services for wide area applications, HPDC 1998',
  labels: `threshold: Scale-out threshold; startDelay: Start-up time`,
  parameters,
  metrics: {
    overloadAfter: {
      unit: 's',
      best: 'largest',
      doc: "Time from the autoscaler's first request for an extra server until the growing arrival rate reaches the capacity of the running servers. A new server must start within this time to avoid a backlog.",
    },
    peakBacklog: { unit: 'requests', best: 'smallest', doc: 'Maximum number of waiting requests.' },
    catchUp: { unit: 's', doc: 'Time from when the first extra server comes online until the queue is empty.' },
    longestWait: { unit: 's', doc: 'Maximum waiting time of a request.' },
    meanWait: { unit: 's', doc: 'Mean waiting time of a request.' },
    orders: { unit: 'servers', best: 'none', doc: 'Number of servers ordered per day.' },
    serverHours: {
      unit: 'hours',
      best: 'smallest',
      doc: 'Total server hours, each server counted from when it is ordered.',
    },
    cost: { unit: 'dollars', best: 'smallest', doc: 'Cost of all server hours.' },
  },
  theory: formulas,
  laws: { slow },
  run: { horizon: 120, replications: 5 },
  check: parameterProblem,
  build(sim, p) {
    const station = new Station(sim, { name: 'servers', servers: p.servers, work: 1 / p.capacity })
    const { servers } = station
    const { look, seen } = daemonOf(sim, p, servers)
    let emptyAt: number | undefined
    const onAnswer = {
      ended(): void {
        if (seen.firstStart !== undefined && servers.queue.level === 0) emptyAt ??= sim.now
      },
    }
    const stream = sim.stream('arrivals')
    const law = p.arrivals === 'even' ? laws.deterministic(1) : laws.exponential(1)
    // Evenly spaced arrivals also start at a random phase.
    const requests = arrivals(sim, { law, stream, from: stream.uniform01() / p.rate }, (number) => {
      sim.begin(station.call(new Job(number, sim.now)), onAnswer)
    })
    const eachSecond = (): void => {
      look(loadAt(sim.now, p))
      requests.pace = loadAt(sim.now + 0.5, p)
      sim.schedule(1, eachSecond)
    }
    eachSecond()

    return () => {
      const serverHours = seen.rented.integral / 3600
      return {
        overloadAfter: seen.overload === undefined ? undefined : seen.overload - seen.firstOrder!,
        peakBacklog: servers.queue.max,
        catchUp: emptyAt === undefined ? undefined : emptyAt - seen.firstStart!,
        longestWait: servers.wait.max,
        meanWait: servers.wait.mean,
        orders: seen.orders.rate * 86_400,
        serverHours,
        cost: serverHours * p.price,
      }
    }
  },
})

/**
 * The autoscaler: orders and releases servers as the load changes.
 * @param servers the running ones
 */
function daemonOf(sim: Simulation, p: Settings, servers: Resource) {
  const seen = {
    orders: sim.counter('orders'),
    /** Servers that are paid for. */
    rented: sim.timeWeighted('rented', p.servers),
    /** When the first server was ordered, when the load next exceeded capacity, and when that server started, s. */
    firstOrder: undefined as number | undefined,
    overload: undefined as number | undefined,
    firstStart: undefined as number | undefined,
  }
  let isStarting = false

  function order(): void {
    seen.firstOrder ??= sim.now
    seen.orders.increment()
    seen.rented.add(1)
    isStarting = true
    sim.schedule(p.startDelay, () => {
      isStarting = false
      seen.firstStart ??= sim.now
      servers.setCapacity(servers.capacity + 1)
    })
  }

  /** Orders or releases a server if this load, 1/s, calls for it. */
  function look(load: number): void {
    const ratio = load / (servers.capacity * p.capacity)
    if (ratio >= p.threshold && !isStarting && servers.capacity < p.maxServers) order()
    else if (ratio < p.lowThreshold && servers.capacity > p.servers) {
      // The released server finishes its current request and takes no more.
      servers.setCapacity(servers.capacity - 1)
      seen.rented.add(-1)
    }
    if (seen.firstOrder !== undefined && ratio >= 1) seen.overload ??= sim.now
  }
  return { look, seen }
}
