import { define, type Parameter, type PlainValue } from '../../../models/framework/parameters/parameter.ts'
import { ValueProblem } from '../../../models/framework/values/value-problem.ts'
import type { Simulation } from '../../../engine/index.ts'
import { codeKindOf } from '../../../models/framework/model/description.ts'
import type { PartOptions } from '../../../models/framework/systems/parts/options.ts'
import { type Connections, definePart, type PartKind } from '../../../models/framework/systems/parts/part.ts'
import { count, times } from '../../../models/framework/model/definition.ts'
import { delays } from '../../../models/framework/parameters/quantities.ts'
import station, { type Station } from '../../../models/parts/station/part.ts'
import { cpuMetrics, cpuParameters, cpuSigns, statesExtension } from '../../../models/parts/station/extension.ts'
import { copyLimits } from '../../../models/parts/station/endpoint-flow.ts'
import { expectation } from './expectation.ts'
import { hide, inTheOpen, isHidden, orFromEnvironment } from '../../../experiments/inputs/hidden-values.ts'
import { requestMix, requestSequence } from './requests.ts'

export const parameters = {
  work: delays(
    '0s',
    'Processor time of a request, for which it holds the event loop of its copy before the code runs.',
  ),
  workPerCall: times(
    '0s',
    'Further processor time for each call to a part, for which the answer holds the event loop before the code gets it.',
  ),
  room: count('unlimited', 'jobs', 'Maximum number of requests in one copy; further requests are rejected.'),
  request: requestMix(
    'HTTP request that a server gets from clients, or a list of them with shares; {id}, {key}, {size}, {class} and {setUp.FIELD} are filled in.',
  ),
  setUp: requestSequence(
    'Requests that clients send first, such as a login. Later requests have their cookies, and can use the fields of their responses.',
  ),
  expect: expectation(
    'Conditions that a response to clients must meet to count as a success, such as body.errors = null.',
  ),
}

const { meanWait, queueLength, meanTime, calls, failed } = station.metrics
const metrics = {
  utilisation: {
    unit: '1',
    kind: 'utilisation',
    best: 'none',
    doc: 'Time-average fraction of the event loops of the copies that are busy with work.',
  },
  meanWait: { ...meanWait, doc: 'Mean time that a request, or an answer with workPerCall, waits for the event loop.' },
  queueLength: {
    ...queueLength,
    doc: 'Time-average number of requests, and answers with workPerCall, waiting for an event loop.',
  },
  meanTime,
  calls,
  failed: {
    ...failed,
    doc: 'Fraction of requests that were rejected, threw an exception, got a status of 400 or above, or did not meet "expect".',
  },
  busiest: { unit: '1', kind: 'utilisation', best: 'none', doc: 'Utilisation of the event loop of the busiest copy.' },
} as const

const { cpu } = cpuParameters
const { cpuUsage, throttled, throttledWait } = cpuMetrics

export type Options = PartOptions<typeof parameters & { cpu: typeof cpu }> & Connections

/** What the runs have of a variable: its hidden value, the value itself, or whichever they were given. */
type Form = 'hidden' | 'open' | 'as given'

/** An environment variable. Numbers stay numbers, so that a range of them can be varied. */
function variable(name: string, given: PlainValue, form: Form): Parameter {
  const expects = 'text, a number, true or false'
  const usual = form === 'open' ? inTheOpen(given) : given
  const parse = (input: unknown): PlainValue => {
    if (typeof input !== 'string' && typeof input !== 'boolean' && !Number.isFinite(input))
      throw new ValueProblem(input, expects)
    const value = isHidden(input) && input !== given ? orFromEnvironment(input) : (input as PlainValue)
    if (form === 'hidden') return hide(name, value)
    // A thread does not have the hidden default, and must read a level as the study has read it.
    const isNumber = (typeof given === 'number' || isHidden(given)) && String(Number(value)) === value
    if (isNumber) return Number(value)
    return form === 'open' ? inTheOpen(value) : value
  }
  const kind = typeof usual !== 'number' ? 'text' : Number.isInteger(usual) ? 'integer' : 'real'
  const options = { doc: `Environment variable ${name} of the code.`, default: usual, unit: kind === 'text' ? '' : '1' }
  return define(kind, options, expects, parse, String, String)
}

function cannotRun(): never {
  throw new Error('code runs only in Node')
}

/**
 * The parameters and metrics of a box: a part of a system that runs the user's code, one process per copy. This
 * imports nothing from Node, so that a web page and the schema of study files can use it.
 * @param make makes one copy; without it the kind only describes the box
 * @param hiddenVariables see `CodeBox.hiddenVariables`
 */
export function codeKind(
  boxName: string,
  file: string,
  env: Readonly<Record<string, PlainValue>> = {},
  make: (sim: Simulation, options: Options) => Station = cannotRun,
  hiddenVariables?: readonly string[],
): PartKind {
  const formOf = (name: string): Form =>
    hiddenVariables === undefined ? 'as given' : hiddenVariables.includes(name) ? 'hidden' : 'open'
  const variables = Object.entries(env).map(([name, usual]) => [`env.${name}`, variable(name, usual, formOf(name))])
  const withVariables = { ...parameters, ...(Object.fromEntries(variables) as object) }
  const signs = { utilisation: { above: 0.98, says: 'the event loop is always busy' } }
  return definePart({
    name: codeKindOf(boxName),
    title: `The code of ${file}`,
    parameters: { ...withVariables, cpu },
    metrics,
    declare: (given) =>
      statesExtension(given)
        ? { metrics: { ...metrics, cpuUsage, throttled, throttledWait }, signs: { ...cpuSigns, ...signs } }
        : { parameters: withVariables },
    added: { workPerCall: '0s', setUp: 'none', expect: 'none' },
    byClass: { parameters: ['work', 'workPerCall', 'request', 'setUp', 'expect'] },
    signs,
    places: 'copies',
    // Only the code knows how often it calls each part.
    flow: ({ work, room, cpu: limit }) => ({
      ...(limit < 1 && copyLimits({ cpu: limit, cores: 1 }, 'threads')),
      places: 1,
      room,
      work: work.mean,
      holds: false,
      passes: 0,
      isLimited: room < Infinity,
    }),
    isServer: true,
    calls: 'optional',
    suffers: ['slow'],
    make,
  }) as unknown as PartKind
}
