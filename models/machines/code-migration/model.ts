import type { ProcessBody } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { Job, Remote, type Service, Station } from '../../parts/index.ts'
import { parameterProblem, parameters } from './parameters.ts'
import { actionOf, formulas, shareLeft } from './theory.ts'

export default defineModel({
  name: 'machines/code-migration',
  title: 'Moving a program and what it is bound to',
  source:
    'Fuggetta, Picco and Vigna, "Understanding code mobility", IEEE TSE 24(5), 1998; Tanenbaum and van Steen, Distributed Systems (2007), section 3.5',
  parameters,
  dependsOn: { state: { mobility: 'strong' } },
  metrics: {
    total: { unit: 's', doc: 'Time from the decision until the program has ended.' },
    away: { unit: 's', doc: 'Time from the decision until it runs at the other machine.' },
    sent: { unit: 'B', doc: 'What goes over the network until then.' },
    perAccess: { unit: 's', doc: 'Mean time of a use of the resource from then on.' },
  },
  theory: formulas,
  run: { horizon: Infinity, replications: 3 },
  check: parameterProblem,
  build(sim, p) {
    const resource = new Station(sim, { name: 'resource', work: p.access })
    const { latency, bandwidth } = p
    const reference = new Remote(sim, { name: 'reference', latency, calls: resource })
    // Whoever receives has nothing to say: what is sent takes the latency once.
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

    /** @returns where the program finds its resource from now on */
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
