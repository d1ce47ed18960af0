import type { Service } from '../../../models/framework/systems/calls/service.ts'
import { checkText } from './foreign.ts'
import { breaksConnection } from './hosts.ts'
import { callHttp, type HttpApi, type HttpCall, type Outgoing } from './http-call.ts'
import { chunkBytes, HttpReader, responseBytes } from './http-text.ts'
import { type HttpRequest, keyOf, type Message, noBytes, type Peer, plainResponse } from './message.ts'

/** A connection of the code to a part, as the server of one protocol has it. */
export interface Connection extends Outgoing {
  readonly service: Service
  /** The socket of the code. */
  readonly client: Peer
}

/** The server's end of a connection. It is called within code of the process. */
export interface Session {
  receive(bytes: Buffer): void
  /** The client has closed the connection, or has crashed. */
  close?(): void
  /** The client sends no more, but may still read. Without this, the connection is closed. */
  finish?(): void
}

/** A protocol that parts speak. */
export interface Protocol {
  /** Whether a connection that begins with these bytes is in this protocol. */
  begins(bytes: Buffer): boolean
  open(connection: Connection): Session
  /** Whether an attempt to connect fails with ECONNREFUSED, before any byte has told the protocol. */
  refuses?(service: Service, port: number): boolean
}

/** What parts speak besides plain HTTP. */
export interface Protocols {
  readonly onSockets: readonly Protocol[]
  readonly apis: readonly HttpApi[]
}

/** The end of a connection at a part. The first bytes of the client tell which protocol it speaks. */
export function partServer(connection: Connection, { onSockets }: Protocols): Peer {
  let session: Session | undefined
  let isClosed = false
  const close = (): void => {
    if (isClosed) return
    isClosed = true
    session?.close?.()
    connection.client.finish()
  }
  return {
    receive(bytes) {
      session ??= [http, ...onSockets].find(({ begins }) => begins(bytes))?.open(connection) ?? ownProtocol(connection)
      session.receive(bytes)
    },
    finish: () => (session?.finish ?? close)(),
    reset: close,
  }
}

/** Each request is a job; those of one connection are served in turn. */
const http: Protocol = {
  begins: (bytes) => /^[A-Z]+ \S+ HTTP\/1\.[01]\r\n/.test(bytes.toString('latin1', 0, bytes.indexOf('\n') + 1)),
  open(connection) {
    const { client, service } = connection
    const reader = new HttpReader()
    const waiting: HttpRequest[] = []
    let call: HttpCall | undefined
    const next = (): void => (waiting.shift(), serve())
    const serve = (): void => {
      const request = waiting[0]
      if (request === undefined) return
      call = callHttp(connection, service, request, (response, isRefused) => {
        if (response === undefined) return client.reset(isRefused)
        client.receive(responseBytes(response, request.method))
        if (response.rest === undefined) return next()
        response.rest.read({
          receive: (bytes) => client.receive(chunkBytes(bytes)),
          finish: () => (client.receive(chunkBytes(noBytes)), next()),
          reset: () => client.reset(),
        })
      })
    }
    return {
      receive(bytes) {
        for (const { first, headers, body } of reader.read(bytes)) {
          if (headers['upgrade'] !== undefined)
            connection.hosts.host.refuse(
              `upgrades a connection to ${headers['upgrade']}, which is not simulated`,
              'Exchange messages by fetch, node:http or node:net',
            )
          if (waiting.push({ method: first[0]!, path: first[1]!, headers, body }) === 1) serve()
        }
        if (reader.takesContinue()) client.receive(Buffer.from('HTTP/1.1 100 Continue\r\n\r\n'))
      },
      close() {
        waiting.length = 0
        call?.giveUp()
      },
    }
  },
}

/**
 * Any other protocol. The first write is a job; if that reaches a box that listens, the two are connected from then on. At any other part each write is a
 * job, and is answered with what `respond` declares.
 */
function ownProtocol({ hosts, answers, service, client }: Connection): Session {
  const waiting: Buffer[] = []
  let server: Peer | undefined
  let isClosed = false
  const connect: Message['connect'] = (accept) => {
    if (server !== undefined) return
    server = accept(client)
    for (const bytes of waiting.splice(0)) server.receive(bytes)
    if (isClosed) server.finish()
  }
  const serve = (): void => {
    const bytes = waiting[0]
    if (bytes === undefined) return isClosed ? client.finish() : undefined
    const text = bytes.toString().trim()
    hosts.call(
      service,
      { text: text.slice(0, 80), key: keyOf(text), write: false, size: bytes.length, message: { connect } },
      (outcome) => {
        if (server !== undefined) return
        if (outcome !== undefined) return breaksConnection(outcome.reason) ? client.reset() : client.finish()
        checkText(hosts.host, service, bytes, service.name in answers.functions)
        void Promise.resolve(answers.of(service.name, text, () => ({ text, bytes }))).then((answer) => {
          if (bytes.length > 0) client.receive(plainResponse(answer ?? 'OK\n').body)
          waiting.shift()
          return serve()
        })
      },
    )
  }
  return {
    receive: (bytes) => (server === undefined ? void (waiting.push(bytes) === 1 && serve()) : server.receive(bytes)),
    finish() {
      isClosed = true
      if (server !== undefined) server.finish()
      else if (waiting.length === 0) client.finish()
    },
    close() {
      isClosed = true
      server?.reset()
    },
  }
}
