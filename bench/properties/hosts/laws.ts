// The laws that hold of any run. Each gives a sentence for every breach.
import { headerBytes, onWire } from '../../../models/framework/network/constants.ts'
import { largest } from '../../../models/framework/values/extremes.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import { distance, type Fault, type FaultKind, horizonOf, lastCounted, roleOf, type Setting } from './setting.ts'
import type { Message, Seen } from './watch.ts'

export const laws = {
  down: 'nothing leaves a host while it is down or paused, and nothing is handled there',
  speed: 'no effect travels faster than a message',
  bytes: 'the bytes on the links are those of the messages, each by its kind',
  recovery: 'well after a short fault, a lightly loaded system is as it was before',
  copies: 'the order and the names of equal copies do not matter',
  nodes: 'a system, and the same one written as nodes, agree',
  transparent: 'a network that takes no time changes nothing',
  runs: 'every study is accepted, and its run ends',
}

export type Breaches = { readonly [L in keyof typeof laws]?: Iterable<string> }

/** Times differ by less than this through rounding, s. */
export const rounding = 1e-7

export const describe = ({ name, bytes, from, to, sent, ended, fate }: Message): string =>
  `${name} of ${bytes} B from ${from} at ${sent} s to ${to} (${fate} at ${ended} s)`

const sum = (messages: readonly Message[]): number => messages.reduce((total, { bytes }) => total + bytes, 0)
const headersOf = (messages: readonly Message[]): number =>
  messages.reduce((total, { bytes }) => total + onWire(bytes, headerBytes) - bytes, 0)
const isDelivered = ({ fate }: Message): boolean => fate === 'delivered' || fate === 'receiver gone'
const isDuring = ({ at, until }: Fault, time: number): boolean => time > at + rounding && time < until - rounding
const faultsOf = ({ faults }: Setting, host: string, ...kinds: FaultKind[]): Fault[] =>
  faults.filter(({ kind, hosts }) => kinds.includes(kind) && hosts.includes(host))

export function* whileDown(setting: Setting, seen: Seen): Generator<string> {
  for (const { kind, hosts, at } of setting.faults)
    if (kind === 'crash') for (const host of hosts) yield* sentAfterCrash(setting, seen, host, at)
  for (const { kind, host, time } of seen.steps) {
    // The timer by which the check's own part ends a job knows nothing of pauses.
    const stops = kind === 'serves' ? faultsOf(setting, host, 'crash') : faultsOf(setting, host, 'crash', 'pause')
    const fault = stops.find((one) => isDuring(one, time))
    if (fault !== undefined) yield `${host} notes "${kind}" at ${time} s, in its ${fault.kind}`
  }
  for (const message of seen.messages.filter(isDelivered)) {
    const { from, to, sent, ended, bytes } = message
    const isReset =
      bytes === 0 && faultsOf(setting, from, 'crash').some((one) => one.resets && sent > one.at - rounding)
    for (const fault of isReset ? [] : faultsOf(setting, from, 'crash', 'pause')) {
      const isHeld = fault.kind === 'pause' && ended > fault.until + distance(setting, from, to) - rounding
      if (isDuring(fault, sent) && !isHeld) yield `${describe(message)} leaves in a ${fault.kind}`
    }
    // A request must reach the network stack that answers it with a reset.
    if (faultsOf(setting, to, 'crash').some((one) => !one.resets && isDuring(one, ended)))
      yield `${describe(message)} is taken by a host that is down`
  }
  yield* lostWithoutCause(setting, seen)
}

/** From any time until its crash, a host gets no more to others than its uplink can carry. */
function* sentAfterCrash({ upload }: Setting, { messages }: Seen, host: string, crash: number): Generator<string> {
  let bytes = 0
  for (const message of messages.filter((one) => one.from === host && one.sent < crash).toReversed()) {
    if (isDelivered(message)) bytes += message.bytes
    if (message.sent + (8 * bytes) / upload > crash + rounding)
      return yield `${describe(message)} cannot have left before the crash at ${crash} s`
  }
}

/** Without cuts, a message is lost only if its receiver crashes, or if its sender does before the uplink has been idle. */
function* lostWithoutCause(setting: Setting, { messages }: Seen): Generator<string> {
  if (setting.faults.some(({ kind }) => kind === 'partition' || kind === 'link')) return
  for (const message of messages.filter((one) => !isDelivered(one) && !['under way', 'withdrawn'].includes(one.fate))) {
    const { from, to, sent, ended } = message
    const overlaps = ({ at, until }: Fault): boolean => at <= ended && sent <= until
    // TCP and pauses keep messages back although the uplink is idle.
    const isHeld = setting.level === 'packets' || faultsOf(setting, from, 'pause').length > 0
    const discards = (crash: Fault): boolean =>
      overlaps(crash) && (isHeld || idleAt(setting, messages, message) > crash.at)
    if (!faultsOf(setting, to, 'crash').some(overlaps) && !faultsOf(setting, from, 'crash').some(discards))
      yield `${describe(message)} is lost without a cause`
  }
}

