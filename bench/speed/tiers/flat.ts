import { Quantiles, RandomStream, Tally } from '../../../engine/index.ts'
import { type Found, system } from './system.ts'

/** Places in each queue, a power of two that no queue reaches at this load. */
const ROOM = 4096

/** A FIFO queue of pairs of numbers: who waits, and the work that it brings. */
class Line {
  length = 0
  private first = 0
  private readonly pairs = new Float64Array(2 * ROOM)

  /** For the first job in the queue: its arrival time at a web station, or the code of its event at the database. */
  get who(): number {
    return this.pairs[2 * this.first]!
  }

  get work(): number {
    return this.pairs[2 * this.first + 1]!
  }

  push(who: number, work: number): void {
    if (this.length === ROOM) throw new RangeError(`More than ${ROOM} requests wait: expected a lower load.`)
    const place = 2 * ((this.first + this.length++) & (ROOM - 1))
    this.pairs[place] = who
    this.pairs[place + 1] = work
  }

  shift(): void {
    this.first = (this.first + 1) & (ROOM - 1)
    this.length--
  }
}

/** The ends of service, at most one for each web server, sorted with the earliest last: for so few that is faster than a heap. */
class Ends {
  length = 1
  readonly times: Float64Array
  /** The event at each of `times`, coded as `runFlat` describes. */
  readonly codes: Int32Array

  constructor(most: number) {
    // The first entry stays, so that neither loop tests for the end.
    this.times = new Float64Array(most + 1).fill(Infinity)
    this.codes = new Int32Array(most + 1)
  }

  add(time: number, code: number): void {
    const { times, codes } = this
    let i = this.length++
    for (; times[i - 1]! <= time; i--) {
      times[i] = times[i - 1]!
      codes[i] = codes[i - 1]!
    }
    times[i] = time
    codes[i] = code
  }
}

/**
 * Simulates the system in one loop, without the kernel and without an object for a request. An event is a code: twice the number of a web server,
 * plus 1 for the end of its query. It draws from the same streams as the parts, and keeps only the clients' latencies.
 * @param horizon s
 */
export function runFlat(horizon: number): Found {
  const { seed, rate, webs, webServers, databaseServers, work } = system
  const gaps = new RandomStream(seed, 'clients.arrivals')
  const webWork = new RandomStream(seed, 'web.work')
  const queryWork = new RandomStream(seed, 'database.work')
  const latency = new Tally('latency')
  const latencies = new Quantiles('latency')
  const ends = new Ends(webs * webServers)
  const webLines = Array.from({ length: webs }, () => new Line())
  const databaseLine = new Line()
  /** When the request on each web server arrived. */
  const entered = new Float64Array(webs * webServers)
  /** A stack of idle servers for each web station, and its height. */
  const idle = Int32Array.from(entered, (_, server) => server)
  const idleCount = new Int32Array(webs).fill(webServers)
  let queries = 0
  let turn = 0
  let arrival = gaps.exponential(1 / rate)
  for (;;) {
    const end = ends.times[ends.length - 1]!
    const now = arrival < end ? arrival : end
    if (now >= horizon) break
    if (arrival < end) {
      const drawn = webWork.exponential(work)
      if (idleCount[turn] === 0) webLines[turn]!.push(now, drawn)
      else {
        const server = idle[turn * webServers + --idleCount[turn]!]!
        entered[server] = now
        ends.add(now + drawn, 2 * server)
      }
      if (++turn === webs) turn = 0
      arrival = now + gaps.exponential(1 / rate)
      continue
    }
    const code = ends.codes[--ends.length]!
    if ((code & 1) === 0) {
      const drawn = queryWork.exponential(work)
      if (queries++ < databaseServers) ends.add(now + drawn, code + 1)
      else databaseLine.push(code + 1, drawn)
      continue
    }
    if (queries-- > databaseServers) {
      ends.add(now + databaseLine.work, databaseLine.who)
      databaseLine.shift()
    }
    const server = code >> 1
    latency.record(now - entered[server]!)
    latencies.record(now - entered[server]!)
    const web = (server / webServers) | 0
    const line = webLines[web]!
    if (line.length === 0) idle[web * webServers + idleCount[web]!++] = server
    else {
      entered[server] = line.who
      ends.add(now + line.work, 2 * server)
      line.shift()
    }
  }
  return { requests: latency.count, meanLatency: latency.mean, p99Latency: latencies.quantile(0.99) }
}
