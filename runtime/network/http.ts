import http from 'node:http'
import https from 'node:https'
import { urlToHttpOptions } from 'node:url'
import { changed } from '../node/changed.ts'
import { type netOf, type Network, simulateServer } from './net.ts'

type Sockets = ReturnType<typeof netOf>

/** `node:http` and `node:https` of a process: Node's own client, agents and server, on simulated sockets. */
export function httpOf(network: Network, { net, tls }: Sockets): { http: typeof http; https: typeof https } {
  const { host } = network.timers
  function Server(...given: ConstructorParameters<typeof http.Server>): http.Server {
    const server = new http.Server(...given)
    // Node's own listener starts a real timer, which would keep the server for ever.
    server.removeAllListeners('listening')
    const emit = server.emit.bind(server) as (event: string, ...more: unknown[]) => boolean
    server.emit = (event: string, ...more: unknown[]): boolean => {
      if (event !== 'request') return emit(event, ...more)
      // The header would have the real date.
      ;(more[1] as http.ServerResponse).sendDate = false
      return host.onBehalfOf(host.requestOfEvent, () => emit(event, ...more))
    }
    return simulateServer(server, network, true)
  }
  Server.prototype = http.Server.prototype
  const servers = { Server, createServer: Server }
  return {
    http: withClient(http, net.connect, servers),
    https: withClient(https, tls.connect, servers),
  }
}

function withClient<M extends typeof http | typeof https>(real: M, connect: unknown, servers: object): M {
  // Not a class, so that packages can also inherit from it in the old way.
  function Agent(this: http.Agent | undefined, options?: object): http.Agent {
    const agent = this instanceof Agent ? this : (Object.create(Agent.prototype) as http.Agent)
    Reflect.apply(real.Agent, agent, [options])
    return agent
  }
  Object.setPrototypeOf(Agent, real.Agent)
  Agent.prototype = Object.create(real.Agent.prototype, {
    constructor: { value: Agent, writable: true },
    createConnection: {
      value: (options: object) => (connect as (options: object) => unknown)(options),
      writable: true,
    },
  })
  const newAgent = (options?: object): http.Agent => Reflect.construct(Agent, [options]) as http.Agent
  const request = (...given: unknown[]): http.ClientRequest => {
    const [first, second] = given
    const isUrl = typeof first === 'string' || first instanceof URL
    const options: http.RequestOptions = {
      ...(isUrl ? urlToHttpOptions(new URL(first)) : (first as object)),
      ...(isUrl && typeof second === 'object' && second),
    }
    if (options.agent === false) options.agent = newAgent()
    else if (options.createConnection === undefined) options.agent ??= module.globalAgent
    return real.request(options, given.find((one) => typeof one === 'function') as () => void)
  }
  const module = changed(real, {
    ...servers,
    Agent,
    // The settings of Node's own.
    globalAgent: newAgent({ keepAlive: true, scheduling: 'lifo', timeout: 5000 }),
    request,
    get: (...given: unknown[]) => request(...given).end(),
  })
  return module
}
