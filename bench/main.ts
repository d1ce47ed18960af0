import { packageRoot } from '../experiments/package-root.ts'
import { readBaseline, saveBaseline } from './baseline.ts'
import { compareWith } from './compare/compare.ts'
import { runFresh } from './fresh-process.ts'
import { writeFigures } from './machine.ts'
import type { Result } from './measure.ts'
import { countOf, matching, runProgram } from './program.ts'
import { adversarial, header, row } from './table.ts'
import { allWorkloads } from './workloads/groups.ts'
import type { Workload } from './workloads/workload.ts'

const USAGE = `Usage: npm run bench -- [--filter TEXT] [--rounds N] [--json FILE] [--save | --compare REV]

Measures the core: operations per second of user CPU time, median over rounds; each benchmark in a fresh process.

  --filter TEXT   only benchmarks whose name contains TEXT
  --rounds N      rounds of each benchmark, default 9; with --compare, pairs of processes, default 10
  --json FILE     write the figures there too
  --save          keep the figures as baseline, which later runs on this machine are shown against
  --compare REV   compare the working tree with a git revision: faster, slower or no difference; ends with 1 if slower
  --list          names of the benchmarks`

function measureAll(workloads: readonly Workload[], rounds: number): Result[] {
  const baseline = readBaseline()
  console.log(header(baseline !== undefined))
  return workloads.map(({ name }) => {
    const result = runFresh<Result>('measure.js', [name, String(rounds)])
    const before = baseline?.find((earlier) => earlier.name === name)
    console.log(row(result, before))
    return result
  })
}

const defaults = {
  filter: '',
  rounds: undefined,
  json: undefined,
  save: false,
  compare: undefined,
  list: false,
} as const

await runProgram(USAGE, defaults, async ({ filter, json, save, compare, list, ...given }) => {
  const rounds = countOf('rounds', given.rounds ?? (compare === undefined ? '9' : '10'))
  if (save && compare !== undefined) throw new Error('--save and --compare exclude each other.')
  const workloads = matching(await allWorkloads(), filter)
  if (list) return console.log(workloads.map(({ name }) => name).join('\n'))
  if (compare === undefined) {
    const results = measureAll(workloads, rounds)
    console.log(adversarial(results).join('\n'))
    if (save) console.log(`\nBaseline written to ${saveBaseline(results)}`)
    writeFigures(json, { results })
  } else {
    const comparisons = compareWith(packageRoot, compare, workloads, rounds)
    if (comparisons.some(({ verdict }) => verdict === 'slower')) process.exitCode = 1
    writeFigures(json, { base: compare, comparisons })
  }
})
