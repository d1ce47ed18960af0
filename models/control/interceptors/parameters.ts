import {
  amount,
  bandwidth,
  choice,
  count,
  duration,
  rate,
  type Resolved,
  share,
  times,
} from '../../framework/model/definition.ts'

export const parameters = {
  rate: rate('100/s', 'Arrival rate of calls (Poisson), lambda.'),
  threads: count(1, 'threads', 'Number of server threads; each handles one call at a time.', { max: 1_000_000 }),
  work: times('1ms', 'Service time of a call in the component, excluding interceptors, D.'),
  interceptors: count(3, 'interceptors', 'Number of request-level interceptors around the component, k.', {
    min: 0,
    max: 1_000_000,
  }),
  cost: duration('50us', 'Time that each request-level interceptor takes per call, c.'),
  messageInterceptors: count(0, 'interceptors', 'Number of interceptors that process each message of a call.', {
    max: 1_000_000,
  }),
  messageCost: duration('50us', 'Time that each message-level interceptor takes per message.'),
  size: amount('15kB', 'B', 'Size of a request message.'),
  compression: share(1, 'Compressed size of a request as a fraction of its original size; 1: no compression.', {
    above: 0,
  }),
  messages: count(10, 'messages', 'Number of messages that a call is split into, m.', { max: 1_000_000 }),
  bandwidth: bandwidth('unlimited', 'Bandwidth between callers and server, shared by all calls.'),
  latency: duration(0, 'One-way network delay.'),
  swapEvery: duration('unlimited', 'Time from the end of one hot swap of the component to the next.', { above: 0 }),
  quiesce: duration('10ms', 'Minimum time allowed for calls to drain before a hot swap of the component, q.'),
  swap: duration('100ms', 'Time to swap the component once its calls have drained, s.'),
  meanwhile: choice(['queued', 'refused'], 'What happens to calls that arrive during a hot swap of the component.'),
}

export type Settings = Resolved<typeof parameters>

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  messageCost: { messageInterceptors: { not: 0 } },
  compression: { messageInterceptors: { not: 0 } },
  quiesce: { swapEvery: { not: 'unlimited' } },
  swap: { swapEvery: { not: 'unlimited' } },
  meanwhile: { swapEvery: { not: 'unlimited' } },
  size: { bandwidth: { not: 'unlimited' } },
  messages: { messageInterceptors: { not: 0 } },
}
