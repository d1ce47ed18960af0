import { amount, choice, count, file, type Resolved, share } from '../../framework/model/definition.ts'
import { fitUniversalLaw, type Measurement, type UniversalLaw } from '../../algorithms/formulas/universal-law.ts'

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
    { isShare: false },
  ),
  medium: choice(['bus', 'switched'], 'Shared interconnect: a single bus, or a switch with parallel `paths`.'),
  paths: count(16, 'paths', 'If medium = switched, the number of processors that can use the switch at once.', {
    max: 1_000_000,
  }),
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

/**
 * Reads a table with a line for each measurement: processors, throughput. Lines that begin with a letter or # are headings.
 * @throws Error that names the line
 */
export function readMeasurements({ name, text }: { readonly name: string; readonly text: string }): Measurement[] {
  const lines = text.split(/\r?\n/).map((line, i) => ({ line: line.trim(), number: i + 1 }))
  const measurements = lines
    .filter(({ line }) => line !== '' && !/^["#a-z]/i.test(line))
    .map(({ line, number }) => {
      const [processors = NaN, throughput = NaN, ...more] = line.split(/[\s,;]+/).map(Number)
      if (processors > 0 && throughput > 0 && more.length === 0) return { processors, throughput }
      throw new Error(
        `${name}, line ${number}: "${line}": expected a number of processors and their throughput, such as "16, 950.5"`,
      )
    })
  const sizes = new Set(measurements.map(({ processors }) => processors)).size
  if (sizes >= 3) return measurements
  throw new Error(`${name}: ${sizes} distinct processor counts: expected at least 3, as the law has three parameters`)
}
