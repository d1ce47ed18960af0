/**
 * A Redis server that stores real data. session.ts reads the commands of a connection (resp.ts) and sends each read or
 * write to the part as a job. Once that is served, command.ts executes it from the tables in commands/. server.ts has
 * the state of the server and its clients, and database.ts the keys. lua/ runs scripts.
 *
 * Invariant: the commands of one connection take effect, and are answered, in the order sent. There is no persistence,
 * so a crash empties the server.
 * @module
 */
import type { Simulation } from '../../../../engine/index.ts'
import { FaultGate } from '../../../../models/framework/systems/calls/fault-gate.ts'
import type { Service } from '../../../../models/framework/systems/calls/service.ts'
import type { Protocol } from '../../network/part-server.ts'
import { epoch } from '../../node/clock.ts'
import { Route } from '../route.ts'
import { Server } from './server.ts'
import { RedisSession } from './session.ts'

const usualPort = 6379
/** Parts are made anew for each run, and so are their data. */
const servers = new WeakMap<Service, Server>()

/** A server without persistence: a crash of its part empties it. */
function startServer(sim: Simulation, part: Service): Server {
  const server = new Server(() => epoch + sim.now * 1000, sim.stream(`${part.name}.redis`))
  FaultGate.of(part)?.onCrash.add(() => (server.clear(), server.scripts.clear()))
  servers.set(part, server)
  return server
}

/** Any part is a Redis server for a client that speaks RESP to it. */
export const redis: Protocol = {
  begins: (bytes) => /^\*\d+\r\n/.test(bytes.toString('latin1', 0, 16)),
  open(connection) {
    const route = new Route(connection.service)
    const server = servers.get(route.server) ?? startServer(connection.hosts.host.sim, route.server)
    server.bundles.add(connection.hosts.host.bundle)
    return new RedisSession(connection, route, server)
  },
  refuses(service, port) {
    const { server, outage } = new Route(service)
    // No byte has told the protocol yet, so the port or an earlier connection must show that this is Redis.
    return outage?.isSilent === false && (port === usualPort || servers.has(server))
  },
}
