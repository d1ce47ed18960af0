import { amount, choice, count, duration, rate, type Resolved } from '../../definition.ts'

export const parameters = {
  rate: rate('80/s', 'Requests per second at the beginning.'),
  growth: rate(1, 'What is added to that each second, g; 0: it stays as it is.', { min: 0 }),
  peak: rate('unlimited', 'Load at which it begins to fall as it has grown, down to the first rate, and up again.'),
  arrivals: choice(['even', 'poisson'], 'Whether requests come at even intervals, as closed forms assume, or Poisson.'),
  capacity: rate('100/s', 'Requests that a server can do per second, mu.'),
  servers: count(1, 'servers', 'Servers at the beginning, the least that are kept, c.'),
  maxServers: count(10, 'servers', 'Servers at most.'),
  threshold: amount(0.8, '1', 'Load over running capacity at which another server is ordered, u.', { above: 0 }),
  startDelay: duration('60s', 'Time from an order until the server takes requests, D.'),
  lowThreshold: amount(0.3, '1', 'Load over running capacity below which a server is given back.'),
  price: amount(0.1, 'dollars', 'Price of a server for an hour, from its order on.'),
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
  if (p.peak <= p.rate) return `peak is ${p.peak}/s and rate ${p.rate}/s: expected more`
  return p.lowThreshold >= p.threshold
    ? `lowThreshold is ${p.lowThreshold} and threshold ${p.threshold}: expected less, or each order would be taken back`
    : undefined
}
