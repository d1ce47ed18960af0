import http from 'node:http'
import https from 'node:https'
import net from 'node:net'
import tls from 'node:tls'
import { stackHere } from '../../bundle/places.ts'
import { addressOf, callbackOf } from '../../network/net.ts'
import { type Destination, type FromChild, loopback } from '../messages.ts'

/** Leads every TCP connection of this process to one port, where its first line says which part is meant. */
export function redirectConnections(port: number, onBytes: (() => void) | undefined): void {
  const { connect, push } = net.Socket.prototype
  net.Socket.prototype.connect = function (this: net.Socket, ...all: unknown[]) {
    // `net.connect` passes its arguments on as a list.
    const given = Array.isArray(all[0]) ? (all[0] as unknown[]) : all
    const { host, port: meant = '', path, ...options } = addressOf(given)
    const isPath = typeof path === 'string' && meant === ''
    const destination: Destination = { host: isPath ? path : (host ?? 'localhost'), port: meant, stack: stackHere() }
    const done = callbackOf(given)
    if (done !== undefined) this.once('connect', done)
    if (onBytes !== undefined)
      this.push = (bytes, encoding) => (bytes !== null && onBytes(), push.call(this, bytes, encoding))
    Reflect.apply(connect, this, [{ ...options, host: loopback, port, family: 4, localAddress: undefined }])
    // Or the code's first bytes would wait for that line to be acknowledged.
    this.setNoDelay().write(`${JSON.stringify(destination)}\n`)
    return this
  }
  tls.connect = connectInPlainText as typeof tls.connect
}

/** Parts have no certificates. */
function connectInPlainText(...given: unknown[]): net.Socket {
  const { socket: open, ...address } = addressOf(given) as net.NetConnectOpts & { socket?: net.Socket }
  const socket = open ?? net.connect(address)
  const secure = (): void => (socket.emit('secureConnect'), callbackOf(given)?.())
  if (socket.connecting) socket.once('connect', secure)
  else setImmediate(secure)
  return Object.assign(socket, { encrypted: true, authorized: true, getPeerCertificate: () => ({}) })
}

/** Has every server of this process listen in plain text on a free port of the loopback interface, so that copies do not collide. */
export function redirectServers(send: (message: FromChild) => void): void {
  const { listen } = net.Server.prototype
  net.Server.prototype.listen = function (this: net.Server, ...given: unknown[]) {
    const asked = Number(addressOf(given).port) || 3000
    const speaksHttp = this instanceof http.Server
    this.once('listening', () =>
      send({ kind: 'listening', port: (this.address() as net.AddressInfo).port, asked, speaksHttp }),
    )
    return Reflect.apply(listen, this, [{ host: loopback, port: 0 }, callbackOf(given)]) as net.Server
  }
  Object.assign(https, { Server: http.Server, createServer: http.createServer })
  Object.assign(tls, { Server: net.Server, createServer: net.createServer })
}
