import { amount, bandwidth, choice, count, duration, durations, rate, type Resolved } from '../../definition.ts'

const roundTrips = (standard: number, doc: string) => amount(standard, 'round trips', doc, { max: 1_000_000 })
const bytes = (standard: string, doc: string) => amount(standard, 'B', doc)
const work = (standard: string, who: string) => durations(standard, `Service time per call at the ${who}.`)
const calls = (standard: number, doc: string) => amount(standard, 'calls', doc, { max: 10_000 })

export const parameters = {
  protocol: choice(
    ['x11', 'picture'],
    'Display protocol: drawing commands, some of them synchronous (x11), or an image of the changed region (picture).',
  ),
  'x11.roundTrips': roundTrips(50, 'Number of synchronous X11 requests (round trips) per screen update, k.'),
  'x11.bytes': bytes('100kB', 'Total size of the X11 requests of a screen update, b.'),
  'picture.roundTrips': roundTrips(1, 'Number of round trips to fetch the image of a screen update, k.'),
  'picture.bytes': bytes('1MB', 'Size of the image of a screen update, b.'),
  rtt: duration('66ms', 'Round-trip time between screen and server.'),
  bandwidth: bandwidth('10Mbps', 'Bandwidth from the server to each screen, B.', { unlimited: true }),
  load: choice(
    ['closed', 'open', 'video'],
    'Source of screen updates: users with think time (closed), Poisson arrivals (open) or video players (video).',
  ),
  clients: count(10, 'clients', 'Number of thin clients, N; used only if load is "closed" or "video".', {
    max: 1_000_000,
  }),
  think: durations('exponential(10s)', "Think time between a user's screen updates under closed load, Z."),
  arrivalRate: rate('1/s', 'Arrival rate of screen updates, lambda; used only if load = open.'),
  frameRate: rate('24/s', 'Number of video frames per second; used only if load = video.'),
  editorTime: work('exponential(10ms)', 'editor'),
  fileTime: work('exponential(5ms)', 'file service'),
  blockTime: work('exponential(10ms)', 'block service'),
  fileCalls: calls(2, 'Mean number of calls that the editor makes to the file service for an update.'),
  blockCalls: calls(1, 'Mean number of block-service calls needed to serve one file-service call.'),
  room: count('unlimited', 'updates', 'Maximum number of updates in service or queued, K; more are rejected.'),
  faultyRate: rate(0, 'Poisson rate at which a faulty client requests updates without waiting for responses.'),
  quota: count(
    'unlimited',
    'updates',
    'Per-client quota: maximum number of concurrent updates of the faulty client, q.',
  ),
}

export type Settings = Resolved<typeof parameters>

/** Time for an update to reach a screen, s: sequential round trips plus transmission time. */
export function drawingTime(p: Settings): number {
  const { protocol } = p
  return p[`${protocol}.roundTrips`] * p.rtt + (8 * p[`${protocol}.bytes`]) / p.bandwidth
}

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  'x11.roundTrips': { protocol: 'x11' },
  'x11.bytes': { protocol: 'x11' },
  'picture.roundTrips': { protocol: 'picture' },
  'picture.bytes': { protocol: 'picture' },
  clients: { load: ['closed', 'video'] },
  think: { load: 'closed' },
  arrivalRate: { load: 'open' },
  frameRate: { load: 'video' },
}
