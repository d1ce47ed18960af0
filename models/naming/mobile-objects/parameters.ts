import { boolean, choice, count, duration, rate, type Resolved } from '../../definition.ts'

export const parameters = {
  strategy: choice(
    ['forwarding', 'home', 'tree'],
    'Location scheme: forwarding pointers left at previous sites, a fixed home agent, or a quadtree of directories.',
  ),
  objects: count(1000, 'objects', 'Number of mobile objects.', { max: 1_000_000 }),
  levels: count(5, 'levels', 'Depth of the quadtree that divides the square world: 4^levels sites.', { max: 10 }),
  lookupRate: rate(0.01, 'Poisson rate of lookups per object.'),
  moveRate: rate(0.01, 'Poisson rate of moves per object.', { min: 0 }),
  callers: count(
    1,
    'callers',
    'Number of callers per object; they share its lookup rate, and each caches its last known location (forwarding only).',
    { max: 1000 },
  ),
  remembers: boolean({
    default: true,
    doc: 'Whether a caller caches where it last found an object, rather than starting at its first site (forwarding only).',
  }),
  callersWithin: count(
    'unlimited',
    'levels',
    'Locality of callers: they are in the same domain as the object, this many tree levels up; 0: same site; unlimited: anywhere.',
    { min: 0 },
  ),
  movesWithin: count(
    'unlimited',
    'levels',
    'Locality of moves: an object stays in the domain this many tree levels above its home site; unlimited: anywhere.',
  ),
  side: duration('100ms', 'Network delay along one side of the square world.', { above: 0 }),
}

export type Settings = Resolved<typeof parameters>

/** Parameters that have an effect only for certain values of others. */
export const dependsOn = {
  callers: { strategy: 'forwarding' },
  remembers: { strategy: 'forwarding' },
}
