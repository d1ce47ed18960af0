/**
 * Records one run of a system as time series, for playback. `recording.ts` has the result, which is plain data.
 *
 * This file advances the run interval by interval. `recorder.ts` follows each copy (`copy-log.ts`, `gauges.ts`), the
 * calls between parts (`traffic.ts`) and the faults. It draws no random number and schedules no event, so the run stays
 * the same.
 * @module
 */
import type { Simulation } from '../../../../engine/index.ts'
import { showTo } from '../../../../models/framework/model/spectator.ts'
import type { Copies } from '../../../../models/framework/systems/calls/copies.ts'
import type { PartInstance } from '../../../../models/framework/systems/parts/part.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { atFinalDetail, EndedEarly } from '../../../../models/framework/model/simulate.ts'
import type { RunSpec } from '../../../../experiments/study/design/plan.ts'
import { runInStretches } from '../../../../experiments/run/executor/run-spec.ts'
import { Recorder } from './recorder.ts'
import type { Recording } from './recording.ts'
import { toDigits } from '../../../../models/framework/values/numbers.ts'

/** Intervals of a recording at most, and of all its copies together: thousands of copies get longer ones. */
const mostIntervals = 200
const mostOfCopies = 300_000
/** Samples in each interval. */
const samples = 4
/** Calls that last at a time: each takes some hundred bytes of the page's memory. */
const mostOpen = 1_000_000
/** Milliseconds until the first report; each further one waits twice as long. */
const patience = 150

/**
 * The ends of intervals of a round length, so that faults at round times begin with one.
 * @param most their number at most
 */
export function intervalEnds(warmUp: number, horizon: number, most: number): number[] {
  const decade = Number(`1e${(horizon / most).toExponential().split('e')[1]}`)
  const step = [1, 2, 5, 10].map((factor) => factor * decade).find((one) => horizon / one <= most)!
  const round = Array.from({ length: Math.floor(horizon / step) }, (_, i) => toDigits((i + 1) * step, 12))
  const apart = round.filter((end) => Math.abs(end - warmUp) > step / 4 && horizon - end > step / 4)
  return [...apart, ...(warmUp > 0 ? [warmUp] : []), horizon].toSorted((a, b) => a - b)
}

/**
 * Does one run of a system, and records what its parts do. The first of a study is `planOf(study).specs[0]`.
 * A run that breaks off gives a partial recording; the study's own runs say why.
 * @param onProgress receives what there is so far, now and then; it must copy what it keeps
 */
export function record(model: Model, spec: RunSpec, onProgress?: (soFar: Recording) => void): Recording {
  const { warmUp, horizon } = spec
  const recorder = new Recorder(model.system!)
  const soFar = (): Recording => ({ ...recorder.recording(warmUp), isPartial: true })
  let sim!: Simulation
  const run = runInStretches(model, atFinalDetail(model, spec), undefined, {
    begins(made) {
      sim = made
      showTo(sim, {
        parts: (parts: readonly (PartInstance | Copies)[]) => parts.forEach((part) => recorder.follow(part)),
        fault: (part, fault) => recorder.faults.begin(sim, part, fault, horizon),
      })
    },
    look() {
      if (recorder.traffic.open > mostOpen) throw new EndedEarly()
    },
  })
  try {
    // It stands still before its first event.
    run.next()
    const began = performance.now()
    let wait = patience
    const most = Math.max(10, Math.min(mostIntervals, mostOfCopies / recorder.copies))
    for (const end of intervalEnds(warmUp, horizon, most)) {
      recordUntil(sim, recorder, end)
      if (end === warmUp) sim.endWarmUp()
      if (performance.now() - began < wait || end === horizon) continue
      wait = 2 * (performance.now() - began)
      onProgress?.(soFar())
    }
    return recorder.recording(warmUp)
  } catch {
    return soFar()
  } finally {
    run.return(undefined as never)
  }
}

/** Runs through one interval. Samples are taken off the round times, at which timers fire. */
function recordUntil(sim: Simulation, recorder: Recorder, end: number): void {
  const from = sim.now
  const each = (end - from) / samples
  for (let i = 0; i < samples; i++) {
    sim.run(from + (i + 0.618) * each)
    recorder.sample(each)
  }
  sim.run(end)
  recorder.close(end)
}