/** When the uplink is first idle after a message, by Lindley's recursion, s. It holds for any order of service. */
function idleAt({ upload }: Setting, messages: readonly Message[], { id, from }: Message): number {
  let idle = 0
  for (const other of messages.filter((one) => one.from === from)) {
    if (other.id > id && other.sent > idle) break
    idle = Math.max(idle, other.sent) + (8 * other.bytes) / upload
  }
  return idle
}

/** A message takes its transmission and its distance, and a host learns of another only when a message arrives. */
export function* tooFast(setting: Setting, { messages, steps }: Seen): Generator<string> {
  const arrivals = new Map<string, Set<number>>()
  for (const message of messages.filter(isDelivered)) {
    const { from, to, sent, ended, bytes } = message
    const least = distance(setting, from, to) + (8 * bytes) / setting.upload
    if (ended - sent < least - rounding) yield `${describe(message)} takes less than ${least} s`
    getOrInsert(arrivals, to, () => new Set()).add(ended)
  }
  for (const { kind, host, time } of steps) {
    if ((kind !== 'hears' && kind !== 'cancelled') || arrivals.get(host)?.has(time)) continue
    const isOwn = faultsOf(setting, host, 'crash', 'pause').some((one) => time === one.at || time === one.until)
    if (!isOwn) yield `${host} notes "${kind}" at ${time} s, when no message arrives there`
  }
}

/** The metrics count at least the bytes that have arrived, and at most those that were sent. */
export function* miscounted(setting: Setting, { messages, responses }: Seen): Generator<string> {
  const { level, transport, upload, place } = setting
  const horizon = horizonOf(setting)
  function* check(metric: string, bytesPerUnit: number, own: readonly Message[], most = sum(own)): Generator<string> {
    const counted = Math.round(responses[metric]! * bytesPerUnit)
    const least = sum(own.filter(isDelivered))
    if (!(counted >= least && counted <= most)) yield `${metric} counts ${counted} B, expected ${least} to ${most}`
  }
  yield* check('network.bytesSent', horizon, messages)
  for (const [role, { length }] of Object.entries(place)) {
    const sentByRole = messages.filter(({ from }) => roleOf(from) === role)
    // An acknowledgement is as large as the headers of its segment. Packets add retransmissions.
    const headers = headersOf(sentByRole) + headersOf(messages.filter(({ to }) => roleOf(to) === role))
    // A message opens at most one connection, with one packet from each end.
    const ends = messages.flatMap(({ from, to }) => [from, to]).filter((host) => roleOf(host) === role)
    const handshakes = transport === 'tcp' ? ends.length * headerBytes : 0
    const payload = sum(sentByRole) + sum(sentAgain(setting, sentByRole))
    const most = level === 'packets' ? Infinity : payload + headers + handshakes
    yield* check(`network.uplinkUtilisation[${role}]`, (length * horizon * upload) / 8, sentByRole, most)
  }
}

/** A connection sends again what is under way when a cut begins. */
function sentAgain({ transport, faults }: Setting, messages: readonly Message[]): Message[] {
  const cuts = transport === 'tcp' ? faults.filter(({ kind }) => kind === 'partition' || kind === 'link') : []
  return cuts.flatMap(({ at }) => messages.filter(({ sent, ended }) => sent <= at && !(ended < at)))
}

/** Messages of kinds that the study gives no size, such as errors and cancellations, have at most this many bytes. */
export const smallBytes = 100

/** @param sizes in bytes, by the name of a message */
export function* wrongSizes({ messages }: Seen, sizes: Readonly<Record<string, number>>): Generator<string> {
  for (const message of messages) {
    const size = sizes[message.name]
    if (size === undefined ? message.bytes > smallBytes : message.bytes !== size)
      yield `${describe(message)}: expected ${size ?? `at most ${smallBytes}`} B`
  }
}

/**
 * Compares the end of a run with that of the same run without faults. Two equal Poisson counts a and b differ by five
 * times the root of a + b once in a million. These differ less, since both runs have the same seed.
 */
export function* notRecovered(setting: Setting, struck: Seen, calm: Seen): Generator<string> {
  const isLate = (time: number): boolean => time >= setting.settled && time < lastCounted(setting)
  const longest = largest(calm.operations.map(({ start, end }) => (end < Infinity ? end - start : 0)))
  function countsOf({ operations, steps }: Seen): Map<string, number> {
    const events = [
      ...operations
        .filter(({ start }) => isLate(start))
        .map(({ start, end, hasFailed }) => (hasFailed || end - start > 2 * longest ? 'fail or are slow' : 'succeed'))
        .map((outcome) => `operations that ${outcome}`),
      ...steps.filter(({ kind, time }) => kind === 'handles' && isLate(time)).map(({ host }) => `jobs at ${host}`),
    ]
    const counts = new Map<string, number>()
    for (const event of events) counts.set(event, (counts.get(event) ?? 0) + 1)
    return counts
  }
  const after = countsOf(struck)
  const usual = countsOf(calm)
  if (!usual.has('operations that succeed')) yield 'no operation succeeds even without faults'
  for (const name of new Set([...after.keys(), ...usual.keys()])) {
    const a = after.get(name) ?? 0
    const b = usual.get(name) ?? 0
    if (Math.abs(a - b) > 5 * Math.sqrt(a + b))
      yield `${a} ${name} from ${setting.settled} s on, and ${b} without faults`
  }
}
