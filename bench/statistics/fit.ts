import { type Candidate, candidates, continuous, counting } from '../../analysis/fit/choose-law.ts'
import { recordingOf } from '../../analysis/fit/recorded.ts'
import { type Ends, makeSample, type Sample } from '../../analysis/fit/sample.ts'
import { incompleteGamma } from '../../analysis/statistics/special-functions.ts'
import { parseLaw, Simulation } from '../../engine/index.ts'
import { fixedPercent } from '../../models/framework/values/numbers.ts'

/**
 * `npm run bench -- fit [SAMPLES]`: in how many samples of 1000 values `meanwhile fit` finds the law that they were drawn
 * from, with its parameters. Ends with code 1 when that is less than 95 % for one of the laws.
 */

const samples = Number(process.argv[2] ?? 400)
const size = 1000
const least = 0.95
/** Parameters count as found while the true ones are in the 99.9 % region around them. */
const confidence = 0.999

/** Laws as studies write them, in seconds, with the ends that the user knows. */
const cases: readonly (readonly [law: string, ends?: Ends])[] = [
  ['exponential(0.01)'],
  ['erlang(2, 0.01)'],
  ['erlang(4, 0.01)'],
  ['gamma(0.5, 0.01)'],
  ['gamma(2.5, 0.01)'],
  ['lognormal(0.01, 0.5)'],
  ['lognormal(0.01, 1)'],
  ['lognormal(0.01, 3)'],
  ['weibull(0.5, 0.01)'],
  ['weibull(0.7, 0.01)'],
  ['weibull(1.5, 0.01)'],
  ['weibull(3, 0.01)'],
  ['hyperexponential(0.01, 1.5)'],
  ['hyperexponential(0.01, 2)'],
  ['hyperexponential(0.01, 4)'],
  ['pareto(1.5, 0.001)'],
  ['pareto(2.5, 0.001)'],
  ['normal(0, 1)'],
  ['normal(100, 15)'],
  ['uniform(0.001, 0.003)'],
  ['uniform(0, 1)', [0, 1]],
  ['triangular(0.001, 0.002, 0.007)'],
  ['triangular(0.01, 0.03, 0.05)'],
  ['beta(2, 5, 0, 1)', [0, 1]],
  ['beta(0.5, 0.5, 0, 1)', [0, 1]],
  ['beta(2, 5, 0.01, 0.05)'],
  ['beta(2, 2, 0.01, 0.05)'],
  ['geometric(0.2)'],
  ['poisson(4)'],
  ['poisson(40)'],
  ['zipf(100, 1.1)'],
]

/**
 * Degrees of freedom of the likelihood-ratio test of the true parameters; the default is `family.estimated`. A bound
 * that is estimated by the smallest or largest value counts double.
 */
const degrees: Readonly<Record<string, number>> = {
  exponential: 1,
  geometric: 1,
  poisson: 1,
  zipf: 1,
  uniform: 4,
  pareto: 3,
}

function isAsDrawn({ family, law }: Candidate, name: string, drawn: readonly number[], sample: Sample): boolean {
  if (family.name !== name) return false
  if (family.name === 'erlang' && law[0] !== drawn[0]) return false
  const ratio = 2 * (family.logLikelihood(law, sample) - family.logLikelihood(drawn, sample))
  const free =
    family.name === 'erlang' ? 1 : sample.ends === undefined ? (degrees[name] ?? family.estimated) : family.estimated
  return free === 0 || incompleteGamma(free / 2, ratio / 2) <= confidence
}

/** For each distribution, by name: the number of samples in which it was found, and the number of all samples. */
const totals = new Map<string, { found: number; all: number }>()
for (const [text, ends] of cases) {
  const law = parseLaw(text, Number)
  const drawn = /\((.*)\)/.exec(text)![1]!.split(',').map(Number)
  const others = new Map<string, number>()
  let found = 0
  for (let i = 0; i < samples; i++) {
    const stream = new Simulation({ seed: `fit/${i}` }).stream(text)
    const values = Float64Array.from({ length: size }, () => law.sample(stream))
    const sample = makeSample(recordingOf(values).prepare(values), ends)
    const families = values.every(Number.isInteger) ? [...counting, ...continuous] : continuous
    const [best] = candidates(families, sample) as [Candidate]
    if (isAsDrawn(best, law.name, drawn, sample)) found++
    else others.set(best.family.name, (others.get(best.family.name) ?? 0) + 1)
  }
  const total = totals.get(law.name) ?? { found: 0, all: 0 }
  totals.set(law.name, { found: total.found + found, all: total.all + samples })
  const instead = [...others].sort(([, a], [, b]) => b - a).map(([name, count]) => `${name} ${count}`)
  console.log(`${text.padEnd(34)} ${fixedPercent(found / samples).padStart(7)}  ${instead.join(', ')}`)
}
console.log()
for (const [name, { found, all }] of totals) {
  console.log(`${name.padEnd(34)} ${fixedPercent(found / all).padStart(7)}`)
  if (found / all < least) process.exitCode = 1
}
