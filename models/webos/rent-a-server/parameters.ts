import { amount, choice, count, duration, rate, type Resolved } from '../../framework/model/definition.ts'

export const parameters = {
  rate: rate('80/s', 'Initial request rate.'),
  growth: rate(1, 'Increase in the request rate every second, g; 0: constant load.', { min: 0 }),
  peak: rate('unlimited', 'Peak request rate; the load then ramps down to the initial rate and up again.'),
  arrivals: choice(['even', 'poisson'], 'Whether requests arrive at even intervals or as a Poisson process.'),
  capacity: rate('100/s', 'Requests per second that one server can handle, mu.'),
  servers: count(1, 'servers', 'Initial and minimum number of servers, c.', { max: 1_000_000 }),
  maxServers: count(10, 'servers', 'Maximum number of servers.', { unlimited: true }),
  threshold: amount(0.8, '1', 'Scale-out threshold, u, as a ratio of load to running capacity.', {
    above: 0,
    isShare: true,
  }),
  startDelay: duration('60s', 'Time from ordering a server until it accepts requests, D.'),
  lowThreshold: amount(0.3, '1', 'Ratio of load to running capacity below which a server is released.', {
    isShare: true,
  }),
  price: amount(0.1, 'dollars', 'Price per server hour, charged from when the server is ordered.'),
}

export type Settings = Resolved<typeof parameters>

/** Requests per second at a time, s: they grow to the peak, fall as fast, and grow again. */
export function loadAt(time: number, { rate, growth, peak }: Settings): number {
  const rise = growth === 0 ? Infinity : (peak - rate) / growth
  const since = time % (2 * rise)
  return rate + growth * Math.min(since, 2 * rise - since)
}

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem(p: Settings): string | undefined {
  if (p.maxServers < p.servers)
    return `maxServers is ${p.maxServers} and servers ${p.servers}: expected at least as many`
  if (p.peak <= p.rate) return `peak is ${p.peak}/s and rate ${p.rate}/s: expected peak above rate`
  return p.lowThreshold >= p.threshold
    ? `lowThreshold is ${p.lowThreshold} and threshold ${p.threshold}: expected less, or each new server would be released at once`
    : undefined
}
