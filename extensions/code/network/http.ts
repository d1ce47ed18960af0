import http from 'node:http'
import https from 'node:https'
import { urlToHttpOptions } from 'node:url'
import { changed, constructorOf } from '../node/changed.ts'
import { ignored, unusable } from '../node/warnings.ts'
import { type netOf, type Network, serverClass } from './net.ts'

type Sockets = ReturnType<typeof netOf>

/** `node:http` and `node:https` of a process: Node's own client, agents and server, on simulated sockets. */
export function httpOf(network: Network, { net, tls }: Sockets): { http: typeof http; https: typeof https } {
  const { host } = network.timers
  const servers = serverClass(network, true, http.Server.prototype, (server, ...given) => {
    Reflect.apply(http.Server, server, given)
    // Node's own listener starts a real timer, which would keep the server for ever.
    server.removeAllListeners('listening')
    const emit = server.emit.bind(server) as (event: string, ...more: unknown[]) => boolean
    server.emit = (event: string, ...more: unknown[]): boolean => {
      if (event !== 'request') return emit(event, ...more)
      // The header would have the real date.
      ;(more[1] as http.ServerResponse).sendDate = false
      return host.onBehalfOf(host.requestOfEvent, () => emit(event, ...more))
    }
  })
  const others = {
    ...unusable(host, 'http', http, 'WebSocket'),
    ...ignored(host, 'http', http, 'setGlobalProxyFromEnv'),
  }
  return {
    http: withClient(http, net.connect, { ...servers, ...others }),
    https: withClient(https, tls.connect, servers),
  }
}

function withClient<M extends typeof http | typeof https>(real: M, connect: unknown, members: object): M {
  const Agent = constructorOf('Agent', real.Agent.prototype, (agent, options?: object) =>
    Reflect.apply(real.Agent, agent, [options]),
  )
  Object.setPrototypeOf(Agent, real.Agent)
  Object.assign(Agent.prototype, {
    createConnection: (options: object) => (connect as (options: object) => unknown)(options),
  })
  const withAgent = (given: readonly unknown[]): [http.RequestOptions, () => void] => {
    const [first, second] = given
    const isUrl = typeof first === 'string' || first instanceof URL
    const options: http.RequestOptions = {
      ...(isUrl ? urlToHttpOptions(new URL(first)) : (first as object)),
      ...(isUrl && typeof second === 'object' && second),
    }
    if (options.agent === false) options.agent = Agent()
    else if (options.createConnection === undefined) options.agent ??= module.globalAgent
    return [options, given.find((one) => typeof one === 'function') as () => void]
  }
  const request = (...given: unknown[]): http.ClientRequest => real.request(...withAgent(given))
  function ClientRequest(this: http.ClientRequest, ...given: unknown[]): void {
    Reflect.apply(http.ClientRequest, this, withAgent(given))
  }
  ClientRequest.prototype = http.ClientRequest.prototype
  const module = changed(real, {
    ...members,
    ...(real === http && { ClientRequest }),
    Agent,
    // The settings of Node's own.
    globalAgent: Agent({ keepAlive: true, scheduling: 'lifo', timeout: 5000 }),
    request,
    get: (...given: unknown[]) => request(...given).end(),
  })
  return module
}
