import {
  bandwidth,
  boolean,
  bytes,
  choice,
  count,
  duration,
  rate,
  type Resolved,
  times,
} from '../../framework/model/definition.ts'

const order = (machine: string) => choice(['little', 'big'], `Byte order of the ${machine}: little- or big-endian.`)

export const parameters = {
  mode: choice(
    ['synchronous', 'asynchronous', 'future'],
    'How calls are made. "synchronous": the caller blocks until the reply arrives; "asynchronous": it continues once the request is buffered or sent; "future": it issues a batch of calls, computes for the think time, then waits for all results.',
  ),
  callers: count(1, 'callers', 'Number of client threads that make calls.', { max: 10_000 }),
  think: times('0s', 'Think time: how long a caller computes between calls (or batches of futures), Z.'),
  slots: count(
    1,
    'slots',
    'Window size w: maximum number of outstanding calls per asynchronous caller, which blocks at the limit; with futures, the number of calls per batch. A synchronous caller has one.',
    { max: 10_000 },
  ),
  buffering: choice(
    ['kernel', 'user'],
    'Where an asynchronous request is buffered. "kernel": it is copied (copyTime) and the caller continues; "user": it stays in user memory and the caller blocks until it is transmitted.',
  ),
  copyTime: duration(0, 'Time to copy one word of the arguments into the kernel.'),
  argumentWords: count(4, 'words', 'Size of the arguments of a call.', { min: 0 }),
  resultWords: count(4, 'words', 'Size of the results of a call.', { min: 0 }),
  wordSize: bytes('4B', 'Size of a word on the wire.', { min: 1 }),
  headerSize: bytes('40B', 'Size of the header of each packet.'),
  packetSize: bytes('unlimited', 'Maximum payload of a packet; longer messages are fragmented.', { min: 1 }),
  marshalTime: duration('1us', 'CPU time to marshal or unmarshal one word; incurred at both ends.'),
  encoding: choice(
    ['xdr', 'receiver-makes-right'],
    'Byte order on the wire. "xdr": always big-endian, so little-endian machines convert; "receiver-makes-right": the byte order of the sender, and the receiver converts if necessary.',
  ),
  clientOrder: order('client'),
  serverOrder: order('server'),
  swapTime: duration('0.5us', 'CPU time to reverse the bytes of a word.'),
  clientStub: times('50us', 'CPU time of the client stub and RPC runtime before the request is sent.'),
  clientReturn: times('50us', 'CPU time of the client stub and RPC runtime after the reply arrives.'),
  serverStub: times('100us', 'CPU time of the server stub and RPC runtime per call.'),
  procedure: times('exponential(1ms)', 'CPU time of the remote procedure itself, S.'),
  serialWork: times(
    '0s',
    'Client CPU time per call that is serialised across threads, such as work under a global lock or on the one CPU that handles the network interface.',
  ),
  clientCpus: count('unlimited', 'CPUs', 'Number of CPUs on the client.'),
  serverCpus: count(1, 'CPUs', 'Number of CPUs on the server; each call runs on one.', { unlimited: true }),
  bandwidth: bandwidth('10Mbps', 'Network bandwidth; unlimited for calls within one machine.', { unlimited: true }),
  medium: choice(
    ['full-duplex', 'shared'],
    'Whether requests and replies use separate wires or share one medium, such as an Ethernet cable.',
  ),
  latency: duration('0.5ms', 'One-way propagation delay.'),
  binding: choice(
    ['static', 'portmapper'],
    'How the client finds the port of the server: fixed in advance (static), or by asking the portmapper.',
  ),
  cached: boolean({ default: true, doc: "Whether the client caches the server's port until a call is rejected." }),
  lookupTime: duration('0.2ms', 'Time that the portmapper takes for one look-up, L.'),
  serverMoves: rate(
    0,
    'Rate at which the server restarts on a new port, which makes cached ports stale; used only if binding = portmapper.',
  ),
}

export type Settings = Resolved<typeof parameters>

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem(p: Settings): string | undefined {
  const { think, clientStub, clientReturn, serverStub, procedure, serialWork } = p
  if (p.serverMoves > 0 && p.binding === 'static')
    return 'serverMoves is above 0 with static binding, so the client would never find the server again: set binding to portmapper.'
  const still = [think, clientStub, clientReturn, serverStub, procedure, serialWork].every(({ mean }) => mean === 0)
  const words = p.argumentWords + p.resultWords
  const wire = p.latency > 0 || (p.bandwidth < Infinity && p.headerSize + words > 0)
  const data = words > 0 && p.marshalTime > 0
  if (still && !wire && !data)
    return 'calls and think times take no time, so the clock would never advance: set procedure, latency or think above 0.'
  return undefined
}

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  buffering: { mode: 'asynchronous' },
  copyTime: { buffering: 'kernel' },
  slots: { mode: ['asynchronous', 'future'] },
  cached: { binding: 'portmapper' },
  lookupTime: { binding: 'portmapper' },
  serverMoves: { binding: 'portmapper' },
}
