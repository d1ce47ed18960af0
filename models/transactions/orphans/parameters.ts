import { choice, count, duration, rate, type Resolved, times } from '../../framework/model/definition.ts'

export const parameters = {
  cleanup: choice(
    ['transactions', 'time-outs', 'leases', 'breadcrumbs'],
    'How the resources of a crashed client are freed: by its transaction manager, by server time-outs, by lease expiry, or by a periodic sweep of records it left on disk (breadcrumbs).',
  ),
  fails: choice(['client', 'computer'], 'What crashes: only the client process, or its whole machine.'),
  coordinator: choice(
    ['own', 'elsewhere'],
    'Where the transaction coordinator runs. With "own", it runs on the client\'s machine and fails when that machine crashes. With "elsewhere", it runs on another machine and survives.',
  ),
  dies: choice(
    ['working', 'anywhere', 'at-step'],
    'When a client crashes. It opens a resource, such as a file, on each server, works, and then releases them; it crashes during the work ("working"), before a random call or commit step ("anywhere"), or after a set number of these steps ("at-step").',
  ),
  step: count(
    0,
    'steps',
    'Number of steps (server calls and commit steps) that a client completes before it crashes; used only if dies = at-step. A client that finishes sooner does not crash.',
  ),
  rate: rate('1/s', 'Poisson arrival rate of clients that will crash.'),
  servers: count(
    3,
    'servers',
    'Number of servers that a client calls, n. Each server writes data and keeps a handle (such as an open file) for the client.',
    { max: 1000 },
  ),
  work: times('exponential(30s)', 'Time that a client works while it holds resources on its servers.'),
  call: duration('0.66ms', 'Time of a call to a server.'),
  detection: duration('10ms', "Time until a client's crash is detected; used only if cleanup = transactions."),
  timeout: duration('10s', "How long a server waits for a client's heartbeat before it times out.", { above: 0 }),
  misses: count(3, 'time-outs', 'Number of consecutive time-outs after which a server declares a client dead, k.'),
  lease: duration('10s', "Term of a client's lease on a server resource, such as an open file.", { above: 0 }),
  renewal: duration('5s', 'Interval at which a client renews its leases.', { above: 0 }),
  sweep: duration(
    '10min',
    'Time between runs of a cleaner that frees the server resources of crashed clients. It finds them in records that each client keeps on disk (cleanup = breadcrumbs).',
    { above: 0 },
  ),
  repair: duration('2min', 'Time for a crashed machine to restart.'),
}

export type Settings = Resolved<typeof parameters>

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem({ lease, renewal }: Settings): string | undefined {
  return renewal > lease ? 'renewal is longer than lease: expected a lease to be renewed before it ends.' : undefined
}

/** Whether the manager dies with the client. */
export function losesManager({ fails, coordinator }: Pick<Settings, 'fails' | 'coordinator'>): boolean {
  return fails === 'computer' && coordinator === 'own'
}

/** Steps of a client that does not crash: calls to write and to end; a manager also collects votes and logs. */
export function stepsOf({ cleanup, servers }: Pick<Settings, 'cleanup' | 'servers'>): number {
  return cleanup === 'transactions' ? 3 * servers + 2 : 2 * servers
}

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  coordinator: { cleanup: 'transactions', fails: 'computer' },
  detection: { cleanup: 'transactions' },
  step: { dies: 'at-step' },
  timeout: { cleanup: 'time-outs' },
  misses: { cleanup: 'time-outs' },
  lease: { cleanup: 'leases' },
  renewal: { cleanup: 'leases' },
  sweep: { cleanup: 'breadcrumbs' },
  fails: [{ cleanup: 'transactions', coordinator: 'own' }, { cleanup: 'breadcrumbs' }],
  repair: { fails: 'computer' },
}
