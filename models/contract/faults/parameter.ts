import { describeFaultProblem, findFaultProblem, type Fault, type FaultWorld } from '../../../engine/index.ts'
import { define, type Parameter, type PlainValue } from '../parameters/parameter.ts'
import { type AnyFault, type FaultLanguage, ofHosts } from './language.ts'
import { faultsExpected, readFaults } from './read-faults.ts'
import { writeFaults } from './write-faults.ts'

/**
 * Faults that a study injects, as a parameter: a list in a study file, the same on one line on a command line. Its plain
 * value is canonical text in seconds, such as `[{kind: crash, hosts: [3], at: 10, for: 5}]` or `none`. Hosts and links are
 * checked by the model, which knows how many there are.
 *
 * @example
 * parameters: {
 *   faults: faults({ default: 'none', doc: 'What goes wrong.' }),
 *   intensity: real({ default: 1, min: 0, unit: '1', doc: 'How much of it, see FaultLayer.install.' }),
 * }
 * check: (p) => faultsProblem(p.faults, { hosts: p.hosts }),
 * build(sim, p) { ... layer.install(p.faults, { intensity: p.intensity }) ... }
 */
export function faults(options: { doc: string; default: string }): Parameter<readonly Fault[]> {
  return faultsIn(ofHosts, options)
}

/** Faults in the words of any language, as a parameter. */
export function faultsIn<F extends AnyFault>(
  language: FaultLanguage<F>,
  options: { doc: string; default: string },
): Parameter<readonly F[]> {
  const read = (input: unknown): F[] => readFaults(input, language)
  const parse = (input: unknown): string => writeFaults(read(input), language, false)
  const format = (value: PlainValue): string => writeFaults(read(value), language, true)
  return define('faults', { ...options, unit: '' }, faultsExpected(language), parse, read, format)
}

/** For the `check` of a model: what is wrong with faults in a world of so many hosts and links; undefined when nothing is. */
export function faultsProblem(given: readonly Fault[], world: FaultWorld): string | undefined {
  const problem = findFaultProblem(given, world)
  return problem === undefined ? undefined : describeFaultProblem(problem)
}
