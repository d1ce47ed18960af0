import { amount, bandwidth, choice, count, duration, type Resolved, share, times } from '../../definition.ts'
import { actions, allowed, attachments, bindings } from './bindings.ts'

export const parameters = {
  mobility: choice(['none', 'weak', 'strong'], {
    default: 'strong',
    doc: 'What goes to the other machine: nothing, the code, which begins again there, or the code with the state of its execution, which goes on.',
  }),
  binding: choice(
    bindings,
    'What the program needs of its resource: this very one, one with the same content, or any of its kind.',
  ),
  attachment: choice(
    attachments,
    'How the resource is tied to its machine: not at all, so that it goes at a price, or for good.',
  ),
  action: choice(
    ['first', ...actions, 'cheapest'],
    'What is done about the resource: the first choice of the matrix, one of the four by name, or the one of the matrix that takes least time.',
  ),
  code: amount('1MB', 'B', 'Size of the code.'),
  state: amount('10MB', 'B', 'Size of the state of its execution (strong).'),
  resource: amount('100MB', 'B', 'Size of the resource, for who moves or copies it.'),
  detach: duration('30s', 'Time to detach a fastened resource that moves.'),
  lookup: duration('50ms', 'Time to find another resource of its kind (rebind).'),
  restart: duration('100ms', 'Time to start the program on the other machine.'),
  bandwidth: bandwidth('100Mbps', 'Bandwidth between the machines.'),
  latency: duration('5ms', 'Time between them, one way.'),
  work: duration('60s', 'Time that the whole program takes of the old machine.'),
  done: share(0.25, 'Share of it that is done when the program may go.'),
  speedup: amount(4, '1', 'How many times as fast the other machine is.', { above: 0 }),
  accesses: count(1000, 'accesses', 'How often the whole program uses the resource, evenly.', { min: 0 }),
  access: times('exponential(0.1ms)', 'Time of each use, at the machine of the resource.'),
}

export type Settings = Resolved<typeof parameters>

/** A sentence saying what is wrong with a combination of parameters, or undefined when it is sound. */
export function parameterProblem({ action, binding, attachment }: Settings): string | undefined {
  const choices = allowed[binding][attachment]
  if (action === 'first' || action === 'cheapest' || choices.includes(action)) return undefined
  return `action = ${action} is not possible for a resource that is ${attachment} and bound by ${binding}: expected ${choices.join(' or ')}.`
}
