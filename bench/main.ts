/**
 * `npm run bench`: measures the workloads of the engine (workloads/, measure.ts), then the speed targets (targets/).
 * With `--compare`, it measures the workloads against another revision (compare/). Each measurement has a fresh
 * process.
 * The other programs here stand alone, and share program.ts for their options. README.md has the results.
 * @module
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { packageRoot } from '../models/catalogue/package-root.ts'
import { compareWith } from './compare/compare.ts'
import { runFresh } from './fresh-process.ts'
import { machine, writeFigures } from './machine.ts'
import type { Result } from './measure.ts'
import { countOf, matching, runProgram } from './program.ts'
import { adversarial, header, row } from './table.ts'
import { measureTargets, type Outcome, ROUNDS } from './targets/measure.ts'
import { allMet, report, writePages } from './targets/report.ts'
import type { Target } from './targets/target.ts'
import { targets } from './targets/targets.ts'
import { allWorkloads } from './workloads/groups.ts'
import type { Workload } from './workloads/workload.ts'

/** Kept out of git: figures of another machine, or of this one on another day, prove nothing. */
const FILE = 'bench/baseline.local.json'

/** What two runs must share to be shown side by side. */
const kind = ({ node, arch, cpu, cores }: typeof machine): string => [node, arch, cpu, cores].join()

/** Adds the figures to the baseline, replacing those of the same benchmarks; returns its path from the root. */
function saveBaseline(results: readonly Result[]): string {
  const fresh = new Set(results.map(({ name }) => name))
  const kept = (readBaseline() ?? []).filter(({ name }) => !fresh.has(name))
  writeFigures(join(packageRoot, FILE), { results: [...kept, ...results] })
  return FILE
}

/** Figures saved before on the same kind of machine and version of Node; undefined when there are none. */
function readBaseline(): Result[] | undefined {
  const path = join(packageRoot, FILE)
  if (!existsSync(path)) return undefined
  const baseline = JSON.parse(readFileSync(path, 'utf8')) as { machine: typeof machine; results: Result[] }
  return kind(baseline.machine) === kind(machine) ? baseline.results : undefined
}

const USAGE = `Usage: npm run bench -- [--filter TEXT] [--rounds N] [--json FILE] [--targets [--write] | --save | --compare REV]

Measures the core: operations per second of user CPU time, median over rounds; each benchmark in a fresh process.
Then measures the project's targets for speed, and ends with 1 if one is missed.

  --filter TEXT   only benchmarks whose name contains TEXT
  --rounds N      rounds of each benchmark, default 9, of most targets ${ROUNDS}; with --compare, pairs of processes, default 10
  --json FILE     write the figures there too
  --targets       only the targets
  --write         with --targets: put the figures into bench/README.md and README.md
  --save          keep the figures as baseline, which later runs on this machine are shown against
  --compare REV   compare the working tree with a git revision: faster, slower or no difference; ends with 1 if slower
  --list          names of the benchmarks`

function measureAll(workloads: readonly Workload[], rounds: number): Result[] {
  if (workloads.length === 0) return []
  const baseline = readBaseline()
  console.log(header(baseline !== undefined))
  return workloads.map(({ name }) => {
    const result = runFresh<Result>('measure.js', [name, String(rounds)])
    const before = baseline?.find((earlier) => earlier.name === name)
    console.log(row(result, before))
    return result
  })
}

function measureAndJudge(chosen: readonly Target[], rounds: number | undefined): Outcome[] {
  if (chosen.length === 0) return []
  const outcomes = measureTargets(chosen, rounds, (round, of) => console.error(`Targets: round ${round + 1} of ${of}`))
  console.log(`\n${report(outcomes)}`)
  if (!allMet(outcomes)) process.exitCode = 1
  return outcomes
}

const defaults = {
  filter: '',
  rounds: undefined,
  json: undefined,
  targets: false,
  write: false,
  save: false,
  compare: undefined,
  list: false,
} as const

await runProgram(USAGE, defaults, async ({ filter, json, write, save, compare, list, ...given }) => {
  const rounds = given.rounds === undefined ? undefined : countOf('rounds', given.rounds)
  if ([given.targets, save, compare !== undefined].filter(Boolean).length > 1) {
    throw new Error('--targets, --save and --compare exclude each other.')
  }
  if (write && !given.targets) throw new Error('--write needs --targets.')
  const core = given.targets ? [] : await allWorkloads()
  const chosen = new Set(matching([...core, ...(save || compare !== undefined ? [] : targets)], filter))
  if (list) return console.log([...new Set([...chosen].map(({ name }) => name))].join('\n'))
  const workloads = core.filter((workload) => chosen.has(workload))
  if (compare === undefined) {
    const results = measureAll(workloads, rounds ?? 9)
    for (const line of adversarial(results)) console.log(line)
    if (save) console.log(`\nBaseline written to ${saveBaseline(results)}`)
    const outcomes = measureAndJudge(
      targets.filter((target) => chosen.has(target)),
      rounds,
    )
    if (write) writePages(packageRoot, targets, outcomes)
    writeFigures(json, { results, targets: outcomes })
  } else {
    const comparisons = compareWith(packageRoot, compare, workloads, rounds ?? 10)
    if (comparisons.some(({ verdict }) => verdict === 'slower')) process.exitCode = 1
    writeFigures(json, { base: compare, comparisons })
  }
})
