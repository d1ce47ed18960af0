import { defineModel } from '../../framework/model/definition.ts'
import { failures } from '../../framework/run-length/slow-times.ts'
import { FailureDetector, type Simulation } from '../../../engine/index.ts'
import { alternateUpAndDown } from '../../framework/parameters/faults/up-and-down.ts'
import { dependsOn, parameterProblem, parameters, type Settings } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'coordination/failure-detection',
  title: 'Heartbeat failure detectors: detection time and false alarms',
  source: 'Chen, Toueg and Aguilera, On the quality of service of failure detectors, IEEE Trans. Computers 51(5), 2002',
  labels: `misses: Missed heartbeats; threshold: Phi threshold; interval: Heartbeat interval
    detection: Detection time; alarmRate: False alarms per second; alarms: False alarms per heartbeat`,
  parameters,
  dependsOn,
  metrics: {
    detection: { unit: 's', doc: 'Mean time from a crash until the node is suspected.' },
    quickest: { unit: 's', doc: 'Shortest time from a crash until the node is suspected.' },
    slowest: { unit: 's', doc: 'Longest time from a crash until the node is suspected.' },
    unnoticed: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of crashes from which the node recovers before they are detected.',
    },
    patience: {
      unit: 's',
      best: 'none',
      doc: 'Mean time that the detector waits after a heartbeat before suspecting a crash.',
    },
    alarms: { unit: '1', kind: 'share', best: 'smallest', doc: 'Number of false alarms per heartbeat received.' },
    falseAlarms: { unit: 'alarms', best: 'smallest', doc: 'Number of times the node is suspected although it is up.' },
    trusted: {
      unit: 'heartbeats',
      best: 'none',
      doc: 'Number of heartbeats that the node sends while it is not suspected.',
    },
    untilAlarm: {
      unit: 'heartbeats',
      best: 'largest',
      doc: 'Heartbeats sent per false alarm.',
      ratio: ['trusted', 'falseAlarms'],
    },
    alarmRate: { unit: '1/s', best: 'smallest', doc: 'Number of false alarms per second of node uptime.' },
    suspected: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: "Fraction of the node's uptime during which it is wrongly suspected.",
    },
  },
  theory: formulas,
  laws: {
    slow: (p) => [
      failures('crashes', { up: p.meanUp, down: p.meanDown }),
      failures('outages of the link', { up: p.linkUp, down: p.linkDown }),
    ],
  },
  run: { warmUp: 0, horizon: 200_000, replications: 10 },
  check: parameterProblem,
  build(sim, p) {
    const watcher = watch(sim, p)
    const send = sendHeartbeats(sim, p, watcher)
    return () => {
      send()
      return watcher.responses()
    }
  },
})

/** Heartbeats are processed in batches of this many intervals: the fate of each follows from its send time. */
const MANY = 1000

/**
 * Sends heartbeats while the node is up, over a link that loses some of them, and all during an outage.
 * @returns a function that sends the heartbeats due by now
 */
