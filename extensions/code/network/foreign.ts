import { isUtf8 } from 'node:buffer'
import type { Service } from '../../../models/framework/systems/calls/service.ts'
import type { CodeBundle } from '../bundle/bundle.ts'
import { stackHere } from '../bundle/places.ts'
import type { CodeProcess } from '../node/code-process.ts'
import type { SimulatedSocket } from './socket.ts'

// Detects that the user's code speaks a protocol that simulated parts do not, and ends the run with advice. Otherwise
// its client would wait for ever, or read garbage.

/** Protocols in which the server speaks first, with their usual ports and packages. */
const greeting = [
  { name: 'MySQL', ports: [3306], packages: ['mysql', 'mysql2', 'mariadb'] },
  { name: 'NATS', ports: [4222], packages: ['nats', '@nats-io/transport-node'] },
  { name: 'FTP', ports: [21], packages: ['basic-ftp'] },
  { name: 'SMTP', ports: [25, 465, 587], packages: ['nodemailer'] },
]

/** Binary protocols, by the first bytes that a client sends, in hexadecimal. */
const binary: Readonly<Record<string, RegExp>> = {
  AMQP: /^414d5150/,
  MongoDB: /^.{24}(d407|dd07)0000/,
  Kafka: /^0000.{4}0012/,
  MQTT: /^10.{2,4}00044d515454/,
}

const remedy =
  'Parts speak HTTP, Redis and PostgreSQL. Put a function that calls the part with fetch in the place of this client, for instance if a variable under "env" is set'

const greetingOf = new WeakMap<CodeBundle, string | undefined>()

/** Ends the run if a socket that is about to connect then sends nothing, and its port or a package of the code tells why. */
export function checkGreeting(
  host: CodeProcess,
  service: Service,
  socket: Pick<SimulatedSocket, 'remotePort' | 'bytesWritten' | 'bytesRead' | 'destroyed'>,
): void {
  const { bundle } = host
  const isBundled = (name: string): boolean => bundle.map.includes(`node_modules/${name}/`)
  if (!greetingOf.has(bundle)) greetingOf.set(bundle, greeting.find(({ packages }) => packages.some(isBundled))?.name)
  const name = greeting.find(({ ports }) => ports.includes(socket.remotePort))?.name ?? greetingOf.get(bundle)
  if (name === undefined) return
  const stack = stackHere()
  // Clients that speak first do so as soon as they are connected.
  host.later(0.1, () => {
    if (socket.bytesWritten + socket.bytesRead === 0 && !socket.destroyed)
      host.refuse(`waits for ${service.name} to greet it as a ${name} server, which is not simulated`, remedy, stack)
  })
}

/**
 * Ends the run unless a part can answer the first bytes of a connection.
 * @param isAnswered whether the box has a function that answers for the part, which may know any protocol of the user's own
 */
export function checkText(host: CodeProcess, service: Service, bytes: Buffer, isAnswered: boolean): void {
  const start = bytes.toString('hex', 0, 16)
  // Text has no control characters below the tab (9).
  const isText = isUtf8(bytes) && !bytes.some((byte) => byte < 9)
  const name = Object.keys(binary).find((one) => binary[one]!.test(start))
  if (isText || (isAnswered && name === undefined)) return
  host.refuse(`speaks ${name ?? 'a binary protocol'} to ${service.name}, which is not simulated`, remedy, '')
}
