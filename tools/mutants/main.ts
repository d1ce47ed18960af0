/**
 * Mutation testing of models. mutations.ts lists the possible changes, sample.ts draws some, and changed-model.ts
 * compiles them. trial.ts has a child process (trial-process.ts) run the tests and claims of each mutant, and report.ts
 * lists the survivors, apart from those in equivalent.yaml. kept.ts stores results, so that a run can resume.
 * core.ts tries mutants of code that has no claims, such as the engine, against its tests.
 * @module
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { packageRoot } from '../../models/framework/package-root.ts'
import { shortHash } from '../../models/framework/values/hash.ts'
import { listModels, loadedFrom } from '../../models/framework/catalogue/registry.ts'
import { countOf, runProgram } from '../../bench/program.ts'
import { moduleOf } from './changed-model.ts'
import { core, coreTrial } from './core.ts'
import { Kept } from './kept.ts'
import { outdatedOf, readEquivalent, type Row, rowOf, tableOf, type Tried } from './report.ts'
import { filesOf, sampleOf } from './sample.ts'
import { type Trial, trialOf } from './trial.ts'

const USAGE = `Usage: npm run mutants -- (MODEL... | --all) [--count N] [--seed TEXT] [--json FILE]

Would anybody notice if a line of a model were wrong? Changes one place in its code at a time, N in all, default 30, drawn by the
seed; has its tests and then its claims look at each, and lists those that nobody notices.
In place of a model, name a subject of the core: ${[...core.keys()].join(', ')}.

  --all         every bundled model and part
  --json FILE   keep there what came of each change, so that the same command goes on after a break and tries only what is missing`

await runProgram(USAGE, { all: false, count: '30', seed: 'mutants', json: undefined }, async (values, named) => {
  const drawn = { count: countOf('count', values.count), seed: values.seed }
  if ((named.length === 0) !== values.all) throw new Error('Name some models, or give --all.')
  const models = values.all ? (await listModels()).map(({ name }) => name) : named
  const equivalent = readEquivalent(join(packageRoot, 'tools', 'mutants', 'equivalent.yaml'))
  const kept = new Kept(values.json)
  // A wrong name should not wait for the others.
  for (const model of models) if (!core.has(model)) loadedFrom(model)
  const rows: Row[] = []
  for (const model of models) {
    try {
      const row = rowOf(model, await tryModel(model, kept, drawn), equivalent)
      rows.push(row)
      for (const { file, line, change } of row.missed) console.log(`${file}:${line}  ${change}`)
    } catch (error) {
      console.error((error as Error).message)
      process.exitCode = 1
    }
  }
  for (const one of outdatedOf(equivalent))
    console.log(`equivalent.yaml: fix or remove this entry, which no longer matches a mutation: ${one}`)
  if (rows.length > 0) console.log(`\n${tableOf(rows)}`)
})

/** Tests the sampled mutants of a model, except those whose saved result still holds. */
async function tryModel(model: string, kept: Kept, drawn: { count: number; seed: string }): Promise<Tried[]> {
  const hash = (...texts: string[]): string => shortHash(JSON.stringify(texts), 16)
  const sources = hash(drawn.seed, ...filesOf(model).map((file) => readFileSync(join(packageRoot, file), 'utf8')))
  const subject = core.get(model)
  // The tests of the core are not hashed, so its survivors are always tried again.
  const whole = hash(subject ? String(Date.now()) : await moduleOf(model))
  const known = kept.known(model, { sources, whole })
  const tried: Tried[] = []
  let trial: Trial | undefined
  try {
    for (const [at, changed] of sampleOf(model, drawn).entries()) {
      const { file, line, change } = changed
      const noticed =
        known[at]?.noticed ?? (await (trial ??= await (subject ? coreTrial(subject) : trialOf(model))).try(changed))
      tried.push({ file, line, change, noticed })
    }
  } finally {
    trial?.end()
  }
  kept.keep(model, { sources, whole, tried })
  return tried
}
