import { bandwidth, boolean, bytes, choice, count, duration, rate, type Resolved, times } from '../../definition.ts'

const order = (machine: string) =>
  choice(['little', 'big'], `Which byte of a word the ${machine} keeps first in memory.`)

export const parameters = {
  mode: choice(
    ['synchronous', 'asynchronous', 'future'],
    'synchronous: the caller waits for the reply; asynchronous: it goes on as soon as its message is taken care of; future: it makes calls, computes (the think time), then waits for all their results.',
  ),
  callers: count(1, 'callers', 'Threads of the client that make calls.', { max: 10_000 }),
  thinkTime: times('0s', 'Time that a caller computes between calls (or rounds of calls), Z.'),
  slots: count(
    1,
    'slots',
    'Window w: calls under way that each asynchronous caller may have, one more blocks it; of futures, the calls of a round. A synchronous caller has one.',
    { max: 10_000 },
  ),
  buffering: choice(
    ['kernel', 'user'],
    'Where an asynchronous message waits: the kernel copies it (copyTime) and the caller goes on; or it stays in the memory of the user, who may not touch it before it is on the wire.',
  ),
  copyTime: duration(0, 'Time to copy one word of the arguments into the kernel.'),
  argumentWords: count(4, 'words', 'Length of the arguments.', { min: 0 }),
  resultWords: count(4, 'words', 'Length of the results.', { min: 0 }),
  wordSize: bytes('4B', 'Bytes of a word on the wire.', { min: 1 }),
  headerSize: bytes('40B', 'Bytes of each packet besides data.'),
  packetSize: bytes('unlimited', 'Most data bytes of a packet; longer messages take several.', { min: 1 }),
  marshalTime: duration(
    '1us',
    'CPU time to marshal or to unmarshal one word; each argument and result pays it twice, at either end.',
  ),
  encoding: choice(
    ['xdr', 'receiver-makes-right'],
    'xdr: all data travel with the big end first, whoever has it otherwise converts; receiver-makes-right: they travel as they are, the receiver converts if need be.',
  ),
  clientOrder: order('client'),
  serverOrder: order('server'),
  swapTime: duration('0.5us', 'CPU time to reverse the bytes of a word.'),
  clientStub: times('50us', 'CPU time of stub and runtime before the request is sent.'),
  clientReturn: times('50us', 'CPU time of stub and runtime after the reply has come.'),
  serverStub: times('100us', 'CPU time of stub and runtime of the server per call.'),
  procedure: times('exponential(1ms)', 'CPU time of the procedure itself, S.'),
  serialWork: times(
    '0s',
    'CPU time of a call on the client machine that one thread at a time can spend: under a global lock, or on the one processor that serves the network interface.',
  ),
  clientCpus: count('unlimited', 'CPUs', 'Processors of the client machine.'),
  serverCpus: count(1, 'CPUs', 'Processors of the server; a call holds one for all its work there.', {
    unlimited: true,
  }),
  bandwidth: bandwidth('10Mbps', 'Bandwidth of the network; unlimited for calls inside one machine.', {
    unlimited: true,
  }),
  medium: choice(
    ['full-duplex', 'shared'],
    'Whether requests and replies have a wire each or share one, such as an Ethernet cable.',
  ),
  latency: duration('0.5ms', 'Propagation delay, one way.'),
  binding: choice(
    ['static', 'portmapper'],
    'Whether the client knows the port of the server or asks the portmapper of the server machine.',
  ),
  cached: boolean({ default: true, doc: 'Whether the client remembers the port, until a call is rejected there.' }),
  lookupTime: duration('0.2ms', 'Time of the portmapper to look a program up, L.'),
  serverMoves: rate(
    0,
    'Rate at which the server starts anew at another port, so that a remembered port is stale (portmapper only).',
  ),
}

export type Settings = Resolved<typeof parameters>

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem(p: Settings): string | undefined {
  const { thinkTime, clientStub, clientReturn, serverStub, procedure, serialWork } = p
  if (p.serverMoves > 0 && p.binding === 'static')
    return 'serverMoves is above 0 with static binding: the client would never find the server again; use the portmapper.'
  const still = [thinkTime, clientStub, clientReturn, serverStub, procedure, serialWork].every(({ mean }) => mean === 0)
  const words = p.argumentWords + p.resultWords
  const wire = p.latency > 0 || (p.bandwidth < Infinity && p.headerSize + words > 0)
  const data = words > 0 && p.marshalTime > 0
  if (still && !wire && !data)
    return 'calls and pauses take no time, so that infinitely many would be made at once: give procedure, latency or thinkTime.'
  return undefined
}

/** Which of them have an effect only with others. */
export const dependsOn = {
  buffering: { mode: 'asynchronous' },
  copyTime: { buffering: 'kernel' },
  slots: { mode: ['asynchronous', 'future'] },
  cached: { binding: 'portmapper' },
  lookupTime: { binding: 'portmapper' },
  serverMoves: { binding: 'portmapper' },
}
