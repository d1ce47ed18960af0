import { type MediumStation, type RandomStream, SharedMedium } from '../../../engine/index.ts'
import { choice, count, defineModel, share } from '../../framework/model/definition.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'network/random-access',
  title: 'Random access: collisions, retransmissions and instability',
  source: 'Kleinrock and Lam, IEEE Transactions on Communications 23(4), 1975',
  labels: `retry: Retransmission probability; crowd: Backlog of a collapse; access: Access protocol
    untilCrowd: Time until collapse; backlog: Backlogged stations`,
  parameters: {
    access: choice(
      ['slotted-aloha', 'aloha', 'csma'],
      'Access protocol. "slotted-aloha": send at the start of the next slot; "aloha": send immediately; "csma": send immediately if the medium is sensed idle.',
    ),
    propagation: share(0.01, 'Propagation delay between stations under CSMA, in frame times, a.', { isShare: false }),
    stations: count(20, 'stations', 'Number of stations; each buffers one frame.', { max: 100_000 }),
    newFrame: share(0.02, 'Probability per slot that an idle station gets a new frame, sigma.', { above: 0 }),
    retry: share(0.1, 'Probability per slot that a backlogged station retransmits, p.', { above: 0 }),
    crowd: count('unlimited', 'stations', 'Backlog that counts as a collapse; all stations are then reset.'),
  },
  dependsOn: { propagation: { access: 'csma' } },
  metrics: {
    throughput: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of time spent on successful transmissions, S.',
    },
    backlog: {
      unit: 'stations',
      best: 'smallest',
      doc: 'Time-average number of stations waiting to retransmit a frame.',
    },
    untilCrowd: {
      unit: 'slots',
      best: 'largest',
      doc: 'Mean time until the number of backlogged stations reaches `crowd`.',
    },
  },
  theory: formulas,
  run: { warmUp: 1000, horizon: 101_000, replications: 10 },
  build(sim, p) {
    const untilCrowd = sim.tally('until crowd')
    const news = sim.stream('new frames')
    const retries = sim.stream('retries')
    // A slot takes a second, as long as a frame of one byte.
    const common = {
      name: 'medium',
      bandwidth: 8,
      attemptLimit: Infinity,
      backoff: () => (resetIfCollapsed() ? 0 : pause(retries, p.retry)),
    }
    const medium = new SharedMedium(
      sim,
      p.access === 'csma'
        ? { ...common, access: 'csma', latency: p.propagation, persistence: 'non-persistent' }
        : { ...common, access: 'aloha', ...(p.access === 'aloha' ? {} : { slotTime: 1 }) },
    )
    let stations: readonly MediumStation[] = []
    let since = 0

    /** Slots until an event with a given probability > 0 per slot. With slotted access, 0 is the slot that starts now. */
    const pause = (stream: RandomStream, probability: number): number =>
      stream.geometric(probability) - 1 + (p.access === 'slotted-aloha' ? 0 : stream.uniform01())
    function begin(): void {
      since = sim.now
      stations = Array.from({ length: p.stations }, () => medium.join())
      for (const station of stations) awaitFrame(station)
    }
    function awaitFrame(station: MediumStation): void {
      sim.schedule(pause(news, p.newFrame), () => {
        if (!station.hasLeft) station.send(1, () => station.hasLeft || awaitFrame(station))
      })
    }
    /**
     * If the backlog has reached `crowd`, restarts all stations once the medium is clear.
     * @returns whether it did
     */
    function resetIfCollapsed(): boolean {
      if (medium.backlog.level < p.crowd) return false
      for (const station of stations) station.leave()
      untilCrowd.record(sim.now - since)
      sim.schedule(2, begin)
      return true
    }

    begin()
    return () => ({ throughput: medium.sent.rate, backlog: medium.backlog.mean, untilCrowd: untilCrowd.mean })
  },
})
