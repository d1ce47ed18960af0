// rpc/retries: every message, time-out, back-off and end of retention is an event. An event is `8 * call + kind`.
import { exponential, Heap, Histogram, study, uniform } from './common.ts'

const warmUp = 11
const horizon = 55
const latency = 0.005
const timeout = 0.1
const retention = 10
const mostCalls = 1 << 14
// The kinds of event.
const ARRIVAL = 0
const REQUEST = 1
const EXECUTED = 2
const REPLY = 3
const ACK = 4
const RETRY = 5
// The states of a call in the server's table of duplicates.
const NONE = 0
const BEGUN = 1
const DONE = 2

/** Timers with one constant delay, which expire in the order in which they were set. */
class Timers {
  private readonly times = new Float64Array(mostCalls)
  private readonly calls = new Int32Array(mostCalls)
  private head = 0
  private tail = 0

  push(time: number, call: number): void {
    this.times[this.tail & (mostCalls - 1)] = time
    this.calls[this.tail++ & (mostCalls - 1)] = call
  }

  get next(): number {
    return this.head < this.tail ? this.times[this.head & (mostCalls - 1)]! : Infinity
  }

  pop(): number {
    return this.calls[this.head++ & (mostCalls - 1)]!
  }
}

function run({ semantics, replyLoss }: { semantics: string; replyLoss: number }) {
  const acknowledges = semantics === 'exactly-once'
  const filters = acknowledges || semantics === 'at-most-once'
  const attempts = semantics === 'maybe' ? 1 : acknowledges ? Infinity : 4
  const events = new Heap(1024)
  const timeouts = new Timers()
  const expiries = new Timers()
  const latencies = new Histogram()
  const startedAt = new Float64Array(mostCalls)
  const work = new Float64Array(mostCalls)
  const requests = new Uint8Array(mostCalls)
  const executions = new Uint8Array(mostCalls)
  const record = new Uint8Array(mostCalls)
  const hasEnded = new Uint8Array(mostCalls)
  let calls = 0
  let tableSize = 0
  let tableArea = 0
  let ended = 0
  let sent = 0
  let executed = 0
  let errorExecuted = 0
  const send = (now: number, call: number, kind: number, loss: number): void => {
    if (uniform() >= loss) events.push(now + latency, 8 * call + kind)
  }
  const request = (now: number, call: number): void => {
    requests[call]!++
    timeouts.push(now + timeout, call)
    send(now, call, REQUEST, 0.1)
  }
  const forget = (call: number): void => {
    if (record[call] !== DONE) return
    record[call] = NONE
    tableSize--
  }
  const finish = (now: number, call: number, succeeded: boolean): void => {
    hasEnded[call] = 1
    if (now < warmUp) return
    ended++
    sent += requests[call]!
    executed += executions[call]!
    if (succeeded) latencies.add(now - startedAt[call]!)
    else if (executions[call]! > 0) errorExecuted++
  }
  events.push(exponential(1 / 200), ARRIVAL)
  for (let before = 0, now; ; before = now) {
    now = Math.min(events.times[0]!, timeouts.next, expiries.next)
    tableArea += tableSize * Math.max(0, Math.min(now, horizon) - Math.max(before, warmUp))
    if (now > horizon) break
    if (now === events.times[0]) {
      const event = events.pop()
      const call = event >> 3
      const kind = event & 7
      if (kind === ARRIVAL) {
        events.push(now + exponential(1 / 200), ARRIVAL)
        startedAt[calls] = now
        work[calls] = exponential(0.001)
        request(now, calls++)
      } else if (kind === REQUEST) {
        if (record[call] === DONE) send(now, call, REPLY, replyLoss)
        if (record[call] !== NONE) continue
        if (filters) {
          record[call] = BEGUN
          tableSize++
        }
        events.push(now + work[call]!, 8 * call + EXECUTED)
      } else if (kind === EXECUTED) {
        executions[call]!++
        if (filters) {
          record[call] = DONE
          expiries.push(now + retention, call)
        }
        send(now, call, REPLY, replyLoss)
      } else if (kind === ACK) forget(call)
      else if (hasEnded[call]) continue
      else if (kind === RETRY) request(now, call)
      else {
        if (acknowledges) send(now, call, ACK, 0.1)
        finish(now, call, true)
      }
    } else if (now === timeouts.next) {
      const call = timeouts.pop()
      if (hasEnded[call]) continue
      if (requests[call]! >= attempts) finish(now, call, false)
      else events.push(now + uniform() * Math.min(1, 0.025 * (1 << Math.min(9, requests[call]!))), 8 * call + RETRY)
    } else forget(expiries.pop())
  }
  return {
    transmissions: sent / ended,
    executions: executed / ended,
    success: latencies.count / ended,
    errorExecuted: errorExecuted / ended,
    meanLatency: latencies.mean,
    p99Latency: latencies.quantile(0.99),
    tableSize: tableArea / (horizon - warmUp),
  }
}

const semantics = ['maybe', 'at-least-once', 'at-most-once', 'exactly-once']
study({ semantics, replyLoss: [0, 0.1, 0.2, 0.3, 0.4] }, 10, run)
