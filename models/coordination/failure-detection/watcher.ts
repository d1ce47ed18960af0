import { FailureDetector, type Simulation } from '../../../engine/index.ts'
import type { Settings } from './parameters.ts'

export type Watcher = ReturnType<typeof watch>

/** Feeds heartbeats to a failure detector, and compares its verdicts with the node's true state. */
export function watch(sim: Simulation, p: Settings) {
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
    /** `many` heartbeats arrive, one interval apart. @param first arrival time of the first, s */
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
    /** The node starts. @param heardAt when the detector learns so; this message is never lost, s */
    begin(heardAt: number): void {
      if (up.level === 0) {
        detection.record(Math.max(0, detector.deadline - crashedAt))
        unnoticed.record(detector.deadline > sim.now ? 1 : 0)
        up.set(1)
      }
      detector.welcome(heardAt)
    },
    /** Resets the statistics. @param send first delivers the heartbeats sent so far */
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
