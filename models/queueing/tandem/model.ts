import { arrivals, type ProcessBody, Resource, type Simulation, type TimeWeighted } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { names, parameters, stationsOf } from './parameters.ts'
import { formulas, highestLoad, loads } from './theory.ts'

export default defineModel({
  name: 'queueing/tandem',
  title: 'Three stations in series: an open Jackson network',
  source: 'Jackson, Operations Research 5(4), 1957',
  labels: `firstCustomers: Customers at the first station; secondCustomers: Customers at the second station
    thirdCustomers: Customers at the third station; emptyProbability: Share of time empty`,
  parameters,
  metrics: {
    meanCustomers: { unit: 'customers', best: 'smallest', doc: 'Time-average number of customers in the network, L.' },
    firstCustomers: {
      unit: 'customers',
      best: 'smallest',
      doc: 'Time-average number of customers at the first station.',
    },
    secondCustomers: {
      unit: 'customers',
      best: 'smallest',
      doc: 'Time-average number of customers at the second station.',
    },
    thirdCustomers: {
      unit: 'customers',
      best: 'smallest',
      doc: 'Time-average number of customers at the third station.',
    },
    meanTimeInSystem: { unit: 's', doc: 'Mean time from arrival to final departure from the network, W.' },
    throughput: { unit: '1/s', best: 'largest', doc: 'Departures from the network per second.' },
    emptyProbability: { unit: '1', kind: 'share', best: 'none', doc: 'Fraction of time that the network is empty.' },
    correlation: {
      unit: '1',
      min: -1,
      max: 1,
      kind: 'number',
      best: 'none',
      doc: 'Correlation over time of the numbers of customers at the first two stations.',
    },
    bottleneckUtilisation: {
      unit: '1',
      kind: 'utilisation',
      best: 'none',
      doc: 'Time-average fraction of busy servers at the station with the highest offered load.',
    },
  },
  theory: formulas,
  laws: {
    load: highestLoad,
    queues: stationsOf,
    little: [{ number: 'meanCustomers', rate: 'throughput', time: 'meanTimeInSystem' }],
    flow: [{ arrivals: (p) => p.arrivalRate, departures: 'throughput' }],
  },
  run: { warmUp: 50, horizon: 1050, replications: 10 },
  build(sim, p) {
    const tandem = stationsOf(p)
    const busiest = loads(p).indexOf(highestLoad(p))
    const interarrival = sim.stream('interarrival')
    const again = sim.stream('feedback')
    const services = names.map((name) => sim.stream(`${name} service`))
    const stations = tandem.map(
      (station, i) => new Resource(sim, { name: `${names[i]!} station`, capacity: station.servers }),
    )
    const census = new Census(sim)
    const timeInSystem = sim.tally('time in system')
    const departures = sim.counter('departures')

    function* customer(): ProcessBody {
      const arrivedAt = sim.now
      do {
        for (let i = 0; i < stations.length; i++) {
          census.move(i, 1)
          yield* stations[i]!.serve(tandem[i]!.service.sample(services[i]!))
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
      correlation: census.correlation(),
      // The maximum of several sample means would be biased upwards.
      bottleneckUtilisation: stations[busiest]!.busy.mean / tandem[busiest]!.servers,
    })
  },
})

/** Numbers of customers per station, and their correlation at the first two stations. */
class Census {
  /** Customers at each station, waiting or in service. */
  readonly at: readonly TimeWeighted[]
  /** 1 while the network is empty. */
  readonly empty: TimeWeighted
  private readonly squares: readonly TimeWeighted[]
  private readonly product: TimeWeighted

  constructor(sim: Simulation) {
    this.at = names.map((name) => sim.timeWeighted(`at ${name} station`))
    this.squares = names.map((name) => sim.timeWeighted(`square at ${name} station`))
    this.product = sim.timeWeighted('product of first and second')
    this.empty = sim.timeWeighted('empty', 1)
  }

  /** A customer arrives at a station (1) or leaves it (-1). */
  move(station: number, change: 1 | -1): void {
    const { at, squares } = this
    at[station]!.add(change)
    squares[station]!.set(at[station]!.level * at[station]!.level)
    this.product.set(at[0]!.level * at[1]!.level)
    this.empty.set(at.every(({ level }) => level === 0) ? 1 : 0)
  }

  /** Correlation over time of the numbers at the first two stations; undefined where one of them does not vary. */
  correlation(): number | undefined {
    const [first, second] = this.at.map(({ mean }) => mean) as [number, number]
    const [firstSquare, secondSquare] = this.squares.map(({ mean }) => mean) as [number, number]
    const variances = (firstSquare - first * first) * (secondSquare - second * second)
    return variances > 0 ? (this.product.mean - first * second) / Math.sqrt(variances) : undefined
  }
}
