import { count, defineModel, duration } from '../../framework/model/definition.ts'
import { failures } from '../../framework/run-length/slow-times.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'coordination/redundancy',
  title: 'Availability of k-out-of-n redundancy',
  source: 'Gray, Why do computers stop and what can be done about it?, Tandem Technical Report 85.7, 1985',
  labels: `needed: Machines needed; unavailable: Unavailability; mttf: Mean time to failure`,
  parameters: {
    machines: count(3, 'machines', 'Number of redundant machines, such as replicas, n.', { max: 1000 }),
    needed: count(2, 'machines', 'Number of machines that must be up for the system to be available, k.'),
    meanUp: duration('10min', 'Mean time that a machine runs until it fails (MTBF), exponential.', { above: 0 }),
    meanDown: duration('30s', 'Mean time to repair a machine (MTTR), exponential.', { above: 0 }),
  },
  metrics: {
    unavailable: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Unavailability: fraction of time with fewer than `needed` machines up.',
    },
    survived: {
      unit: 's',
      doc: 'Total time at risk, used to estimate the MTTF: the sum of the periods that start with all machines up and end with a system failure.',
      best: 'largest',
    },
    losses: {
      unit: 'losses',
      best: 'smallest',
      doc: 'Number of times the system fails (fewer than `needed` machines are up). After a failure, no other is counted until all machines are up again.',
    },
    mttf: {
      unit: 's',
      doc: 'Mean time to failure (MTTF) of the system: from all machines up until fewer than `needed` are.',
      ratio: ['survived', 'losses'],
      best: 'largest',
    },
  },
  theory: formulas,
  laws: { slow: (p) => [failures('failures of machines', { up: p.meanUp, down: p.meanDown, of: p.machines })] },
  run: { warmUp: 0, horizon: 500_000, replications: 10 },
  check: ({ machines, needed }) =>
    needed > machines ? `needed = ${needed}: expected at most machines = ${machines}.` : undefined,
  build(sim, { machines, needed, meanUp, meanDown }) {
    const lives = sim.stream('lives')
    const unavailable = sim.timeWeighted('unavailable')
    const survives = sim.timeWeighted('survives', 1)
    const losses = sim.counter('losses')
    // Lets `meanwhile rare` (rare-event splitting) measure how close a run is to an outage.
    const down = sim.timeWeighted('machines.down')

    function watch(up: number): void {
      const failure = up / meanUp
      const repair = (machines - up) / meanDown
      if (up < machines || needed === machines || sim.isSplit) {
        const change = lives.exponential(1 / (failure + repair))
        const isFailure = lives.bernoulli(failure / (failure + repair))
        sim.schedule(change, () => become(isFailure ? up - 1 : up + 1))
        return
      }
      // A single failure is harmless, so one event covers all of them until a second machine fails during a repair. This makes runs of
      // centuries affordable. Splitting needs each failure as a step.
      const another = (machines - 1) / meanUp
      const mended = 1 / meanDown
      const failures = lives.geometric(another / (another + mended))
      const time = lives.gamma(failures, meanUp / machines) + lives.gamma(failures, 1 / (another + mended))
      sim.schedule(time, () => become(machines - 2))
    }
    function become(up: number): void {
      down.set(machines - up)
      unavailable.set(up < needed ? 1 : 0)
      if (up === machines) survives.set(1)
      if (up < needed && survives.level === 1) {
        survives.set(0)
        losses.increment()
      }
      watch(up)
    }

    watch(machines)
    return () => ({
      unavailable: unavailable.mean,
      survived: survives.integral,
      losses: losses.count,
      mttf: losses.count === 0 ? undefined : survives.integral / losses.count,
    })
  },
})
