// servers/organisation: Poisson arrivals, a backlog of 64, one core shared equally (by virtual time), then blocking.
import { serversRun } from '../report.ts'
import { exponential, Heap, Histogram, study } from './common.ts'

const { warmUp, horizon, replications } = serversRun
const spawn = 0.64e-3
const mostJobs = 4096

function run({ organisation, arrivalRate }: { organisation: string; arrivalRate: number }) {
  const isSuperServer = organisation === 'super-server'
  const isPerRequest = organisation === 'thread-per-request'
  const workers = organisation === 'pool' ? 8 : isPerRequest ? Infinity : 1
  // By virtual finish time. `~job` is the listener, while it forks for that job.
  const core = new Heap(mostJobs)
  const blocked = new Heap(mostJobs)
  const response = new Histogram()
  const sentAt = new Float64Array(mostJobs)
  const freeJobs = Array.from({ length: mostJobs }, (_, i) => i)
  const backlog = new Float64Array(64)
  let head = 0
  let tail = 0
  let busyWorkers = 0
  let children = 0
  let childArea = 0
  let arrivals = 0
  let refused = 0
  let now = 0
  let virtualTime = 0
  let nextArrival = exponential(1 / arrivalRate)
  for (;;) {
    if (head < tail && busyWorkers < workers) {
      const job = freeJobs.pop()!
      sentAt[job] = backlog[head++ & 63]!
      busyWorkers++
      if (isPerRequest) children++
      if (isSuperServer) core.push(virtualTime + spawn, ~job)
      else core.push(virtualTime + exponential(0.002) + (isPerRequest ? spawn : 0), job)
    }
    const coreDone = core.size === 0 ? Infinity : now + (core.times[0]! - virtualTime) * core.size
    const next = Math.min(nextArrival, coreDone, blocked.times[0]!)
    childArea += children * Math.max(0, Math.min(next, horizon) - Math.max(now, warmUp))
    if (next > horizon) break
    if (core.size > 0) virtualTime += (next - now) / core.size
    now = next
    if (now === coreDone) {
      const job = core.pop()
      if (job >= 0) blocked.push(now + exponential(0.008), job)
      else {
        busyWorkers--
        children++
        core.push(virtualTime + exponential(0.002), ~job)
      }
    } else if (now === nextArrival) {
      nextArrival += exponential(1 / arrivalRate)
      if (now >= warmUp) arrivals++
      if (tail - head < 64) backlog[tail++ & 63] = now
      else if (now >= warmUp) refused++
    } else {
      const job = blocked.pop()
      if (now >= warmUp) response.add(now - sentAt[job]!)
      freeJobs.push(job)
      if (!isSuperServer) busyWorkers--
      if (isSuperServer || isPerRequest) children--
    }
  }
  const time = horizon - warmUp
  return {
    meanLatency: response.mean,
    p99Latency: response.quantile(0.99),
    throughput: response.count / time,
    rejection: refused / arrivals,
    processes: (organisation === 'pool' ? 8 : 1) + childArea / time,
  }
}

const organisation = ['iterative', 'pool', 'thread-per-request', 'super-server']
study({ organisation, arrivalRate: [20, 60, 80, 90, 100, 120, 160, 200, 250, 300, 330, 360] }, replications, run)
