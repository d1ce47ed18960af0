import { bandwidth, bytes, choice, count, duration, rate, type Resolved } from '../../framework/model/definition.ts'

const up = (who: string, standard: string) =>
  duration(standard, `Mean time that the ${who} stays online, exponential, U.`, { above: 0, unlimited: true })
const down = (who: string, standard: string) =>
  duration(standard, `Mean time that the ${who} stays offline, exponential, D.`, { above: 0 })

export const parameters = {
  transfer: choice(['direct', 'store-and-forward'], {
    default: 'store-and-forward',
    doc: 'Whether the sender delivers messages directly to the receiver, or to a server that stores and forwards them.',
  }),
  delivery: choice(
    ['push', 'pull'],
    'Whether a message is pushed to the receiver as soon as both ends are online, or the receiver polls for it.',
  ),
  pollInterval: duration(
    '10min',
    'Interval between polls of a pulling receiver, tau; it also polls when it comes online.',
    { above: 0 },
  ),
  senderUp: up('sender', '1h'),
  senderDown: down('sender', '3h'),
  receiverUp: up('receiver', '1h'),
  receiverDown: down('receiver', '3h'),
  serverUp: up('mail server', 'unlimited'),
  serverDown: down('mail server', '10min'),
  written: choice(['online', 'anytime'], 'Whether the sender composes messages only while online, or at any time.'),
  messageRate: rate('2/h', 'Rate at which the sender composes messages (Poisson process) while active, lambda.'),
  timeToLive: duration('unlimited', 'Age at which an undelivered message is discarded.', { above: 0 }),
  messageSize: bytes('4.7kB', 'Size of a message.'),
  nodes: count(1, 'nodes', 'Number of nodes in the mail server cluster.', { max: 1_000_000 }),
  nodeRate: rate('105/s', 'Number of messages that one mail server node can store per second.'),
  bandwidth: bandwidth('1Gbps', "Bandwidth of the mail cluster's internal network.", { unlimited: true }),
  crossings: count(
    4,
    'crossings',
    'Number of times that a message is sent over the internal network of the mail server cluster before it is stored, for example from the node that accepts it to the node with the mailbox.',
    { min: 0, max: 1_000_000 },
  ),
}

export type Settings = Resolved<typeof parameters>

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  pollInterval: { delivery: 'pull' },
  serverUp: { transfer: 'store-and-forward' },
  serverDown: { serverUp: { not: 'unlimited' } },
  nodes: { transfer: 'store-and-forward' },
  messageSize: { transfer: 'store-and-forward' },
  nodeRate: { transfer: 'store-and-forward' },
  bandwidth: { transfer: 'store-and-forward' },
  crossings: { transfer: 'store-and-forward' },
}
