import type { Simulation } from '../../../engine/index.ts'
import { mixed } from '../../shared/hashing/mixed.ts'
import { Ring } from '../../shared/hashing/ring.ts'
import type { Settings } from './parameters.ts'

/** A server among those that share the keys. */
export interface Server {
  readonly name: string
  /** 32 bits of its own, for `rendezvous`. */
  readonly salt: number
}

/** Maps a key to its server. Keys must be passed in order, starting at 0. */
export type Owner = (key: number) => Server

/**
 * @param name unique; seeds the positions on the ring, which servers keep when others join or leave
 * @returns a function that starts assigning keys to a set of servers
 */
export function schemeOf(sim: Simulation, p: Settings, name: string): (servers: readonly Server[]) => Owner {
  const { scheme, points, keys, bound } = p
  if (scheme === 'modulo') return (servers) => (key) => servers[(mixed(key) >>> 0) % servers.length]!
  if (scheme === 'rendezvous') return (servers) => (key) => highest(key, servers)
  const ring = new Ring<Server>(sim, name, points)
  return (servers) => {
    ring.share(servers)
    return scheme === 'ring'
      ? (key) => ring.ownerOf(key)
      : bounded(ring, servers, Math.ceil((bound * keys) / servers.length))
  }
}

/** @source Thaler, Ravishankar, Using name-based mappings to increase hit rates, IEEE/ACM ToN 6(1), 1998. */
function highest(key: number, servers: readonly Server[]): Server {
  const hash = mixed(key)
  let [best, most] = [servers[0]!, -Infinity]
  for (const server of servers) {
    const weight = mixed(hash ^ server.salt)
    if (weight > most) [best, most] = [server, weight]
  }
  return best
}

/** A key goes to the next server on the ring that is not full. @source Mirrokni, Thorup, Zadimoghaddam, SODA 2018. */
function bounded(ring: Ring<Server>, servers: readonly Server[], room: number): Owner {
  const held = new Map(servers.map((server) => [server, 0]))
  return (key) => {
    let owner = ring.ownerOf(key)
    if (held.get(owner)! >= room) owner = ring.ownersOf(key, servers.length).find((one) => held.get(one)! < room)!
    held.set(owner, held.get(owner)! + 1)
    return owner
  }
}
