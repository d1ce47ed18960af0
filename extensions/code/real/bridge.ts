import { Socket } from 'node:net'
import { checkGreeting } from '../network/foreign.ts'
import type { Outgoing } from '../network/http-call.ts'
import { noBytes, type Peer } from '../network/message.ts'
import { type Listener, ownPorts } from '../network/net.ts'
import { partServer } from '../network/part-server.ts'
import { protocols } from '../protocols/index.ts'
import type { CodeProcess } from '../node/code-process.ts'
import { type Destination, loopback } from './messages.ts'
import type { Pacer } from './pacer.ts'

/**
 * In a real run, each copy of the user's code is a child process with real sockets, while the other parts are
 * simulated. A bridge relays bytes between the sockets of one copy and simulated connections.
 */
export class Bridge {
  /** The simulated process that stands for the copy. */
  readonly host: CodeProcess
  private readonly pacer: Pacer

  constructor(host: CodeProcess, pacer: Pacer) {
    this.host = host
    this.pacer = pacer
  }

  /** Runs an action in the simulation, as if it were code of the copy. After the end of the copy it is dropped. */
  enter(action: () => void): void {
    this.pacer.report(() => this.host.enter(undefined, action))
  }

  /** Serves a connection that the code has opened, as the part that its first line names. */
  accept(socket: Socket, { hosts, answers }: Omit<Outgoing, 'protocols'>): void {
    const { host } = this
    const client = this.peerOf(socket)
    // Stands in for the socket that `checkGreeting` watches for a client that waits for the server to speak first.
    const seen = { remotePort: 0, bytesWritten: 0, bytesRead: 0, destroyed: false }
    let first = noBytes
    let server: Peer | undefined
    const open = ({ host: name, port, stack }: Destination): Peer => {
      const service = hosts.find(name, port, stack)
      seen.remotePort = Number(port)
      checkGreeting(host, service, seen)
      // The server of another box may speak first, and then the connection itself is the job.
      if (ownPorts(this).has(seen.remotePort)) host.later(0, () => seen.bytesWritten > 0 || server!.receive(noBytes))
      return partServer({ hosts, answers, protocols, service, client }, protocols)
    }
    const receive = (bytes: Buffer): void => {
      if (server !== undefined) {
        seen.bytesWritten += bytes.length
        return bytes.length > 0 ? server.receive(bytes) : undefined
      }
      first = Buffer.concat([first, bytes])
      const end = first.indexOf('\n')
      if (end < 0) return
      const destination = destinationIn(first.toString('utf8', 0, end))
      if (destination === undefined) return client.reset()
      server = open(destination)
      receive(first.subarray(end + 1))
    }
    const ending = (how: 'finish' | 'reset') => (): void => {
      seen.destroyed = true
      ;(server ?? client)[how]()
    }
    this.join(socket, { receive, finish: ending('finish'), reset: ending('reset') })
  }

  /**
   * A server of the code.
   * @param port on which it listens, or is about to
   */
  listener(port: Promise<number>, speaksHttp: boolean): Listener {
    const accept = (client: Peer): Peer => {
      const socket = new Socket({ allowHalfOpen: true })
      socket.cork()
      this.join(socket, client)
      const connect = (known: number): unknown => socket.destroyed || socket.connect(known, loopback).uncork()
      this.pacer.afterwards(() => void port.then(connect))
      return this.peerOf(socket)
    }
    return { speaksHttp, accept }
  }

  private peerOf(socket: Socket): Peer {
    const { pacer } = this
    const isOpen = (): boolean => !socket.destroyed && !socket.pending
    return {
      receive: (bytes) => pacer.afterwards(() => socket.writable && socket.write(bytes)),
      finish: () => pacer.afterwards(() => socket.end()),
      // A socket that is shutting down cannot be reset.
      reset: () => pacer.afterwards(() => (isOpen() && socket.writable ? socket.resetAndDestroy() : socket.destroy())),
    }
  }

  /** Passes what a socket reads to the other end of its connection, and breaks both at the end of the copy. */
  private join(socket: Socket, other: Peer): void {
    const { host, pacer } = this
    const held = { release: () => (other.reset(), pacer.afterwards(() => socket.destroy())) }
    host.held.add(held)
    socket
      .setNoDelay()
      .on('data', (bytes: Buffer) => this.enter(() => other.receive(bytes)))
      .on('end', () => this.enter(() => other.finish()))
      .on('error', () => this.enter(() => other.reset()))
      .on('close', () => this.enter(() => host.held.delete(held)))
  }
}

/** @returns undefined for the bytes of another program that has found the port */
function destinationIn(line: string): Destination | undefined {
  try {
    const destination = JSON.parse(line) as Destination
    return typeof destination.host === 'string' ? destination : undefined
  } catch {
    return undefined
  }
}
