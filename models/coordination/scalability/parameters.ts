import { amount, choice, count, file, type Resolved, share } from '../../definition.ts'
import { fitUniversalLaw, type UniversalLaw } from '../../shared/formulas/universal-law.ts'
import { readMeasurements } from './measurements.ts'

/** Scripts per hour by load: the SPEC SDM91 benchmark, as the R package usl has it. */
const specsdm91 = `processors,throughput
1,64.9
18,995.9
36,1652.4
72,1853.2
108,1828.9
144,1775.0
216,1702.2
`

export const parameters = {
  processors: count(36, 'processors', 'Number of processors (or concurrent users), N.', { max: 100_000 }),
  law: choice(['measured', 'given'], 'Whether the scalability law is fitted to `measurements` or given directly.'),
  measurements: file({
    default: { name: 'specsdm91.csv', text: specsdm91 },
    doc: 'Table of measured throughput by number of processors.',
    columns: ['processors', 'throughput'],
  }),
  rate: amount(1, 'jobs', 'Throughput of a single processor, gamma, if not fitted to data.', { above: 0 }),
  contention: share(
    0.02,
    'Contention coefficient of the Universal Scalability Law, sigma (or alpha): the fraction of a job that cannot run in parallel. Used only if the coefficients are set by hand (law = given), not fitted to measurements.',
  ),
  coherency: share(
    0.0001,
    'Coherency coefficient of the Universal Scalability Law, kappa (or beta): the time that a job spends updating one other processor, divided by its time on a single processor. Used only if the coefficients are set by hand (law = given).',
  ),
  medium: choice(['bus', 'switched'], 'Shared interconnect: a single bus, or a switch with parallel `paths`.'),
  paths: count(16, 'paths', 'If medium = switched, the number of processors that can use the switch at once.'),
  pace: choice(['together', 'apart'], 'Whether processors wait at a barrier after each job or run independently.'),
  times: choice(
    ['exponential', 'constant'],
    'Whether the two phases of a job take exponential or constant times: a processor first computes alone, then uses a bus or switch shared with the other processors.',
  ),
}

export type Settings = Resolved<typeof parameters>

/** The fitted or given coefficients. */
export function lawOf(p: Settings): UniversalLaw {
  return p.law === 'given' ? p : fitUniversalLaw(readMeasurements(p.measurements))
}

/** Private and shared (bus or switch) time of a job; on a single processor they add up to one second. */
export function timesOf({ processors }: Settings, { contention, coherency }: UniversalLaw) {
  return { own: 1 - contention, common: contention + coherency * (processors - 1) }
}

/** Says what is wrong with the measurements. */
export function parameterProblem(p: Settings): string | undefined {
  try {
    lawOf(p)
    return undefined
  } catch (error) {
    return `measurements: ${(error as Error).message}`
  }
}

/** Parameters that take effect only with certain values of others. */
export const dependsOn = {
  measurements: { law: 'measured' },
  rate: { law: 'given' },
  contention: { law: 'given' },
  coherency: { law: 'given' },
  paths: { medium: 'switched' },
}
