/** Puts the attempts of calls on their TCP connections, by which clients learn that a server has crashed. */
import type { ModelNetwork } from '../../framework/model/definition.ts'
import { ClientConnection, peerOn, type Stream } from '../../framework/network/tcp/client-connection.ts'
import { getOrInsert } from '../../framework/values/maps.ts'
import type { Call } from './call.ts'
import { hasOwnConnections, type Settings } from './parameters.ts'

export interface Resets {
  /** Begins the latest attempt of a call. `send` runs when its connection takes the request. */
  begin(call: Call, send: (call: Call) => void): void
  /** The client no longer waits for the latest attempt. */
  end(call: Call): void
  /** The replicas to which the gRPC channel of a call has a connection, as far as it knows; none without a channel. */
  readyReplicas(call: Call): readonly number[]
}

/** @param onReset is given the call, and the number of the attempt that its connection has failed */
export function watchResets(
  network: ModelNetwork,
  p: Settings,
  onReset: (call: Call, attempt: number) => void,
): Resets {
  const { sim, record } = network
  const jitter = p.like === 'grpc' ? sim.stream('reconnection') : undefined
  const replicas = jitter === undefined ? [] : [...Array(p.replicas).keys()]
  const isPickFirst = replicas.length === 1
  /** By the host of the server, and by that of the client or by the call that owns the connection. */
  const connections = new Map<number, Map<number | Call, ClientConnection>>()
  const attempts = new Map<Call, { readonly connection: ClientConnection; readonly stream: Stream }>()
  const connectionsTo = (server: number) => getOrInsert(connections, network.host('server', server), () => new Map())

  function connectionOf(call: Call, server: number): ClientConnection {
    return getOrInsert(connectionsTo(server), hasOwnConnections(p) ? call : call.host, () => {
      const peer = peerOn(network, network.hostAt(call.host), network.hostAt(network.host('server', server)))
      return new ClientConnection(sim, peer, jitter, isPickFirst)
    })
  }

  function leave(call: Call): void {
    const { connection, stream } = attempts.get(call) ?? {}
    connection?.end(stream!, call.succeeded)
    attempts.delete(call)
  }

  network.withMachines((machines) =>
    machines.onCrash((host) => {
      for (const connection of connections.get(host)?.values() ?? []) connection.crashed()
      for (const ofServer of connections.values()) ofServer.delete(host)
    }),
  )
  return {
    begin(call, send) {
      const attempt = call.requests
      const connection = connectionOf(call, call.server)
      const stream: Stream = {
        send() {
          record?.resume(call)
          send(call)
        },
        fail() {
          record?.resume(call)
          onReset(call, attempt)
        },
      }
      leave(call)
      attempts.set(call, { connection, stream })
      record?.keep(call)
      connection.begin(stream)
    },
    end(call) {
      leave(call)
      if (hasOwnConnections(p)) for (const ofServer of connections.values()) ofServer.delete(call)
    },
    readyReplicas: (call) => replicas.filter((server) => connectionOf(call, server).isReady),
  }
}
