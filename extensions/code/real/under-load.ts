// A busy process finds its caches warm and handles several sockets in one turn, so it usually needs less time for a request.
// Only single requests can be timed one by one, so their times are scaled by one factor for each box.
import { fewestValues } from '../../../analysis/fit/fit-laws.ts'
import { average } from '../../../analysis/statistics/moments.ts'
import type { LoadedCalls, MeasuredCall, MeasuredWork } from './measure.ts'
import { roundedPercent } from '../../../models/framework/values/numbers.ts'

/** The load at which a box was measured. */
export interface UnderLoad {
  /** 1/s */
  readonly rate: number
  /** The utilisation of the event loop. */
  readonly utilisation: number
  /** The processor time under load, over that of single requests of the same classes and with as many calls. */
  readonly factor: number
}

/** A rise in the share of failures beyond this, and beyond chance, means that the code takes other paths under load. */
const moreFailures = 0.02
/** The largest standard error of a factor that is used: the effect of load is about three times as large. */
const largestError = 0.05
/** Warm caches do not explain a change by more than this factor. */
const largestChange = 1.5

type ScaledBox = [name: string, calls: readonly MeasuredCall[], underLoad?: UnderLoad]

/** The requests of each box with their times under load; with a doubt where these are unknown or surprising. */
export function scaledToLoad({ boxes, loaded }: Pick<MeasuredWork, 'boxes' | 'loaded'>): {
  all: ScaledBox[]
  doubts: string[]
} {
  if (typeof loaded === 'string')
    return { all: [...boxes], doubts: [`The times are those of single requests. Under load: ${loaded}`] }
  const doubts: string[] = []
  const all = [...boxes].map(([name, single]): ScaledBox => {
    if (single.length < fewestValues) return [name, single]
    const change = changeUnderLoad(single, loaded.get(name))
    if (typeof change === 'string') {
      doubts.push(`The times of ${name} are those of single requests, because ${change}.`)
      return [name, single]
    }
    const { factor } = change
    if (Math.max(factor, 1 / factor) > largestChange)
      doubts.push(
        `The times of ${name} depend much on its load, as when requests share work or timers work in the background. Give --utilisation the value that you expect.`,
      )
    const scaled = single.map((call) => ({
      ...call,
      work: call.work * factor,
      turns: call.turns.map((turn) => turn * factor),
    }))
    return [name, scaled, change]
  })
  return { all, doubts }
}

const meanOf = (calls: readonly MeasuredCall[], of: (call: MeasuredCall) => number): number => average(calls.map(of))

/** @returns why the two phases cannot be compared, if so */
function changeUnderLoad(single: readonly MeasuredCall[], loaded: LoadedCalls | undefined): UnderLoad | string {
  const tooFew = 'it got too few requests to tell the effect of load: raise --calls or --time-limit'
  if (loaded === undefined || loaded.calls.length < fewestValues) return tooFew
  const errorOfDifference = (variance: number): number =>
    Math.sqrt(variance / single.length + variance / loaded.calls.length)
  const failed = meanOf(single, (call) => Number(call.failed))
  const failedLoaded = meanOf(loaded.calls, (call) => Number(call.failed))
  if (failedLoaded > failed + moreFailures + 3 * errorOfDifference(failed * (1 - failed)))
    return `${roundedPercent(failedLoaded)} of its requests failed under load, against ${roundedPercent(failed)}: try a lower --utilisation`
  const expected = predictor(single)
  const variance = meanOf(single, (call) => (call.work - expected(call)) ** 2)
  const work = meanOf(loaded.calls, (call) => call.work)
  const workAlone = meanOf(loaded.calls, expected)
  if (errorOfDifference(variance) > largestError * workAlone) return tooFew
  return { rate: loaded.rate, utilisation: loaded.rate * work, factor: work / workAlone }
}

/** The time that a request would take alone, from its class and its calls, s. One of an unknown class keeps its own. */
function predictor(single: readonly MeasuredCall[]): (call: MeasuredCall) => number {
  const callsEach = meanOf(single, ({ calls }) => calls)
  const perCall = callsEach === 0 ? 0 : meanOf(single, ({ work, turns }) => work - turns[0]!) / callsEach
  const rest = ({ work, calls }: MeasuredCall): number => work - perCall * calls
  const ofClass = new Map(
    [...Map.groupBy(single, (call) => call.class)].map(([kind, some]) => [kind, meanOf(some, rest)]),
  )
  return (call) => (ofClass.get(call.class) ?? rest(call)) + perCall * call.calls
}
