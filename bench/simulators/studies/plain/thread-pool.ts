// threads/thread-pool: one core and 256 clients without think time, so every thread always has a request.
import { exponential, Heap, Histogram, study } from './common.ts'

const warmUp = 5
const horizon = 25

function run({ contextSwitch, crowding, threads }: { contextSwitch: number; crowding: number; threads: number }) {
  const blocked = new Heap(threads)
  const response = new Histogram()
  const sentAt = new Float64Array(threads)
  // Two ring buffers: the times at which waiting requests were sent, and the runnable threads.
  const backlog = new Float64Array(256)
  const runQueue = new Int32Array(256)
  let backlogHead = 0
  let backlogTail = 256 - threads
  let head = 0
  let tail = 0
  let now = 0
  let running = -1
  let lastRunning = -1
  let burstEnd = Infinity
  let busy = 0
  let switching = 0
  while (tail < threads) runQueue[tail] = tail++
  for (;;) {
    if (running < 0 && head < tail) {
      running = runQueue[head++ & 255]!
      const cost = running === lastRunning ? 0 : contextSwitch + crowding * (tail - head)
      lastRunning = running
      burstEnd = now + cost + exponential(0.002)
      if (now >= warmUp) switching += cost
      busy += Math.max(0, Math.min(burstEnd, horizon) - Math.max(now, warmUp))
    }
    now = Math.min(burstEnd, blocked.times[0]!)
    if (now > horizon) break
    if (now === burstEnd) {
      blocked.push(now + exponential(0.008), running)
      running = -1
      burstEnd = Infinity
    } else {
      const thread = blocked.pop()
      if (now >= warmUp) response.add(now - sentAt[thread]!)
      backlog[backlogTail++ & 255] = now
      sentAt[thread] = backlog[backlogHead++ & 255]!
      runQueue[tail++ & 255] = thread
    }
  }
  const time = horizon - warmUp
  return {
    throughput: response.count / time,
    meanLatency: response.mean,
    p99Latency: response.quantile(0.99),
    coreUtilisation: busy / time,
    switchOverhead: switching / time,
  }
}

study({ contextSwitch: [0, 200e-6, 1e-3], crowding: [0, 20e-6], threads: [1, 2, 4, 8, 16, 32, 64, 128] }, 5, run)
