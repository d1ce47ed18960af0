import dns from 'node:dns'
import { EventEmitter } from 'node:events'
import net from 'node:net'
import type { DuplexOptions } from 'node:stream'
import tls from 'node:tls'
import { sharedBy } from '../../../models/framework/systems/calls/seen.ts'
import { changed, type Constructor, constructorOf } from '../node/changed.ts'
import { systemError } from '../node/code-error.ts'
import type { Timers } from '../node/timers.ts'
import { unusable } from '../node/warnings.ts'
import { checkGreeting } from './foreign.ts'
import type { Outgoing } from './http-call.ts'
import { noBytes, type Peer } from './message.ts'
import { partServer, type Protocols } from './part-server.ts'
import { SimulatedSocket } from './socket.ts'

/** A server of the code that listens. */
export interface Listener {
  readonly speaksHttp: boolean
  /**
   * Takes a connection, in a later event.
   * @param requests given if the connection brings the requests of the box, with the address of the present one
   * @returns the server's end
   */
  accept(client: Peer, requests?: { readonly address: string }): Peer
}

/** What the network modules of one process share. */
export interface Network extends Outgoing {
  readonly timers: Timers
  readonly protocols: Protocols
  /** In the order in which they began to listen. */
  readonly listeners: Listener[]
  /** Is called when a server begins to listen. */
  readonly onListening: () => void
}

interface Address {
  readonly host?: string | null
  readonly port?: number | string
  readonly path?: string | null
  readonly timeout?: number
  readonly signal?: AbortSignal
}

/** The arguments of `connect`: options, or a port and a host, or a path; then perhaps more options, and a callback. */
export function addressOf(given: readonly unknown[]): Address & DuplexOptions {
  const [first, second] = given
  const options = given.find((one) => typeof one === 'object' && one !== null) ?? {}
  if (typeof first === 'object') return options
  if (Number.isNaN(Number(first))) return { ...options, path: String(first) }
  return { ...options, port: Number(first), ...(typeof second === 'string' && { host: second }) }
}

export const callbackOf = (given: readonly unknown[]): (() => void) | undefined =>
  given.find((one) => typeof one === 'function') as (() => void) | undefined

/** The ports on which any box of the system has listened with `node:net`. */
export const ownPorts = ({ host }: Pick<Timers, 'host'>): Set<number> =>
  sharedBy(host.sim, 'code.ports', () => new Set())

/** A class of servers whose `listen` and `close` open no port. */
export function serverClass<S extends EventEmitter & { allowHalfOpen?: boolean }>(
  { timers, listeners, onListening }: Network,
  speaksHttp: boolean,
  parent: S,
  initialise: (server: S, ...given: unknown[]) => void,
): Record<'Server' | 'createServer', Constructor<S, unknown[]>> {
  const listening = new WeakMap<S, Listener & { readonly address: object }>()
  const accept =
    (server: S): Listener['accept'] =>
    (client, requests) => {
      const socket = Object.create(SimulatedSocket.prototype) as SimulatedSocket
      SimulatedSocket.initialise(socket, timers, { allowHalfOpen: server.allowHalfOpen })
      socket.hasTurn = requests !== undefined
      if (requests !== undefined) Object.defineProperty(socket, 'remoteAddress', { get: () => requests.address })
      socket.join(client)
      timers.host.later(0, () => server.emit('connection', socket))
      return socket.asPeer
    }
  const emitSoon = (server: S, event: string, given: readonly unknown[]): S => {
    const done = callbackOf(given)
    if (done !== undefined) server.once(event, done)
    process.nextTick(() => server.emit(event))
    return server
  }
  function itself(this: S): S {
    return this
  }
  const Server = constructorOf('Server', parent, initialise)
  Object.defineProperty(Server.prototype, 'listening', {
    get(this: S) {
      return listening.has(this)
    },
  })
  Object.assign(Server.prototype, {
    listen(this: S, ...given: unknown[]): S {
      const port = Number(addressOf(given).port) || 3000
      const listener = { speaksHttp, accept: accept(this), address: { address: '0.0.0.0', family: 'IPv4', port } }
      if (!speaksHttp) ownPorts(timers).add(port)
      listening.set(this, listener)
      listeners.push(listener)
      onListening()
      return emitSoon(this, 'listening', given)
    },
    close(this: S, ...given: unknown[]): S {
      if (listening.has(this)) listeners.splice(listeners.indexOf(listening.get(this)!), 1)
      listening.delete(this)
      return emitSoon(this, 'close', given)
    },
    address(this: S) {
      return listening.get(this)?.address ?? null
    },
    ref: itself,
    unref: itself,
  })
  return { Server, createServer: Server }
}