function sendHeartbeats(sim: Simulation, p: Settings, watcher: Watcher): () => void {
  const { detector, interval, delay, loss } = p
  const intervals = sim.stream('intervals')
  const delays = sim.stream('delays')
  const losses = sim.stream('losses')
  /** Whether all heartbeats up to the next loss can be delivered in one step, since only their number matters. */
  const isRegular = detector === 'misses' && interval.variance === 0 && delay.variance === 0
  const pause = (): number => Math.max(0, interval.sample(intervals))
  /** When the next heartbeat is sent, s; never while the node is down. */
  let due = Infinity
  /** Position of the next lost heartbeat: 1 is the next one. */
  let untilLost = loss === 0 ? Infinity : losses.geometric(loss)
  let isCut = false
  /** Arrival time of the latest heartbeat, s; they are never reordered. */
  let arrival = 0

  function send(): void {
    while (due <= sim.now) {
      const left = isRegular ? 1 + Math.floor((sim.now - due) / interval.mean) : 1
      const arriving = isCut ? 0 : Math.min(left, untilLost - 1)
      if (arriving > 0) {
        arrival = Math.max(arrival, due + delay.sample(delays))
        watcher.hear(arrival, arriving)
      } else watcher.miss(due + delay.mean)
      if (!isCut) untilLost = arriving > 0 ? untilLost - arriving : losses.geometric(loss)
      due += arriving > 1 ? arriving * interval.mean : pause()
    }
  }
  function goOn(): void {
    send()
    sim.schedule(MANY * interval.mean, goOn)
  }
  function begin(): void {
    watcher.begin(sim.now + delay.mean)
    due = sim.now + pause()
  }
  function crash(): void {
    send()
    due = Infinity
    watcher.crash()
  }
  function cut(isDown: boolean): void {
    send()
    isCut = isDown
  }

  begin()
  goOn()
  sim.onWarmUpEnd(() => watcher.startAnew(send))
  alternateUpAndDown(sim, 'node', { up: p.meanUp, down: p.meanDown }, { begin: crash, end: begin })
  alternateUpAndDown(sim, 'link', { up: p.linkUp, down: p.linkDown }, { begin: () => cut(true), end: () => cut(false) })
  return send
}

type Watcher = ReturnType<typeof watch>

/** Feeds heartbeats to a failure detector, and compares its verdicts with the node's true state. */
function watch(sim: Simulation, p: Settings) {
  const heard = sim.counter('heard')
  const trusted = sim.counter('trusted')
  /** Duration of each false suspicion, s. */
  const mistakes = sim.tally('mistakes')
  const patience = sim.tally('patience')
  const detection = sim.tally('detection')
  const unnoticed = sim.tally('unnoticed')
  const up = sim.timeWeighted('up', 1)
  const interval = p.interval.mean
  const detector = new FailureDetector(
    p.detector === 'misses'
      ? { interval, misses: p.misses }
      : { interval, phi: p.threshold, samples: p.samples, minDeviation: p.minDeviation },
  )
  let crashedAt = 0

  return {
    /**
     * `many` heartbeats arrive, one interval apart.
     * @param first arrival time of the first, s
     */
    hear(first: number, many: number): void {
      const isSuspected = detector.suspects(first)
      if (isSuspected) mistakes.record(first - detector.deadline)
      heard.increment(many)
      trusted.increment(isSuspected ? many - 1 : many)
      detector.hear(first + (many - 1) * interval)
      patience.record(detector.patience)
    },
    /** A heartbeat due to arrive now is lost. */
    miss(now: number): void {
      if (!detector.suspects(now)) trusted.increment()
    },
    crash(): void {
      if (detector.suspects(sim.now)) mistakes.record(sim.now - detector.deadline)
      up.set(0)
      crashedAt = sim.now
    },
    /**
     * The node starts.
     * @param heardAt when the detector learns so; this message is never lost, s
     */
    begin(heardAt: number): void {
      if (up.level === 0) {
        detection.record(Math.max(0, detector.deadline - crashedAt))
        unnoticed.record(detector.deadline > sim.now ? 1 : 0)
        up.set(1)
      }
      detector.welcome(heardAt)
    },
    /**
     * Resets the statistics.
     * @param send first delivers the heartbeats sent so far
     */
    startAnew(send: () => void): void {
      send()
      for (const monitor of [heard, trusted, mistakes, patience]) monitor.reset()
    },
    responses: () => ({
      detection: detection.mean,
      quickest: detection.min,
      slowest: detection.max,
      unnoticed: unnoticed.mean,
      patience: patience.mean,
      alarms: mistakes.count / heard.count,
      falseAlarms: mistakes.count,
      trusted: trusted.count,
      untilAlarm: mistakes.count === 0 ? undefined : trusted.count / mistakes.count,
      alarmRate: mistakes.count / up.integral,
      suspected: mistakes.sum / up.integral,
    }),
  }
}
