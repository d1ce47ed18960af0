/**
 * Does a run with the default window measure what its study describes? Checks random loads and faults against relations
 * that need no known answer.
 * - subjects.ts draws a setting, and writes it as a study of a main model or of a system.
 * - observe.ts makes one run with a record of its requests, or compares the answers of whole studies by their intervals.
 * - relations.ts has the relations, and where each has no meaning. check.ts makes one case.
 *
 * It leaves out stated windows, retries, and whatever adapts to the load.
 * @module
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { countOf, runProgram } from '../../program.ts'
import { range } from '../hosts/setting.ts'
import { checkCase, pairs } from './check.ts'
import { relations } from './relations.ts'

const usage = `npm run bench -- runs [--seed 1] [--cases 2000] [--only 3,7]
Checks the default runs of seeded random loads and faults against relations that need no known answer. With --only it
repeats those cases, prints their studies and keeps their logs. Ends with 1 if a relation is broken or a study is refused.`

const print = (study: object): void => console.log(JSON.stringify(study))

await runProgram(usage, { seed: '1', cases: '2000', only: undefined }, async (options) => {
  const only = options.only?.split(',').map((text) => countOf('only', text, 0))
  const numbers = only ?? range(countOf('cases', options.cases))
  const folder = mkdtempSync(join(tmpdir(), 'runs-'))
  const broken: number[] = []
  for (const number of numbers) {
    const breaches = await checkCase(options.seed, number, folder, only && print)
    for (const breach of breaches.slice(0, 3)) console.log(breach)
    if (breaches.length > 0) broken.push(number)
  }
  if (only === undefined) rmSync(folder, { recursive: true })
  for (const [name, { statement }] of Object.entries(relations)) {
    const countIn = (some: number[]): number => some.filter((one) => pairs[one % pairs.length]!.name === name).length
    console.log(`${countIn(broken)} of ${countIn(numbers)} cases break "${name}": ${statement}`)
  }
  if (broken.length > 0) process.exitCode = 1
})