/** `node:net`, `node:tls` and `node:dns` of a process. A connection takes no time to open, and TLS is neither encrypted nor slower. */
export function netOf(network: Network): { net: typeof net; tls: typeof tls; dns: typeof dns } {
  const { timers, hosts, answers, protocols } = network
  abstract class ClientSocket extends SimulatedSocket {
    connect(...given: unknown[]): this {
      const { host, port = '', path, timeout, signal } = addressOf(given)
      const service =
        typeof path === 'string' && port === '' ? hosts.find(path, '') : hosts.find(host ?? 'localhost', port)
      const done = callbackOf(given)
      if (done !== undefined) this.once('connect', done)
      if (timeout) this.setTimeout(timeout)
      signal?.addEventListener('abort', () => this.destroy(signal.reason as Error), { once: true })
      this.connecting = true
      timers.host.held.add(this)
      this.remotePort = Number(port)
      checkGreeting(timers.host, service, this)
      timers.immediate(() => {
        if (this.destroyed) return
        if (protocols.onSockets.some((one) => one.refuses?.(service, this.remotePort))) {
          const message = `connect ECONNREFUSED ${path ?? `${host ?? 'localhost'}:${port}`}`
          return void this.destroy(systemError('ECONNREFUSED', message, { syscall: 'connect', address: host, port }))
        }
        const server = partServer({ hosts, answers, protocols, service, client: this.asPeer }, protocols)
        this.join(server)
        // The server of another box may speak first, and then the connection itself is the job.
        if (ownPorts(timers).has(this.remotePort))
          timers.immediate(() => this.bytesWritten > 0 || !this.writable || server.receive(noBytes))
        for (const event of ['connect', 'ready', ...(this.encrypted ? ['secureConnect'] : [])]) this.emit(event)
      })
      return this
    }
  }
  const Socket = constructorOf('Socket', ClientSocket.prototype, (socket, options?: DuplexOptions) =>
    SimulatedSocket.initialise(socket, timers, options),
  )
  // got reads the class of this internal of Node when it is loaded, through http2-wrapper.
  const TLSSocket = constructorOf('TLSSocket', Socket.prototype, (socket, options?: DuplexOptions) =>
    Object.assign(Socket.call(socket, options), { _handle: { _parentWrap: socket } }),
  )
  for (const one of [Socket, TLSSocket])
    Object.defineProperty(one, Symbol.hasInstance, { value: (value: unknown) => value instanceof SimulatedSocket })
  const connect = (...given: unknown[]): SimulatedSocket => Socket(addressOf(given)).connect(...given)
  const connectSecurely = (...given: unknown[]): SimulatedSocket => {
    const { socket: open } = addressOf(given) as { socket?: SimulatedSocket }
    const socket = Object.assign(open ?? connect(...given), { encrypted: true, authorized: true } as const)
    if (open !== undefined && !open.connecting)
      timers.immediate(() => (socket.emit('secureConnect'), callbackOf(given)?.()))
    return socket
  }
  const servers = (): object =>
    serverClass(network, false, EventEmitter.prototype as EventEmitter, (server, ...given) => {
      Reflect.apply(EventEmitter, server, [])
      Object.assign(server, { allowHalfOpen: (given[0] as DuplexOptions | undefined)?.allowHalfOpen })
      const onConnection = callbackOf(given)
      if (onConnection !== undefined) server.on('connection', onConnection)
    })
  return {
    net: changed(net, {
      Socket,
      Stream: Socket,
      connect,
      createConnection: connect,
      ...servers(),
      ...unusable(timers.host, 'net', net, 'BoundSocket'),
    }),
    tls: changed(tls, { TLSSocket, connect: connectSecurely, ...servers() }),
    dns: dnsOf(timers),
  }
}

/** Every name has an address, and the address is the name: whether it is a part is asked when the code connects. */
export function dnsOf(timers: {
  readonly host: { refuse(what: string, remedy: string): never }
  immediate(callback: () => void, given: unknown[]): unknown
}): typeof dns {
  const promises = {
    lookup: async (address: string, options?: { all?: boolean }) =>
      options?.all ? [{ address, family: 4 }] : { address, family: 4 },
    resolve: async (name: string) => [name],
    resolve4: async (name: string) => [name],
    resolve6: async () => [],
    resolveTxt: async () => [],
  }
  const refused = (module: object): object => {
    const refuse = (name: string) =>
      function (): never {
        return timers.host.refuse(`calls dns.${name}, which is not simulated`, 'Connect to a host by its name')
      }
    const names = Object.keys(module).filter((name) => /^(resolve|reverse|lookup|Resolver)/.test(name))
    return Object.fromEntries(names.map((name) => [name, refuse(name)]))
  }
  function Resolver(): object {
    return { ...refused(dns.promises), ...promises }
  }
  const resolve = (name: string, ...given: unknown[]): void => void timers.immediate(callbackOf(given)!, [null, [name]])
  return changed(dns, {
    ...refused(dns),
    lookup(address: string, ...given: unknown[]): void {
      const isAll = (given[0] as { all?: boolean } | undefined)?.all === true
      timers.immediate(callbackOf(given)!, isAll ? [null, [{ address, family: 4 }]] : [null, address, 4])
    },
    resolve,
    resolve4: resolve,
    promises: changed(dns.promises, { ...refused(dns.promises), ...promises, Resolver }),
  })
}
