import { amount, choice, count, duration, rate, type Resolved, times } from '../../framework/model/definition.ts'

export const parameters = {
  policy: choice(
    [
      'random',
      'round-robin',
      'best-of-2',
      'best-of-3',
      'best-of-5',
      'least-loaded',
      'central-queue',
      'hash',
      'locality-aware',
    ],
    {
      default: 'least-loaded',
      doc: 'Load balancing policy: random; round robin; least loaded of 2, 3 or 5 random servers, or of all; one central queue; hash of the requested file; or locality-aware request distribution (LARD).',
    },
  ),
  servers: count(10, 'servers', 'Number of servers, n; each serves one request at a time.', { max: 10_000 }),
  rate: rate(8, 'Total arrival rate of requests (Poisson process).'),
  work: times('exponential(1s)', 'Service time of a request, mean 1/mu.'),
  loadPeriod: duration(0, 'Interval between load reports from each server; 0: the dispatcher is always up to date.'),
  files: count(0, 'files', 'Number of distinct files; each request reads one. 0: requests read no files.', {
    max: 100_000_000,
  }),
  skew: amount(0.8, '1', 'Zipf exponent of file popularity; 0: all files are equally popular.'),
  cacheSize: count(100, 'files', 'Number of files that fit in the LRU cache of each server.', {
    min: 0,
    unlimited: true,
  }),
  disk: times('28ms', 'Time to read a file from the single disk of a server after a cache miss.'),
  tLow: count(25, 'requests', 'Load (in requests) below which a LARD server takes files from busy ones.', { min: 0 }),
  tHigh: count(
    65,
    'requests',
    'If policy = locality-aware, a file is reassigned when its server has more than this number of requests and another has fewer than `tLow`, or when its server has twice this number.',
  ),
}

export type Settings = Resolved<typeof parameters>

/** An error message for an invalid combination of parameters, or undefined. */
export function parameterProblem({ policy, files, tLow, tHigh }: Settings): string | undefined {
  if ((policy === 'locality-aware' || policy === 'hash') && files === 0)
    return `the policy ${policy} routes by the requested file: set files to 1 or more.`
  if (policy === 'central-queue' && files > 0)
    return 'the policy central-queue does not support files: set files to 0, or choose another policy.'
  return tLow > tHigh ? `tLow is ${tLow} and tHigh ${tHigh}: expected tLow <= tHigh.` : undefined
}

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  skew: { files: { not: 0 } },
  cacheSize: { files: { not: 0 } },
  disk: { files: { not: 0 } },
  tLow: { policy: 'locality-aware' },
  tHigh: { policy: 'locality-aware' },
}
