import { arrivals, type ProcessBody, Resource, type Simulation } from '../../../engine/index.ts'
import { count, defineModel, rate, type Resolved, share, times } from '../../definition.ts'
import { correlation, emptyProbability, flow, load, meanAt, meanCustomers, type Tandem } from './theory.ts'
import { largest } from '../../contract/extremes.ts'

const names = ['first', 'second', 'third'] as const

const service = (place: string, mean: string) =>
  times(`exponential(${mean})`, `Law of the service time at the ${place} station.`)
const servers = (place: string) => count(1, 'servers', `Servers of the ${place} station.`, { max: 150 })

const parameters = {
  arrivalRate: rate(5, 'Poisson arrival rate from outside, lambda.'),
  firstService: service('first', '100ms'),
  secondService: service('second', '150ms'),
  thirdService: service('third', '50ms'),
  firstServers: servers('first'),
  secondServers: servers('second'),
  thirdServers: servers('third'),
  feedback: share(0, 'Probability that a customer starts over at the first station after the last.', { below: 1 }),
}

type Given = Resolved<typeof parameters>

const tandemOf = (p: Given): Tandem => ({
  arrivalRate: p.arrivalRate,
  feedback: p.feedback,
  stations: [
    { service: p.firstService, servers: p.firstServers },
    { service: p.secondService, servers: p.secondServers },
    { service: p.thirdService, servers: p.thirdServers },
  ],
})

export default defineModel({
  name: 'queueing/tandem',
  title: 'Three stations in a row: an open Jackson network',
  source: 'Jackson, Operations Research 5(4), 1957',
  parameters,
  metrics: {
    meanCustomers: { unit: 'customers', doc: 'Time-average number in the network, L.' },
    firstCustomers: { unit: 'customers', doc: 'Time-average number at the first station, waiting or served.' },
    secondCustomers: { unit: 'customers', doc: 'Time-average number at the second station.' },
    thirdCustomers: { unit: 'customers', doc: 'Time-average number at the third station.' },
    meanTimeInSystem: { unit: 's', doc: 'Mean time from arrival to leaving for good, W.' },
    throughput: { unit: '1/s', doc: 'Customers that leave for good per second.' },
    emptyProbability: { unit: '1', doc: 'Fraction of the time in which nobody is in the network.' },
    correlation: { unit: '1', doc: 'Correlation over time of the numbers at the first and the second station.' },
    bottleneckUtilisation: {
      unit: '1',
      doc: 'Time-average fraction of busy servers at the station that is offered the highest load.',
    },
  },
  theory: {
    meanCustomers: (p) => meanCustomers(tandemOf(p)),
    firstCustomers: (p) => meanAt(tandemOf(p), 0),
    secondCustomers: (p) => meanAt(tandemOf(p), 1),
    thirdCustomers: (p) => meanAt(tandemOf(p), 2),
    meanTimeInSystem: (p) => meanCustomers(tandemOf(p)) / p.arrivalRate,
    throughput: (p) => (loads(p).every((each) => each < 1) ? p.arrivalRate : NaN),
    emptyProbability: (p) => emptyProbability(tandemOf(p)),
    correlation: (p) => correlation(tandemOf(p)),
    bottleneckUtilisation: (p) => (loads(p).every((each) => each < 1) ? largest(loads(p)) : NaN),
  },
  laws: {
    load: (p) => largest(loads(p)),
    queues: (p) => tandemOf(p).stations.map((station) => ({ rate: flow(tandemOf(p)), ...station })),
    little: [{ number: 'meanCustomers', rate: 'throughput', time: 'meanTimeInSystem' }],
    flow: [{ arrivals: (p) => p.arrivalRate, departures: 'throughput' }],
  },
  run: { warmUp: 50, horizon: 1050, replications: 10 },
  build(sim, p) {
    const tandem = tandemOf(p)
    const busiest = loads(p).indexOf(largest(loads(p)))
    const interarrival = sim.stream('interarrival')
    const again = sim.stream('feedback')
    const services = names.map((name) => sim.stream(`${name} service`))
    const stations = tandem.stations.map(
      (station, i) => new Resource(sim, { name: `${names[i]!} station`, capacity: station.servers }),
    )
    const census = censusOf(sim)
    const timeInSystem = sim.tally('time in system')
    const departures = sim.counter('departures')

    function* customer(): ProcessBody {
      const arrivedAt = sim.now
      do {
        for (let i = 0; i < stations.length; i++) {
          census.move(i, 1)
          yield* stations[i]!.serve(tandem.stations[i]!.service.sample(services[i]!))
          census.move(i, -1)
        }
      } while (p.feedback > 0 && again.bernoulli(p.feedback))
      timeInSystem.record(sim.now - arrivedAt)
      departures.increment()
    }

    arrivals(sim, { rate: p.arrivalRate, stream: interarrival }, () => sim.spawn(customer()))
    return () => ({
      meanCustomers: census.at.reduce((sum, { mean }) => sum + mean, 0),
      firstCustomers: census.at[0],
      secondCustomers: census.at[1],
      thirdCustomers: census.at[2],
      meanTimeInSystem: timeInSystem,
      throughput: departures,
      emptyProbability: census.empty,
      correlation: census.measuredCorrelation(),
      // The largest of several means would be above all of their expectations.
      bottleneckUtilisation: stations[busiest]!.busy.mean / tandem.stations[busiest]!.servers,
    })
  },
})

function loads(p: Given): number[] {
  return names.map((_, i) => load(tandemOf(p), i))
}

/** How many are where, and how the numbers at the first two stations go together. */
function censusOf(sim: Simulation) {
  const at = names.map((name) => sim.timeWeighted(`at ${name} station`))
  const squares = names.map((name) => sim.timeWeighted(`square at ${name} station`))
  const product = sim.timeWeighted('product of first and second')
  /** 1 while nobody is in the network. */
  const empty = sim.timeWeighted('empty', 1)

  /** Somebody comes to a station (1) or leaves it (-1). */
  function move(station: number, change: 1 | -1): void {
    at[station]!.add(change)
    squares[station]!.set(at[station]!.level * at[station]!.level)
    product.set(at[0]!.level * at[1]!.level)
    empty.set(at.every(({ level }) => level === 0) ? 1 : 0)
  }

  /** Correlation over time of the numbers at the first two stations; undefined where one of them does not vary. */
  function measuredCorrelation(): number | undefined {
    const [first, second] = at.map(({ mean }) => mean) as [number, number]
    const [firstSquare, secondSquare] = squares.map(({ mean }) => mean) as [number, number]
    const variances = (firstSquare - first * first) * (secondSquare - second * second)
    return variances > 0 ? (product.mean - first * second) / Math.sqrt(variances) : undefined
  }

  return { at, empty, move, measuredCorrelation }
}
