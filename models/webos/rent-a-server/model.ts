import { arrivals, laws } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { Job, Station } from '../../parts/index.ts'
import { daemonOf } from './daemon.ts'
import { loadAt, parameterProblem, parameters } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'webos/rent-a-server',
  title: 'Autoscaling: renting servers as the load grows',
  source: 'Vahdat et al., WebOS: operating system services for wide area applications, HPDC 1998',
  parameters,
  metrics: {
    overloadAfter: {
      unit: 's',
      doc: "Time from the autoscaler's first request for an extra server until the growing arrival rate reaches the capacity of the running servers. A new server must start within this time to avoid a backlog.",
    },
    peakBacklog: { unit: 'requests', doc: 'Maximum number of waiting requests.' },
    catchUp: { unit: 's', doc: 'Time from when the first extra server comes online until the queue is empty.' },
    longestWait: { unit: 's', doc: 'Maximum waiting time of a request.' },
    meanWait: { unit: 's', doc: 'Mean waiting time of a request.' },
    orders: { unit: 'servers', doc: 'Number of servers ordered per day.' },
    serverHours: { unit: 'hours', doc: 'Total server hours, each server counted from when it is ordered.' },
    cost: { unit: 'dollars', doc: 'Cost of all server hours.' },
  },
  theory: formulas,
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
