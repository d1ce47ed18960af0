import { amount, bandwidth, choice, count, duration, durations, rate, type Resolved } from '../../definition.ts'

const roundTrips = (standard: number, doc: string) => amount(standard, 'round trips', doc, { max: 1_000_000 })
const bytes = (standard: string, doc: string) => amount(standard, 'B', doc)
const work = (standard: string, who: string) => durations(standard, `Time that the ${who} works on one call.`)
const calls = (standard: number, doc: string) => amount(standard, 'calls', doc, { max: 10_000 })

export const parameters = {
  protocol: choice(
    ['x11', 'picture'],
    'What crosses the network: requests to draw, some of which wait for a reply, or a picture of what has changed.',
  ),
  'x11.roundTrips': roundTrips(50, 'Requests of an update that wait for a reply, k; the others go with them.'),
  'x11.bytes': bytes('100kB', 'Size of all requests of an update, b.'),
  'picture.roundTrips': roundTrips(1, 'Times that the screen asks for an update until it has all of it, k.'),
  'picture.bytes': bytes('1MB', 'Size of the picture of an update, b.'),
  rtt: duration('66ms', 'Round trip between screen and server.'),
  bandwidth: bandwidth('10Mbps', 'Bandwidth from the server to each screen, B.', { unlimited: true }),
  load: choice(
    ['closed', 'open', 'video'],
    'What asks for updates: users who look at each for a while (closed), a Poisson stream (open), or players of films (video).',
  ),
  clients: count(10, 'clients', 'Closed load, video: screens, N.', { max: 1_000_000 }),
  think: durations('exponential(10s)', 'Closed load: time from an update to the next one that its user asks for, Z.'),
  arrivalRate: rate('1/s', 'Open load: updates per second, lambda.'),
  frameRate: rate('24/s', 'Video: frames per second of a film.'),
  editorTime: work('exponential(10ms)', 'editor'),
  fileTime: work('exponential(5ms)', 'file service'),
  blockTime: work('exponential(10ms)', 'block service'),
  fileCalls: calls(2, 'Mean number of calls that the editor makes to the file service for an update.'),
  blockCalls: calls(1, 'Mean number of calls that the file service makes to the block service for a call of its own.'),
  room: count(
    'unlimited',
    'updates',
    'Updates that the services work on or keep waiting at most, K; one more is refused.',
  ),
  faultyRate: rate(
    0,
    'Updates per second that a client out of order asks for, whether or not it is answered; a Poisson process.',
  ),
  quota: count('unlimited', 'updates', 'Updates of one client that are let in at a time, q.'),
}

export type Settings = Resolved<typeof parameters>

/** Time until an update has got to a screen, s: round trips that wait for one another, and the bits. */
export function drawingTime(p: Settings): number {
  const { protocol } = p
  return p[`${protocol}.roundTrips`] * p.rtt + (8 * p[`${protocol}.bytes`]) / p.bandwidth
}

/** Which of them have an effect only with others. */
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
