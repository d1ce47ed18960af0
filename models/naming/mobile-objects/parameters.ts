import { boolean, choice, count, duration, rate, type Resolved } from '../../framework/model/definition.ts'

export const parameters = {
  strategy: choice(
    ['forwarding', 'home', 'tree'],
    'Location scheme: forwarding pointers left at previous sites, a fixed home agent, or a quadtree of directories.',
  ),
  objects: count(1000, 'objects', 'Number of mobile objects.', { max: 1_000_000 }),
  levels: count(5, 'levels', 'Depth of the quadtree that divides a square area into 4^levels sites.', { max: 10 }),
  arrivalRate: rate(0.01, 'Poisson rate of lookups per object.'),
  moveRate: rate(0.01, 'Poisson rate of moves per object.', { min: 0 }),
  callers: count(
    1,
    'callers',
    'Number of callers that share the lookups of an object. Each caches where it last found the object; used only if strategy = forwarding.',
    { max: 1000 },
  ),
  remembers: boolean({
    default: true,
    doc: "Whether a caller starts a lookup where it last found the object, rather than at the object's original site; used only if strategy = forwarding.",
  }),
  callersWithin: count(
    'unlimited',
    'levels',
    "How close callers are to the object they look up. The world is a quadtree of regions, and a lookup starts in the region this many levels above the object's site; 0: at the same site; unlimited: anywhere.",
    { min: 0 },
  ),
  movesWithin: count(
    'unlimited',
    'levels',
    'How far objects move. The world is a quadtree of regions, and an object stays in the region this many levels above its home site; unlimited: anywhere.',
  ),
  side: duration('100ms', 'Network delay along one side of the square area that holds all sites.', { above: 0 }),
}

export type Settings = Resolved<typeof parameters>

/** Parameters that have an effect only for certain values of others. */
export const dependsOn = { callers: { strategy: 'forwarding' }, remembers: { strategy: 'forwarding' } }
