import { arrivals } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { goneAfter } from '../../framework/run-length/slow-times.ts'
import { parameterProblem, parameters } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'network/address-translation',
  title: 'Network address translation (NAT): port usage and idle time-outs',
  source: 'RFC 4787 (2007), Network address translation: behavioral requirements for unicast UDP',
  labels: `cut: Share of flows cut off`,
  parameters,
  metrics: {
    portsInUse: {
      unit: 'ports',
      best: 'none',
      doc: 'Time-average number of NAT ports in use, including those of ended flows.',
    },
    withoutPort: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of flows rejected because no NAT port is free.',
    },
    cut: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of admitted flows whose NAT mapping expires before their last packet.',
    },
    cutAfter: {
      unit: 's',
      best: 'largest',
      doc: 'Mean age of a flow when its NAT mapping expires, over flows that are cut off.',
    },
  },
  theory: formulas,
  laws: { slow: (p) => [goneAfter('the time that a flow holds its port', p.flowTime.mean + p.idleTimeout)] },
  run: { warmUp: 620, horizon: 720, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const portsInUse = sim.timeWeighted('ports in use')
    const withoutPort = sim.tally('refused flows')
    const cut = sim.tally('cut flows')
    const cutAfter = sim.tally('cut after')
    const flowTimes = sim.stream('flow times')
    const gaps = sim.stream('gaps')

    /** Time of the last packet that finds the flow's mapping alive, measured from its first packet, s. */
    function lastPacket(flowTime: number): number {
      // A flow shorter than the time-out cannot expire.
      if (flowTime <= p.idleTimeout) return flowTime
      for (let at = 0; ;) {
        const next = Math.min(flowTime, at + p.gap.sample(gaps))
        if (next - at > p.idleTimeout) return at
        if (next === flowTime) return flowTime
        at = next
      }
    }

    // Each flow holds a port until its idle time-out expires.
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
