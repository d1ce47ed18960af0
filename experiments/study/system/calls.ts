import { type PartOf, type StepOf, targetOf } from '../../../models/framework/model/description.ts'
import { countLaw } from '../../../models/framework/model/flat-calls.ts'
import { classMix } from '../../../models/framework/parameters/class-mix.ts'
import { duration } from '../../../models/framework/parameters/quantities.ts'
import { parseQuantity } from '../../../models/framework/values/quantity.ts'
import { caught, readOrRefuse, ValueProblem } from '../../../models/framework/values/value-problem.ts'
import { limits } from '../../../models/framework/systems/parts/check-calls.ts'
import { sizeOfCall } from '../../../models/framework/systems/parts/part-fields.ts'
import { readCount, readSwitch, wrong } from './part-values.ts'
import { choices, isMap, type Place, showGiven } from '../text/place.ts'
import { countLimits } from '../../../models/framework/values/limits.ts'

type Given = Readonly<Record<string, unknown>>

/** A step has exactly one of these. */
const targets = ['to', 'calls', 'together']
const switches = ['optional', 'parallel', 'async', 'exclusive']
const keysOfStep = [...targets, 'times', 'share', 'timeout', 'size', ...switches]

/**
 * Reads `calls`: a name, a step or a list of steps.
 * @param nesting the groups around it
 */
export function readCalls(place: Place, system: Given, nesting = 0): string | StepOf[] {
  const { value } = place
  if (nesting > limits.nesting)
    throw place.keyError(`groups of calls are nested ${nesting} deep; the limit is ${limits.nesting}`)
  if (!Array.isArray(value)) return isMap(value) ? [readStep(place, system, nesting)] : readTarget(place, system)
  if (value.length === 0) throw place.error('the list is empty; expected names of parts')
  return value.map((_, index) => readStep(place.at(index), system, nesting))
}

function readStep(place: Place, system: Given, nesting: number): StepOf {
  const { value } = place
  if (!isMap(value)) return readTarget(place, system)
  if (isMix(value, system))
    throw place.error(
      'only the "calls" of clients can be a mix of endpoints; here write [{ to: NAME, share: 20% }, ...]',
    )
  const unknown = Object.keys(value).find((key) => !keysOfStep.includes(key))
  if (unknown !== undefined)
    throw place.at(unknown).keyError(`a call has no "${unknown}".${choices(unknown, keysOfStep)}`)
  const [target = 'to', second] = targets.filter((key) => value[key] !== undefined)
  if (second !== undefined)
    throw place
      .at(second)
      .keyError(
        `a call has both "${target}" and "${second}"; expected one of { to: a }, { calls: [a, b] } in sequence, or { together: [a, b] } in parallel`,
      )
  const { times, share, timeout, size } = value
  if (value['parallel'] !== undefined && times === undefined)
    throw place.at('parallel').keyError('"parallel" applies to repeats; add "times", or write { together: [a, b] }')
  if (target === 'together' && [value[target]].flat().length === 1)
    throw place
      .at(target)
      .keyError('"together" has one entry; for repeats in parallel write { to: a, times: 4, parallel: true }')
  return {
    [target]:
      target === 'to' ? readTarget(place.at('to'), system) : [readCalls(place.at(target), system, nesting + 1)].flat(),
    ...(times !== undefined && { times: readTimes(place.at('times')) }),
    ...(share !== undefined && { share: readShare(place.at('share')) }),
    ...Object.fromEntries(
      switches.flatMap((key) => (value[key] === undefined ? [] : [[key, readSwitch(place.at(key))]])),
    ),
    ...(timeout !== undefined && { timeout: place.at('timeout').readAs(duration('1s', '', { above: 0 })) }),
    ...(size !== undefined && size !== 'inherited' && { size: place.at('size').readAs(sizeOfCall) }),
  } as StepOf
}

/** Reads the name of a part, or of a part and an endpoint. Whether that exists is checked with all calls. */
function readTarget(place: Place, system: Given): string {
  const { value } = place
  if (typeof value !== 'string' || !/^\w+\.[a-zA-Z]\w*$/.test(value)) return readName(place, system)
  readName(place, system, targetOf(value)[0])
  return value
}

/** Reads the name of a part. */
export function readName(place: Place, system: Given, value = place.value): string {
  if (typeof value === 'string' && Object.hasOwn(system, value)) return value
  const names = Object.keys(system)
  if (typeof value !== 'string')
    throw place.error(`${showGiven(value)} is not a part name; expected one of ${names.join(', ')}`)
  // `web.3` is a copy, and no part of its own.
  throw place.error(`there is no part "${value}" in the system.${choices(value, names)}`)
}

function readTimes(place: Place): number | string {
  const { value } = place
  if (typeof value !== 'string' || !value.includes('(')) return readCount(place, countLimits.calls)
  const expected = `a distribution with a mean above 0 and up to ${limits.repeats}, such as poisson(5)`
  const law = place.checked(() => readOrRefuse(value, expected, () => countLaw(value)))
  if (law.mean > 0 && law.mean <= limits.repeats) return law.toString()
  throw wrong(place, expected)
}

function readShare(place: Place): number {
  const share = place.checked(() => parseQuantity(String(place.value), '1'))
  if (share > 0 && share <= 1) return share
  throw wrong(place, 'more than 0 and at most 100%')
}

/** Whether `calls` is a mix of endpoints, `{ web.home: 80%, web.order: 20% }`, and not a step. */
export const isMix = (calls: unknown, system: Given): boolean =>
  isMap(calls) &&
  !targets.some((key) => key in calls) &&
  Object.keys(calls).some((key) => key.includes('.') || Object.hasOwn(system, key))

/** Reads a mix of endpoints. Each becomes a class of requests, so that the clients have metrics for it. */
export function readMix(place: Place, system: Given): Pick<PartOf, 'calls' | 'class'> {
  const entries = Object.entries(place.value as Given)
  const short = entries.map(([to]) => to.split('.').at(-1))
  const calls = entries.map(([to], i) => {
    readName(place.at(to), system, to.replace(/\.[a-z][a-zA-Z0-9]*$/, ''))
    const isUnique = short.indexOf(short[i]) === short.lastIndexOf(short[i])
    return { to, class: isUnique ? short[i]! : to.replace(/\.(.)/, (_, letter: string) => letter.toUpperCase()) }
  })
  const mix = caught(ValueProblem, () =>
    classMix('').parse(calls.map((call, i) => `${call.class} ${String(entries[i]![1])}`).join(', ')),
  )
  if (mix instanceof ValueProblem)
    throw place.error(`the mix ${mix.found}; expected the fraction of requests for each endpoint`)
  return { calls, class: mix }
}
