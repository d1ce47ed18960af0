import type { ProcessBody } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { Job, Remote, type Service, Station } from '../../parts/index.ts'
import { parameterProblem, parameters } from './parameters.ts'
import { actionOf, formulas, shareLeft } from './theory.ts'

export default defineModel({
  name: 'machines/code-migration',
  title: 'Code migration and resource bindings',
  source:
    'Fuggetta, Picco and Vigna, "Understanding code mobility", IEEE TSE 24(5), 1998; Tanenbaum and van Steen, Distributed Systems (2007), section 3.5',
  labels: `action: Handling of the resource; accesses: Resource accesses; work: Run time; total: Total time
    away: Migration time; perAccess: Time per access; sent: Data sent`,
  parameters,
  dependsOn: {
    state: { mobility: 'strong' },
    binding: { mobility: { not: 'none' } },
    attachment: { mobility: { not: 'none' } },
    action: { mobility: { not: 'none' } },
    code: { mobility: { not: 'none' } },
    resource: { mobility: { not: 'none' } },
    restart: { mobility: { not: 'none' } },
    bandwidth: { mobility: { not: 'none' } },
    latency: { mobility: { not: 'none' } },
    speedup: { mobility: { not: 'none' } },
    done: { mobility: { not: 'weak' } },
    detach: { attachment: 'fastened' },
    lookup: { binding: 'type' },
  },
  metrics: {
    total: { unit: 's', doc: 'Time from the decision whether to migrate until the program finishes.' },
    away: { unit: 's', doc: 'Migration time: from the decision to migrate until the program runs on the target.' },
    sent: { unit: 'B', best: 'smallest', doc: 'Total bytes transferred during the migration.' },
    perAccess: { unit: 's', doc: "Mean time of an access to the program's resource after the migration." },
  },
  theory: formulas,
  run: { horizon: Infinity, replications: 3 },
  check: parameterProblem,
  build(sim, p) {
    const resource = new Station(sim, { name: 'resource', work: p.access })
    const { latency, bandwidth } = p
    const reference = new Remote(sim, { name: 'reference', latency, calls: resource })
    // The receiver sends no response, so a transfer pays the latency once.
    const receiver = new Station(sim, { name: 'receiver', work: latency })
    const network = new Remote(sim, { name: 'network', latency: 0, bandwidth, calls: receiver })
    const perAccess = sim.tally('access')
    const seen = { total: NaN, away: 0, sent: 0 }
    const call = (service: Service, size = 0): ProcessBody<unknown> => {
      const job = new Job(0, sim.now)
      job.size = size
      return service.call(job)
    }

    function* send(size: number): ProcessBody {
      seen.sent += size
      yield* call(network, size)
    }

    /** @returns the service through which the program reaches its resource afterwards */
    function* migrate(): ProcessBody<Service> {
      yield* send(p.code + (p.mobility === 'strong' ? p.state : 0))
      const action = actionOf(p)
      if (action === 'move' && p.attachment === 'fastened') yield* sim.delay(p.detach)
      if (action === 'move' || action === 'copy') yield* send(p.resource)
      if (action === 'rebind') yield* sim.delay(p.lookup)
      yield* sim.delay(p.restart)
      seen.away = sim.now
      return action === 'refer' ? reference : resource
    }

    function* program(): ProcessBody {
      const isHere = p.mobility === 'none'
      const found = isHere ? resource : yield* migrate()
      const share = shareLeft(p)
      const uses = Math.round(share * p.accesses)
      const work = (share * p.work) / (isHere ? 1 : p.speedup)
      for (let i = 0; i < uses; i++) {
        yield* sim.delay(work / uses)
        const since = sim.now
        yield* call(found)
        perAccess.record(sim.now - since)
      }
      if (uses === 0) yield* sim.delay(work)
      seen.total = sim.now
    }
    sim.spawn(program())
    return () => ({ ...seen, perAccess })
  },
})
