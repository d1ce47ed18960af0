import { type Carrier, PacketNetwork, type ProcessBody, topologies } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { browserOf } from './browser.ts'
import { dependsOn, parameters } from './parameters.ts'
import { pageTime } from './theory.ts'

export default defineModel({
  name: 'web/page',
  title: 'Loading a web page with its images',
  source: 'Nielsen et al., Network performance effects of HTTP/1.1, CSS1, and PNG, SIGCOMM 1997',
  parameters,
  dependsOn,
  metrics: {
    pageTime: { unit: 's', doc: 'Page load time: until the page and all embedded objects have arrived.' },
    packets: { unit: 'packets', doc: 'Packets sent in both directions to load the page, excluding teardown.' },
    bytes: { unit: 'B', doc: 'Bytes sent in both directions to load the page, headers included.' },
    requests: { unit: 'requests', doc: 'Number of HTTP requests sent to load the page.' },
    opened: { unit: 'connections', doc: 'Number of TCP connections opened to load the page.' },
  },
  theory: { pageTime },
  run: { horizon: Infinity, replications: 3 },
  build(sim, p) {
    const wire = new PacketNetwork(sim, topologies.line(2, { latency: p.rtt / 2, bandwidth: p.bandwidth }))
    let [packets, bytes] = [0, 0]
    const network: Carrier = {
      sim,
      hosts: 2,
      send(from, to, size, onDelivered, onDropped) {
        packets++
        bytes += size
        wire.send(from, to, size, onDelivered, onDropped)
      },
    }
    const { load, seen } = browserOf(sim, p, network)
    let time = NaN
    function* user(): ProcessBody {
      yield* load()
      time = sim.now
      sim.stop()
    }
    sim.spawn(user())
    return () => ({ pageTime: time, packets, bytes, ...seen })
  },
})
