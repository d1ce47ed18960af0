import { arrivals } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { goneAfter } from '../../contract/slow-times.ts'
import { parameterProblem, parameters } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'network/address-translation',
  title: 'An address translator: ports for flows, until they are forgotten',
  source: 'RFC 4787 (2007), Network address translation: behavioral requirements for unicast UDP',
  parameters,
  metrics: {
    portsInUse: { unit: 'ports', doc: 'Time-average number of ports that flows have, ended ones included.' },
    withoutPort: { unit: '1', doc: 'Share of the flows that find no port.' },
    cut: { unit: '1', doc: 'Share of the other flows that the translator forgets before their last packet.' },
    cutAfter: { unit: 's', doc: 'Mean time from their beginning until it forgets these.' },
  },
  theory: formulas,
  laws: { slow: (p) => [goneAfter('the time for which flows keep their port', p.flowTime.mean + p.idleTimeout)] },
  run: { warmUp: 620, horizon: 720, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const portsInUse = sim.timeWeighted('ports in use')
    const withoutPort = sim.tally('refused flows')
    const cut = sim.tally('cut flows')
    const cutAfter = sim.tally('cut after')
    const flowTimes = sim.stream('flow times')
    const gaps = sim.stream('gaps')

    /** When the last packet comes that finds its flow known, from the first one on, s. */
    function lastPacket(flowTime: number): number {
      // Where the whole flow is shorter than that it cannot be forgotten.
      if (flowTime <= p.idleTimeout) return flowTime
      for (let at = 0; ;) {
        const next = Math.min(flowTime, at + p.gap.sample(gaps))
        if (next - at > p.idleTimeout) return at
        if (next === flowTime) return flowTime
        at = next
      }
    }

    // Each flow has a port until it has been quiet for too long.
    arrivals(sim, { rate: p.newFlows, stream: sim.stream('flows') }, () => {
      const flowTime = p.flowTime.sample(flowTimes)
      const isRefused = portsInUse.level >= p.ports
      withoutPort.record(isRefused ? 1 : 0)
      if (isRefused) return
      const lastHeard = lastPacket(flowTime)
      const isCut = lastHeard < flowTime
      cut.record(isCut ? 1 : 0)
      if (isCut) cutAfter.record(lastHeard + p.idleTimeout)
      portsInUse.add(1)
      sim.schedule(lastHeard + p.idleTimeout, () => portsInUse.add(-1))
    })
    return () => ({ portsInUse, withoutPort, cut, cutAfter })
  },
})
