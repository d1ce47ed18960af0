import { glob } from '../arguments.ts'
import { type Command, type Commands, many, reads, writes } from '../command.ts'
import { push, several } from '../resp.ts'

type Kind = 'channels' | 'patterns'

const subscribe = (name: string, kind: Kind): Command =>
  reads(1, many, (client, topics) =>
    several(
      topics.map((topic) => {
        client.subscriptions[kind].add(topic)
        client.server.subscribers[kind].add(topic, client)
        return push(name, topic, client.subscribed)
      }),
    ),
  )

const unsubscribe = (name: string, kind: Kind): Command =>
  reads(0, many, (client, given) => {
    const topics = given.length > 0 ? given : [...client.subscriptions[kind]]
    if (topics.length === 0) return push(name, null, client.subscribed)
    return several(
      topics.map((topic) => {
        client.subscriptions[kind].delete(topic)
        client.server.subscribers[kind].remove(topic, client)
        return push(name, topic, client.subscribed)
      }),
    )
  })

/** Publish and subscribe. */
export const channels: Commands = {
  subscribe: subscribe('subscribe', 'channels'),
  psubscribe: subscribe('psubscribe', 'patterns'),
  unsubscribe: unsubscribe('unsubscribe', 'channels'),
  punsubscribe: unsubscribe('punsubscribe', 'patterns'),
  publish: writes(2, 2, ({ server: { subscribers } }, [channel, message]) => {
    const direct = subscribers.channels.get(channel) ?? new Set()
    for (const client of direct) client.push(push('message', channel, message))
    let receivers = direct.size
    for (const [pattern, clients] of subscribers.patterns) {
      if (!glob(pattern).test(channel)) continue
      for (const client of clients) client.push(push('pmessage', pattern, channel, message))
      receivers += clients.size
    }
    return receivers
  }),
  'pubsub|channels': reads(0, 1, ({ server }, [pattern]) =>
    [...server.subscribers.channels.keys()].filter((channel) => glob(pattern ?? '*').test(channel)),
  ),
  'pubsub|numsub': reads(0, many, ({ server }, names) =>
    names.flatMap((channel) => [channel, server.subscribers.channels.get(channel)?.size ?? 0]),
  ),
  'pubsub|numpat': reads(0, 0, ({ server }) => server.subscribers.patterns.size),
}
