import type { ProcessBody } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { dependsOn, parameters } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'clusters/borrowed-workstations',
  title: 'Cycle stealing: jobs on idle workstations',
  source: 'Litzkow, Livny, Mutka, Condor: a hunter of idle workstations, ICDCS 1988',
  labels: `work: Job length; ownerReturns: Return rate of the owner; ownerStays: Stay of the owner`,
  parameters,
  dependsOn,
  metrics: {
    completion: { unit: 's', doc: 'Mean job completion time, from start to finish.' },
    lostWork: { unit: 's', doc: 'Mean work per job that is lost and redone because the owner returned.' },
  },
  theory: formulas,
  run: { horizon: 3_600_000, replications: 10 },
  build(sim, p) {
    const completion = sim.tally('completion')
    const lostWork = sim.tally('lost work')
    const works = sim.stream('work')
    const returns = sim.stream('returns')
    const stays = sim.stream('stays')

    /**
     * Runs `seconds` of work; when the owner returns, progress is lost unless the job resumes.
     * @returns the lost work, s
     */
    function* stretch(seconds: number): ProcessBody<number> {
      let left = seconds
      let lost = 0
      for (;;) {
        const alone = p.ownerReturns === 0 ? Infinity : returns.exponential(1 / p.ownerReturns)
        yield* sim.delay(Math.min(alone, left))
        if (alone >= left) return lost
        if (p.onReturn === 'resume') left -= alone
        else lost += alone
        yield* sim.delay(p.ownerStays.sample(stays))
      }
    }

    function* jobs(): ProcessBody {
      const parts = p.onReturn === 'checkpoint' ? p.checkpoints : 1
      const extra = p.onReturn === 'checkpoint' ? p.checkpointTime : 0
      for (;;) {
        const work = p.work.sample(works)
        const since = sim.now
        let lost = 0
        for (let part = 0; part < parts; part++) lost += yield* stretch(work / parts + extra)
        completion.record(sim.now - since)
        lostWork.record(lost)
      }
    }
    sim.spawn(jobs())
    return () => ({ completion, lostWork })
  },
})
