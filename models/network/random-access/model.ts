import { type MediumStation, type RandomStream, SharedMedium } from '../../../engine/index.ts'
import { choice, count, defineModel, share } from '../../definition.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'network/random-access',
  title: 'Stations that collide, and try again',
  source: 'Kleinrock and Lam, IEEE Transactions on Communications 23(4), 1975',
  parameters: {
    access: choice(
      ['slotted-aloha', 'aloha', 'csma'],
      'When a station sends that has a frame: at the beginning of the next slot; at once; or at once if it hears nobody.',
    ),
    propagation: share(0.01, 'csma: time until all others hear that somebody sends, or has ended, in frame times, a.'),
    stations: count(20, 'stations', 'Stations, each with room for one frame.', { max: 100_000 }),
    newFrame: share(0.02, 'Probability per slot that a station without a frame gets one, sigma.', { above: 0 }),
    retry: share(0.1, 'Probability per slot that a station tries again that has tried in vain, p.', { above: 0 }),
    crowd: count('unlimited', 'stations', 'Backlogged stations at which all lose their frames and start over.'),
  },
  dependsOn: { propagation: { access: 'csma' } },
  metrics: {
    throughput: { unit: '1', doc: 'Share of the time in which frames get through, S.' },
    backlog: { unit: 'stations', doc: 'Time-average number of stations that have tried in vain to send their frame.' },
    untilCrowd: { unit: 'slots', doc: 'Mean time from the start until as many are backlogged as `crowd` says.' },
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
      backoff: () => (isAnew() ? 0 : pause(retries, p.retry)),
    }
    const medium = new SharedMedium(
      sim,
      p.access === 'csma'
        ? { ...common, access: 'csma', latency: p.propagation, persistence: 'non-persistent' }
        : { ...common, access: 'aloha', ...(p.access === 'aloha' ? {} : { slotTime: 1 }) },
    )
    let stations: readonly MediumStation[] = []
    let since = 0

    /** Slots until something happens that has a probability > 0 in each. Where all begin with slots, 0 is the one that begins now. */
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
    /** Whether so many have tried in vain that all begin anew, when what is on the medium is over. */
    function isAnew(): boolean {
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
