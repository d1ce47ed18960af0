import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { scratchFolder } from '../../analysis/scratch-folder.ts'
import { packageRoot } from '../../experiments/package-root.ts'
import { median } from '../../analysis/statistics/sample-quantile.ts'

/**
 * `node dist/bench/whole-study/main.js [ROUNDS]`: the time from the command to the chart, of one study here and as a program for SimPy with
 * numpy, a pool of processes and matplotlib. Both use all cores; in each round both run, in turn. Ends with code 1 when both do not find
 * the same waits.
 */

const rounds = Number(process.argv[2] ?? 3)
const here = join(packageRoot, 'bench', 'whole-study')
/** Debian's packages belong to Debian's interpreter: python3-simpy3, python3-numpy and python3-matplotlib. */
const python = '/usr/bin/python3'
/** So far apart may two means of ten runs be that had other random numbers: near full load their intervals are ±13 %. */
const nearness = 0.2

interface Took {
  /** Seconds from the command to its end. */
  readonly wall: number
  /** Seconds of all processors together. */
  readonly cpu: number
  /** Mean waits by arrival rate, s. */
  readonly waits: ReadonlyMap<number, number>
}

/** @param chart @param table files that the command leaves in its folder */
function time(command: (folder: string) => string[], chart: string, table: string, mean: string): Took {
  using scratch = scratchFolder('whole-study')
  const folder = scratch.path
  // The shell knows what its children took, also those that they had.
  const script = 'TIMEFORMAT="%R %U %S"; time "$@" > "$0/output" 2>&1'
  const times = execFileSync('bash', ['-c', `{ ${script}; } 2>&1`, folder, ...command(folder)], { encoding: 'utf8' })
  if (!existsSync(join(folder, chart))) throw new Error(readFileSync(join(folder, 'output'), 'utf8'))
  const [wall, user, system] = times.trim().split(' ').map(Number) as [number, number, number]
  const rows: Record<string, string>[] = parse(readFileSync(join(folder, table)), { columns: true })
  const waits = rows.filter(({ metric = 'meanWait' }) => metric === 'meanWait')
  return {
    wall,
    cpu: user + system,
    waits: new Map(waits.map((row) => [Number(row['arrivalRate']), Number(row[mean])])),
  }
}

const sweep = [process.execPath, join(packageRoot, 'dist/cli/main.js'), 'sweep', join(here, 'mmc.yaml'), '--out']
const own = (): Took =>
  time((folder) => [...sweep, join(folder, 'out')], 'out/charts/wait.svg', 'out/summary.csv', 'estimate')
const simPy = (): Took =>
  time((folder) => [python, join(here, 'mmc_study.py'), folder], 'wait.svg', 'summary.csv', 'meanWait')

const took: [own: Took, simPy: Took][] = []
for (let round = 0; round < rounds; round++) {
  // Each begins in every other round.
  const first = round % 2 === 1 ? simPy() : undefined
  took.push([own(), first ?? simPy()])
}
for (const [what, of] of [
  ['from the command to the chart', (one: Took) => one.wall],
  ['of all processors together', (one: Took) => one.cpu],
] as const) {
  const [a, b] = [median(took.map(([one]) => of(one))), median(took.map(([, other]) => of(other)))]
  const ratio = median(took.map(([one, other]) => of(other) / of(one)))
  console.log(`${a.toFixed(1)} s against ${b.toFixed(1)} s with SimPy, ${ratio.toPrecision(3)} times: ${what}`)
}
const [{ waits }, { waits: theirs }] = took[0]!
const apart = [...waits].filter(([rate, wait]) => !(Math.abs(theirs.get(rate)! / wait - 1) < nearness))
if (apart.length > 0) {
  console.error(`The waits differ at arrival rates of ${apart.map(([rate]) => rate).join(', ')}.`)
  process.exitCode = 1
}
