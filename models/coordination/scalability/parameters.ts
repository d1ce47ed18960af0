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
  processors: count(36, 'processors', 'Processors, N.', { max: 100_000 }),
  law: choice(['measured', 'given'], 'Whether the law is fitted to `measurements`, or given by the parameters below.'),
  measurements: file({
    default: { name: 'specsdm91.csv', text: specsdm91 },
    doc: 'A table of processors and their throughput.',
    columns: ['processors', 'throughput'],
  }),
  rate: amount(1, 'jobs', 'given: jobs that a processor alone does in a unit of time, gamma.', { above: 0 }),
  contention: share(0.02, 'given: share of a job that needs what all have in common, sigma (or alpha).'),
  coherency: share(0.0001, 'given: time to tell each other processor, as a share of a job, kappa (or beta).'),
  medium: choice(['bus', 'switched'], 'What processors share: a bus for one at a time, or a switch with `paths`.'),
  paths: count(16, 'paths', 'switched: processors that can use the switch at a time: its bisection.'),
  pace: choice(['together', 'apart'], 'Whether all begin their next jobs when the last is done, or each for itself.'),
  times: choice(['exponential', 'constant'], 'Law of the times of each job.'),
}

export type Settings = Resolved<typeof parameters>

/** The law that holds. */
export function lawOf(p: Settings): UniversalLaw {
  return p.law === 'given' ? p : fitUniversalLaw(readMeasurements(p.measurements))
}

/** Times of a job, of a processor's own and on the bus or a path of the switch; a processor alone takes a second in all. */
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

/** Which of them have an effect only with others. */
export const dependsOn = {
  measurements: { law: 'measured' },
  rate: { law: 'given' },
  contention: { law: 'given' },
  coherency: { law: 'given' },
  paths: { medium: 'switched' },
}
