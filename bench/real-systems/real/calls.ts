/** The model that is compared with connection.py: Poisson calls from one host to another. */
import { bytes, defineModel, rate } from '../../../models/framework/model/definition.ts'
import { Node, nodes } from '../../../models/framework/protocols/index.ts'

export default defineModel({
  name: 'bench/calls',
  title: 'Calls between two hosts',
  source: 'RFC 9293',
  parameters: {
    arrivalRate: rate('50/s', 'Poisson rate of calls.'),
    requestSize: bytes(100, 'Size of each request.'),
  },
  network: { roles: { client: 1, server: 1 }, defaults: { timeout: 'unlimited' } },
  operations: { call: 'A call, until its reply has arrived.' },
  run: { warmUp: 3, horizon: 83, replications: 6 },
  build(_, p, network) {
    class Server extends Node {
      echo(): void {}
    }

    class Client extends Node {
      override start() {
        this.arrivals(p.arrivalRate, () => this.operation('call', this.call(server!, 'echo')))
      }
    }

    const [server] = nodes(network, 'server', Server, { sizes: { echo: p.requestSize } })
    nodes(network, 'client', Client)
  },
})
