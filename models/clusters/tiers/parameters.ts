import { boolean, choice, count, type Resolved, times } from '../../framework/model/definition.ts'

const work = (time: string, whose: string) => times(time, `CPU time that the ${whose} needs to handle one call.`)
const cores = (where: string) => count(1, 'cores', `Number of cores of the ${where}.`, { max: 1_000_000 })
const threads = (where: string) =>
  count('unlimited', 'threads', `Thread pool size of the ${where}; further calls wait for a thread.`)
const calls = (text: string) => count(1, 'calls', text, { min: 0, max: 1_000_000 })

export const parameters = {
  tiers: count(
    3,
    'tiers',
    'Number of machines for the web, application and database tiers. With 2, the web and application tiers share a machine.',
    { max: 3 },
  ),
  clients: count(10, 'clients', 'Number of closed-loop clients, N.', { max: 10_000_000 }),
  think: times('0s', 'Think time of a client between a response and its next request, Z.'),
  holds: boolean({ default: true, doc: 'Whether a thread blocks while the next tier handles its call.' }),
  discipline: choice(['processor-sharing', 'fifo'], 'Whether concurrent calls share the cores or queue for them.'),
  'front.work': work('exponential(9.8ms)', 'front-end dispatcher, which has one core and no thread limit,'),
  'web.work': work('exponential(9.8ms)', 'web tier'),
  'web.cores': cores('web tier'),
  'web.threads': threads('web tier'),
  'application.calls': calls('Number of sequential calls to the application tier per request.'),
  'application.work': work('exponential(2.5ms)', 'application tier'),
  'application.cores': cores('application tier'),
  'application.threads': threads('application tier'),
  'database.calls': calls('Number of sequential database calls that the application tier makes per call.'),
  'database.work': work('exponential(0.72ms)', 'database'),
  'database.cores': cores('database'),
  'database.threads': threads('database'),
}

export type Settings = Resolved<typeof parameters>

/** In the order in which a request visits them. */
export const layers = ['web', 'application', 'database'] as const
export type Layer = (typeof layers)[number]

/** The tier whose machine and threads run a layer. */
export function hostOf(layer: Layer, tiers: number): Layer {
  if (tiers === 1) return 'web'
  return tiers === 2 && layer === 'application' ? 'web' : layer
}
