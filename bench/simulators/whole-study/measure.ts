import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from '#csv-parse'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { packageRoot } from '../../../models/framework/package-root.ts'
import { timeCommand } from '../../fresh-process.ts'
import { python } from '../peers/peers.ts'
import { inTurn, NotInstalled } from '../../target.ts'

const here = join(packageRoot, 'bench/simulators/whole-study')
/** So far apart may two means of ten runs be that had other random numbers: near full load their intervals are ±13 %. */
const nearness = 0.2

/** What one command took and found. */
export interface Took {
  /** Seconds from the command to its end. */
  readonly wall: number
  /** Seconds of all processors together. */
  readonly cpu: number
  /** Mean waits by arrival rate, s. */
  readonly waits: ReadonlyMap<number, number>
}

/** Times a command. It must write the files `chart` and `table`; `mean` names the table's column of mean waits. */
function time(command: (folder: string) => string[], chart: string, table: string, mean: string): Took {
  using scratch = scratchFolder('whole-study')
  const folder = scratch.path
  const { wall, cpu, output } = timeCommand(command(folder))
  if (!existsSync(join(folder, chart))) throw new Error(output)
  const rows: Record<string, string>[] = parse(readFileSync(join(folder, table)), { columns: true })
  const waits = rows.filter(({ metric = 'meanWait' }) => metric === 'meanWait')
  return { wall, cpu, waits: new Map(waits.map((row) => [Number(row['arrivalRate']), Number(row[mean])])) }
}

const sweep = [process.execPath, join(packageRoot, 'dist/cli/main.js'), 'sweep', join(here, 'mmc.yaml'), '--out']
const ourStudy = (): Took =>
  time((folder) => [...sweep, join(folder, 'out')], 'out/charts/wait.svg', 'out/summary.csv', 'estimate')
/** The median of three: a few busy seconds of the machine can double this time, but hardly change SimPy's minute. */
const ownMedian = (): Took => [ourStudy(), ourStudy(), ourStudy()].sort((a, b) => a.wall - b.wall)[1]!
const simPy = (): Took =>
  time((folder) => [python, join(here, 'mmc_study.py'), folder], 'wait.svg', 'summary.csv', 'meanWait')

/** @throws NotInstalled when a package of the program for SimPy is missing */
export function requireSimPy(): void {
  if (spawnSync(python, ['-c', 'import simpy, numpy, matplotlib']).status !== 0)
    throw new NotInstalled('python3-simpy3, python3-numpy and python3-matplotlib')
}

/**
 * Runs the study here and with SimPy, each on all cores. Which comes first depends on the round.
 * @throws when they do not find the same waits
 */
export function measureStudy(round: number): [own: Took, simPy: Took] {
  const both = inTurn(round, ownMedian, simPy)
  const [{ waits }, { waits: theirs }] = both
  const apart = [...waits].filter(([rate, wait]) => !(Math.abs(theirs.get(rate)! / wait - 1) < nearness))
  if (apart.length > 0)
    throw new Error(`The waits differ at arrival rates of ${apart.map(([rate]) => rate).join(', ')}.`)
  return both
}
