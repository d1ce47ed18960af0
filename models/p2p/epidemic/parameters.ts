import { boolean, choice, count, type Resolved } from '../../framework/model/definition.ts'

export const parameters = {
  sites: count(1000, 'sites', 'Number of sites (nodes); each can contact any other.', { min: 2, max: 10_000_000 }),
  exchange: choice(
    ['push', 'pull', 'push-pull'],
    'Who sends the rumour in a contact: the caller (push), the callee (pull), or either (push-pull).',
  ),
  interest: choice(['for ever', 'counter', 'coin'], {
    default: 'counter',
    doc: 'When a site stops spreading the rumour: never, as in anti-entropy ("for ever"), after k contacts ("counter"), or with probability 1/k after each contact ("coin").',
  }),
  k: count(
    1,
    'contacts',
    'Number of contacts after which a site stops spreading the rumour. If interest = coin, the number is random and k is its mean.',
    { max: 1_000_000 },
  ),
  feedback: boolean({
    default: true,
    doc: 'A node stops spreading an update (rumour) after some number of contacts. If true, only contacts with nodes that already had the update count; if false, all contacts do.',
  }),
  reset: boolean({
    default: true,
    doc: 'Whether passing the rumour to a node that lacked it resets the count of contacts after which the sender stops spreading, so that only consecutive redundant contacts count.',
  }),
  judged: choice(
    ['at start of cycle', 'at once'],
    'When a contact counts as redundant: if the partner already knew the rumour when the cycle began ("at start of cycle"), or if it knows the rumour at the moment of contact ("at once").',
  ),
  connections: count('unlimited', 'contacts', 'Maximum number of contacts that a site accepts per cycle.', {
    max: 65_535,
  }),
  hunts: count(0, 'contacts', 'Number of other partners a site tries in the same cycle after being refused.', {
    min: 0,
    max: 1_000_000,
  }),
  cycles: count(10_000, 'cycles', 'Maximum number of gossip cycles in a run.', { max: 10_000_000 }),
}

export type Epidemic = Resolved<typeof parameters>

/** Parameters that have an effect only for certain values of others. */
export const dependsOn = {
  k: { interest: ['counter', 'coin'] },
  feedback: { interest: ['counter', 'coin'] },
  reset: { interest: 'counter', k: { not: 1 } },
  hunts: { connections: { not: 'unlimited' } },
  judged: { interest: ['counter', 'coin'] },
}
