import {
  amount,
  bandwidth,
  choice,
  count,
  duration,
  type Resolved,
  share,
  times,
} from '../../framework/model/definition.ts'

/** Process-to-resource binding: to that very resource, to one with the same content, or to any of its type. */
export const bindings = ['identifier', 'value', 'type'] as const
/** Resource-to-machine binding: free to move, movable at a high cost, or immovable. */
export const attachments = ['unattached', 'fastened', 'fixed'] as const
/** How a resource is handled on migration: move it, copy it, access it remotely, or rebind to a local one. */
const actions = ['move', 'copy', 'refer', 'rebind'] as const

export type Action = (typeof actions)[number]

/**
 * The possible actions, best first.
 * @source Fuggetta, Picco and Vigna, "Understanding code mobility", IEEE TSE 24(5), 1998; as a matrix: Tanenbaum and van Steen, Distributed
 * Systems (2007), section 3.5
 */
export const allowed: Readonly<
  Record<(typeof bindings)[number], Readonly<Record<(typeof attachments)[number], readonly Action[]>>>
> = {
  identifier: { unattached: ['move', 'refer'], fastened: ['refer', 'move'], fixed: ['refer'] },
  value: { unattached: ['copy', 'move', 'refer'], fastened: ['refer', 'copy'], fixed: ['refer'] },
  type: { unattached: ['rebind', 'move', 'refer'], fastened: ['rebind', 'refer', 'copy'], fixed: ['rebind', 'refer'] },
}

export const parameters = {
  mobility: choice(['none', 'weak', 'strong'], {
    default: 'strong',
    doc: 'What migrates: nothing; only the code, which restarts (weak); or the code and its execution state, which resumes (strong).',
  }),
  binding: choice(
    bindings,
    'What the program requires of a resource that it uses, such as a file: the same instance ("identifier"), the same content ("value"), or only the same kind of resource ("type").',
  ),
  attachment: choice(
    attachments,
    'How easily a resource of the migrating program can leave its machine: freely, like a file ("unattached"); at a cost, like a database ("fastened"); or not at all, like a printer ("fixed").',
  ),
  action: choice(
    ['first', ...actions, 'cheapest'],
    'How a migrating program keeps access to a resource that it uses, such as a file: take it along ("move"), copy it ("copy"), access it over the network ("refer") or use an equivalent on the new machine ("rebind"). "first" takes the textbook\'s first choice for that kind of resource, "cheapest" the fastest permitted one.',
  ),
  code: amount('1MB', 'B', 'Size of the code of the migrating program.'),
  state: amount('10MB', 'B', 'Size of the execution state, which strong mobility transfers with the code.'),
  resource: amount('100MB', 'B', "Size of the program's resource, transferred if it is moved or copied."),
  detach: duration('30s', 'Time to detach a hard-to-move resource, such as a database, so it can follow its program.'),
  lookup: duration('50ms', 'Time to find a local resource of the same type on the target (rebind).'),
  restart: duration('100ms', 'Time to start the program on the target machine.'),
  bandwidth: bandwidth('100Mbps', 'Bandwidth between the source and target machines.', { unlimited: true }),
  latency: duration('5ms', 'One-way network delay between the source and target machines.'),
  work: duration('60s', 'Total CPU time of the program on the source machine.'),
  done: share(0.25, 'Fraction of the program already executed at the time of migration.'),
  speedup: amount(4, '1', 'Speed of the target machine relative to the source machine.', { above: 0 }),
  accesses: count(1000, 'accesses', 'Number of resource accesses of the whole program, evenly spaced.', {
    min: 0,
    max: 100_000_000,
  }),
  access: times('exponential(0.1ms)', "Time of one local access to the program's resource."),
}

export type Settings = Resolved<typeof parameters>

/** An error message for an invalid combination of parameters, or undefined. */
export function parameterProblem({ action, binding, attachment }: Settings): string | undefined {
  const choices = allowed[binding][attachment]
  if (action === 'first' || action === 'cheapest' || choices.includes(action)) return undefined
  return `action = ${action} is not possible for a resource that is ${attachment} and bound by ${binding}: expected ${choices.join(' or ')}.`
}
