import { median } from '../../../analysis/statistics/sample-quantile.ts'
import { measureStudy, requireSimPy, type Took } from './measure.ts'

/**
 * `npm run bench -- whole-study [ROUNDS]`: the time from the command to the chart, of one study here and as a program for SimPy with
 * numpy, a pool of processes and matplotlib. Both use all cores; in each round both run, in turn. Ends with code 1 when both do not find
 * the same waits.
 */

const rounds = Number(process.argv[2] ?? 3)
requireSimPy()
const took = Array.from({ length: rounds }, (_, round) => measureStudy(round))
for (const [what, of] of [
  ['from the command to the chart', (one: Took) => one.wall],
  ['of all processors together', (one: Took) => one.cpu],
] as const) {
  const a = median(took.map(([one]) => of(one)))
  const b = median(took.map(([, other]) => of(other)))
  const ratio = median(took.map(([one, other]) => of(other) / of(one)))
  console.log(`${a.toFixed(1)} s against ${b.toFixed(1)} s with SimPy, ${ratio.toPrecision(3)} times: ${what}`)
}
