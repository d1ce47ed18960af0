import { Duplex, type DuplexOptions } from 'node:stream'
import { connectionError } from '../node/code-error.ts'
import type { Timeout, Timers } from '../node/timers.ts'
import type { Peer } from './message.ts'

/**
 * The end of a simulated connection that the user's code holds: what it needs of a `net.Socket`. Code may inherit from
 * it by `Socket.call(this)`, so `initialise` takes the place of a constructor.
 */
export abstract class SimulatedSocket extends Duplex {
  /** These two and `remotePort` are set by `connect` of `node:net` and `node:tls`, in net.ts. */
  declare connecting: boolean
  declare encrypted: true | undefined
  declare remoteAddress: string
  declare remotePort: number
  declare remoteFamily: string
  declare localAddress: string
  declare localPort: number
  declare bytesRead: number
  declare bytesWritten: number
  declare timeout: number
  /** Whether what it receives has waited for the event loop already, as a request that has done its `work`. */
  declare hasTurn: boolean
  /** This socket as its peer sees it. */
  declare asPeer: Peer
  declare private timers: Timers
  declare private peer: Peer | undefined
  /** The write or end that waits for the connection. */
  declare private postponed: (() => void) | undefined
  declare private idleTimer: Timeout | undefined
  declare private hasFinished: boolean

  static initialise(socket: SimulatedSocket, timers: Timers, options?: DuplexOptions): SimulatedSocket {
    // As in Node, "close" says whether there was an error.
    Reflect.apply(Duplex, socket, [{ allowHalfOpen: options?.allowHalfOpen ?? false, emitClose: false }])
    socket.timers = timers
    socket.connecting = socket.hasTurn = socket.hasFinished = false
    socket.encrypted = socket.peer = socket.postponed = socket.idleTimer = undefined
    socket.bytesRead = socket.bytesWritten = socket.timeout = 0
    socket.remoteFamily = 'IPv4'
    socket.remoteAddress = '10.0.0.1'
    socket.localAddress = '10.0.0.2'
    socket.remotePort = socket.localPort = 40000
    socket.asPeer = {
      receive: (bytes) =>
        socket.soon(() => {
          socket.bytesRead += bytes.length
          socket.idleTimer?.refresh()
          socket.push(bytes)
        }),
      finish: () => socket.soon(() => (socket.push(null), socket.read(0))),
      reset: (isRefused) =>
        socket.soon(() => {
          socket.peer = undefined
          socket.destroy(connectionError(isRefused))
        }),
    }
    return socket
  }

  get pending(): boolean {
    return this.peer === undefined
  }

  get readyState(): string {
    if (this.connecting) return 'opening'
    return this.readable ? (this.writable ? 'open' : 'readOnly') : this.writable ? 'writeOnly' : 'closed'
  }

  private soon(action: () => void): void {
    const { host } = this.timers
    // With bytes on their way the process is not idle.
    host.waits++
    const deliver = (): void => void (host.waits--, this.destroyed || action())
    host.later(0, this.hasTurn ? deliver : () => host.inTurn('poll', deliver))
  }

  /** Joins it to the other end of its connection. */
  join(peer: Peer): void {
    this.peer = peer
    this.connecting = false
    this.timers.host.held.add(this)
    const { postponed } = this
    this.postponed = undefined
    postponed?.()
  }

  /** Its process has ended: no listener hears of it, and nothing connects again. */
  release(): void {
    this.removeAllListeners()
    // The parser of Node's HTTP is a native object, which keeps all that it can reach until it is closed.
    ;(this as { parser?: { close?(): void } | null }).parser?.close?.()
    this.resetAndDestroy()
  }

  override _read(): void {}

  override _write(bytes: Buffer, encoding: BufferEncoding, done: () => void): void {
    if (this.peer === undefined) return void (this.postponed = () => this._write(bytes, encoding, done))
    this.bytesWritten += bytes.length
    this.idleTimer?.refresh()
    // The code may reuse its buffer.
    if (bytes.length > 0) this.peer.receive(Buffer.from(bytes))
    done()
  }

  override _writev(chunks: { chunk: Buffer }[], done: () => void): void {
    this._write(Buffer.concat(chunks.map(({ chunk }) => chunk)), 'binary', done)
  }

  override _final(done: () => void): void {
    if (this.peer === undefined) return void (this.postponed = () => this._final(done))
    this.hasFinished = true
    this.peer.finish()
    done()
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    if (!this.hasFinished) this.peer?.finish()
    this.peer = undefined
    this.connecting = false
    this.idleTimer?.close()
    done(error)
    process.nextTick(() => {
      this.emit('close', error !== null)
      this.timers.host.held.delete(this)
    })
  }

  setTimeout(ms: number, onTimeout?: () => void): this {
    this.timeout = ms
    this.idleTimer?.close()
    this.idleTimer = ms > 0 && !this.destroyed ? this.timers.start(() => this.emit('timeout'), ms).unref() : undefined
    if (onTimeout !== undefined) this[ms > 0 ? 'once' : 'removeListener']('timeout', onTimeout)
    return this
  }

  destroySoon(): void {
    if (this.writableFinished) this.destroy()
    else this.once('finish', () => this.destroy()).end()
  }

  resetAndDestroy(): this {
    this.peer?.reset()
    this.peer = undefined
    return this.destroy()
  }

  address(): object {
    return { address: this.localAddress, family: 'IPv4', port: this.localPort }
  }

  getPeerCertificate(): object {
    return {}
  }

  static {
    // Options of TCP and of the event loop that change nothing here.
    for (const name of ['setNoDelay', 'setKeepAlive', 'ref', 'unref'])
      Object.defineProperty(this.prototype, name, {
        value(this: SimulatedSocket) {
          return this
        },
        writable: true,
      })
  }
}
