import { arrivals, type EventHandle, type ProcessBody, type Simulation } from '../../../engine/index.ts'
import { ClientAccount, Request } from '../../framework/systems/calls/client-account.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { failures } from '../../framework/run-length/slow-times.ts'
import { type Job, type Outcome, Retry, Station } from '../../parts/index.ts'
import { alternateUpAndDown } from '../../framework/parameters/faults/up-and-down.ts'
import { dependsOn, parameters } from './parameters.ts'
import { formulas, load } from './theory.ts'

export default defineModel({
  name: 'messaging/mail',
  title: 'Store-and-forward mail between intermittently online users',
  source:
    'Saito, Bershad and Levy, "Manageability, availability and performance in Porcupine", SOSP 1999, for the servers; the rest is a continuous-time Markov chain',
  labels: `receiverUp: Receiver online time; receiverDown: Receiver offline time; senderUp: Sender online time
    senderDown: Sender offline time; canSend: Share of time able to send; canReceive: Share of time able to receive`,
  parameters,
  dependsOn,
  metrics: {
    meanDelay: {
      unit: 's',
      success: 'delivered',
      doc: 'Mean delivery delay, from when a message is written until it is received.',
    },
    p99Delay: { unit: 's', success: 'delivered', doc: '99th percentile of the delivery delay.', quantile: 0.99 },
    delivered: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of messages that are received before they expire.',
    },
    throughput: { unit: '1/s', best: 'largest', doc: 'Number of messages received per second.' },
    canSend: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of time that the sender and the host that it sends to are both up.',
    },
    canReceive: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of time that the receiver and the host that delivers to it are both up.',
    },
    polls: { unit: '1/s', best: 'none', doc: 'Number of times per second that the receiver polls for messages.' },
  },
  theory: formulas,
  laws: {
    load,
    slow: (p) => [
      failures('offline periods of senders', { up: p.senderUp, down: p.senderDown }),
      failures('offline periods of receivers', { up: p.receiverUp, down: p.receiverDown }),
      failures('failures of the server', { up: p.serverUp, down: p.serverDown }),
    ],
  },
  run: { warmUp: 360_000, horizon: 18_360_000, replications: 10 },
  build(sim, p) {
    const sender = partyOf(sim, 'sender', p.senderUp, p.senderDown)
    const receiver = partyOf(sim, 'receiver', p.receiverUp, p.receiverDown)
    const server = partyOf(sim, 'server', p.serverUp, p.serverDown)
    const isStored = p.transfer === 'store-and-forward'
    const pollInterval = p.delivery === 'pull' ? p.pollInterval : undefined
    const inbox = handOver(sim, 'inbox', isStored ? server : sender, receiver, pollInterval)
    const outbox = isStored ? handOver(sim, 'outbox', sender, server) : inbox

    const network = new Station(sim, { name: 'network', work: (8 * p.messageSize * p.crossings) / p.bandwidth })
    const storing = { servers: p.nodes, work: 1 / p.nodeRate, holds: false }
    const nodes = new Station(sim, { name: 'nodes', ...storing, calls: network })

    function* call(job: Job): ProcessBody<Outcome> {
      if (isStored) {
        yield* outbox.gate
        yield* nodes.call(job)
      }
      yield* inbox.gate
      return undefined
    }
    const mail = { name: 'mail', inside: 0, call }
    const post = new Retry(sim, { name: 'post', attempts: 1, timeout: p.timeToLive, cancels: 'all', calls: mail })

    // A stored message does not hang, however long its receiver is away.
    const seen = new ClientAccount(sim, 'messages', [], false)
    arrivals(sim, { rate: p.messageRate, stream: sim.stream('writing') }, (number) => {
      if (p.written === 'online' && !sender.isHere) return
      const message = new Request(number, sim.now, seen)
      seen.begin(message)
      sim.begin(post.call(message), message)
    })

    return () => ({
      meanDelay: seen.meanLatency,
      p99Delay: seen.p99Latency,
      delivered: seen.success,
      throughput: seen.throughput,
      canSend: outbox.possible.mean,
      canReceive: inbox.possible.mean,
      polls: inbox.polls.rate,
    })
  },
})

/** A party that goes online and offline, and the listeners for these changes. */
interface Party {
  isHere: boolean
  readonly onChange: (() => void)[]
}

/** A party that starts online and alternates with exponential times of these means, s; `up` Infinity: always online. */
function partyOf(sim: Simulation, name: string, up: number, down: number): Party {
  const party: Party = { isHere: true, onChange: [] }
  const turn = (isHere: boolean) => (): void => {
    party.isHere = isHere
    for (const listener of party.onChange) listener()
  }
  alternateUpAndDown(sim, name, { up, down }, { begin: turn(false), end: turn(true) })
  return party
}

/**
 * Where messages wait until both parties are online: `yield* handOver.gate`.
 * @param pollInterval time between polls of the receiver, s; undefined: push
 */
function handOver(sim: Simulation, name: string, from: Party, to: Party, pollInterval?: number) {
  const gate = sim.gate(name, { open: pollInterval === undefined })
  /** 1 while both are online, else 0. */
  const possible = sim.timeWeighted(`${name}.possible`, 1)
  /** Polls by the receiver. */
  const polls = sim.counter(`${name}.polls`)

  function look(): void {
    const isPossible = from.isHere && to.isHere
    possible.set(isPossible ? 1 : 0)
    if (pollInterval !== undefined) return
    if (isPossible) gate.open()
    else gate.close()
  }
  from.onChange.push(look)
  to.onChange.push(look)

  /** The receiver polls when it comes online, and then periodically until it goes offline. */
  function havePolled(interval: number): void {
    let next: EventHandle
    const ask = (): void => {
      polls.increment()
      // Only the messages that are waiting now may pass.
      if (from.isHere) gate.open()
      gate.close()
      next = sim.schedule(interval, ask)
    }
    to.onChange.push(() => (to.isHere ? ask() : sim.cancel(next)))
    ask()
  }
  if (pollInterval !== undefined) havePolled(pollInterval)
  return { gate, possible, polls }
}
