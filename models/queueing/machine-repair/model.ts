import { type ProcessBody, Resource } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { meanIfRegular } from '../../framework/values/durations.ts'
import { closedForms } from '../../algorithms/formulas/closed-forms.ts'
import { rounds } from '../../framework/run-length/slow-times.ts'
import { parameters } from './parameters.ts'
import { steadyState } from './theory.ts'

export default defineModel({
  name: 'queueing/machine-repair',
  title: 'Machine repair: a closed queue, M/M/c//N',
  source: 'Kleinrock, Queueing Systems vol. 1 (1975), section 3.8',
  labels: `working: Time to failure; repair: Repair time; repairmen: Repairers; meanDownTime: Mean downtime
    meanWorking: Working machines`,
  parameters,
  metrics: {
    throughput: { unit: '1/s', best: 'largest', doc: 'Repairs per second, X.' },
    meanDownTime: { unit: 's', doc: 'Mean time from a failure to the end of its repair, R.' },
    meanWait: { unit: 's', doc: 'Mean time from a failure to the start of its repair.' },
    meanWorking: { unit: 'machines', best: 'largest', doc: 'Time-average number of working machines.' },
    utilisation: { unit: '1', kind: 'utilisation', best: 'none', doc: 'Time-average fraction of busy repairmen.' },
  },
  theory: closedForms(['throughput', 'meanDownTime', 'meanWait', 'meanWorking', 'utilisation'], steadyState),
  laws: {
    slow: ({ machines, working, repair, repairmen }) => [
      rounds({ population: machines, think: working.mean, demands: [repair.mean / repairmen] }, working.variance),
    ],
    utilisation: [{ serviceTime: (p) => meanIfRegular(p.repair), servers: (p) => p.repairmen }],
  },
  run: { warmUp: 50, horizon: 1050, replications: 10 },
  build(sim, p) {
    const workingTimes = sim.stream('working')
    const repairTimes = sim.stream('repair')
    const crew = new Resource(sim, { name: 'repairmen', capacity: p.repairmen })
    const down = sim.timeWeighted('down')
    const seen = {
      meanDownTime: sim.tally('down time'),
      meanWait: sim.tally('wait'),
      throughput: sim.counter('repairs'),
    }

    function* machine(): ProcessBody {
      for (;;) {
        yield* sim.delay(p.working.sample(workingTimes))
        const failedAt = sim.now
        down.add(1)
        const { waited } = yield* crew.serve(p.repair.sample(repairTimes))
        down.add(-1)
        seen.meanWait.record(waited)
        seen.meanDownTime.record(sim.now - failedAt)
        seen.throughput.increment()
      }
    }

    for (let i = 0; i < p.machines; i++) sim.spawn(machine())
    return () => ({ ...seen, meanWorking: p.machines - down.mean, utilisation: crew.busy.mean / p.repairmen })
  },
})
