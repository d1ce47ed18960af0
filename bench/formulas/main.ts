import { sampleQuantile } from '../../analysis/statistics/sample-quantile.ts'
import { resolveParameters } from '../../models/contract/resolve.ts'
import { system } from '../../models/parts/index.ts'
import { solveSystem } from '../../models/shared/solver/solve.ts'
import { countOf, runProgram } from '../program.ts'
import { agrees, confidence, header, lineOf, type Pair, row } from './agreement.ts'
import { bundledSystems, compareStudy } from './bundled.ts'
import { drawSystem } from './random-system.ts'
import { simulatedPairs } from './simulated.ts'

const USAGE = `Usage: npm run bench:formulas -- [--systems N] [--seed TEXT] [--misses]

Compares the answers by formula with simulation: at every design point of every bundled system, and for N random systems, default 200,
in about five minutes. The stated errors were fitted with the seed "fit"; the default is "check". --misses lists the values of random
systems outside their stated error. Ends with 1 if a value of a bundled system is outside it, or more than 5 % of the approximate
values of random systems of any kind.`

const requestsOfRun = 15_000
const leastShare = 0.95

await runProgram(USAGE, { systems: '200', seed: 'check', misses: false }, async (options) => {
  const count = countOf('systems', options.systems, 0)
  console.log(`A value agrees if its stated error overlaps the ${100 * confidence} % interval of the simulation.`)
  console.log('Errors are those of the values that the simulation knows to 2 % (precise).')
  const bundled: Awaited<ReturnType<typeof compareStudy>>[] = []
  for (const name of bundledSystems()) bundled.push(await compareStudy(name))
  const sum = (of: (study: (typeof bundled)[number]) => number): number =>
    bundled.reduce((total, study) => total + of(study), 0)
  console.log(
    `\nBundled systems: ${sum(({ answered }) => Number(answered > 0))} of ${sum(({ points }) => Number(points > 0))} have values by formula, ` +
      `at ${sum(({ answered }) => answered)} of ${sum(({ points }) => points)} design points.\n`,
  )
  const pairs = bundled.flatMap((study) => study.pairs)
  report(pairs, true)
  if (!pairs.every((pair) => agrees(pair))) process.exitCode = 1
  if (count > 0) compareRandom(count, options.seed, options.misses)
})

function compareRandom(count: number, seed: string, listsMisses: boolean): void {
  const pairs: Pair[] = []
  const times: number[] = []
  let withLatency = 0
  for (let i = 0; i < count; i++) {
    const name = `${seed}/${i}`
    const { parts, gap, think } = drawSystem(name)
    const model = system({ name: 'bench/random', title: 'A random system', parts })
    const { resolved } = resolveParameters(model, {})
    const before = process.cpuUsage()
    const formulas = solveSystem(model, resolved)!
    times.push(process.cpuUsage(before).user / 1000)
    if (formulas.values['clients.meanLatency'] !== undefined) withLatency++
    if (Object.keys(formulas.values).length === 0) continue
    const warmUp = 3000 * gap + 10 * think
    const setting = { system: name, point: '', model, parameters: {}, warmUp, horizon: warmUp + requestsOfRun * gap }
    for (const pair of simulatedPairs(setting, formulas)) pairs.push(pair)
  }
  const [median, most, worst] = [0.5, 0.9, 1].map((level) => sampleQuantile(times, level).toFixed(1))
  console.log(`\nRandom systems: ${withLatency} of ${count} have a latency by formula.`)
  console.log(`CPU time of a solution: median ${median} ms, 90 % ${most} ms, worst ${worst} ms.\n`)
  if (!report(pairs, listsMisses)) process.exitCode = 1
}

/** @returns whether enough of the approximate values of each kind agree */
function report(pairs: readonly Pair[], listsMisses: boolean): boolean {
  const approximate = pairs.filter(({ formula }) => !formula.isExact)
  const named = (metric: string): Pair[] => approximate.filter((pair) => pair.metric.endsWith(`.${metric}`))
  const groups = ['meanLatency', 'p99Latency', 'throughput', 'utilisation', 'meanWait'].map(
    (metric) => [metric, named(metric)] as const,
  )
  const methods = [...new Set(named('meanLatency').map(({ formula }) => formula.method))].toSorted()
  const rows = [
    ...row(
      'exact',
      pairs.filter(({ formula }) => formula.isExact),
    ),
    ...row('approximate', approximate),
    ...groups.flatMap(([metric, some]) => row(`\`${metric}\``, some)),
    ...methods.flatMap((method) =>
      row(
        `\`meanLatency\` by ${method}`,
        named('meanLatency').filter(({ formula }) => formula.method === method),
      ),
    ),
  ]
  console.log([header, ...rows].join('\n'))
  if (listsMisses) for (const pair of pairs) if (!agrees(pair)) console.log(`Outside: ${lineOf(pair)}`)
  return groups.every(([, some]) => some.filter((pair) => agrees(pair)).length >= leastShare * some.length)
}
