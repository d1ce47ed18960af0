/**
 * Are the models right away from their defaults? Checks random settings against relations that need no known answer.
 * - settings.ts draws from the declared parameters, so that every pair of choices occurs.
 * - relations.ts has the relations of one setting, and effects.ts checks the warnings about ineffective parameters.
 *   scaling.ts and compare.ts serve them, and check.ts runs them.
 * - subjects.ts and balances.ts have what is known of the five main models. All others get the relations that need
 *   no such knowledge.
 * - exemptions.ts says where a relation does not apply, and why.
 *
 * It leaves out faults, and the levels of a network, which bench/properties/networks compares.
 * @module
 */
import { listModels, loadModel } from '../../../models/framework/catalogue/registry.ts'
import { countOf, matching, runProgram } from '../../program.ts'
import { checkModel, relationNames } from './check.ts'
import { mainModels } from './subjects.ts'

const usage = `npm run bench -- relations [--seed 1] [--settings 500] [--others 3] [--filter chord] [--relations theory,conservation]
Holds seeded random settings of each main model, and a few of every other, to relations that need no known answer. Ends
with 1 if one is broken.
Relations: ${relationNames.join(', ')}.`

const defaults = { seed: '1', settings: '500', others: '3', filter: '', relations: relationNames.join() }
/** The breaches of one relation that are printed. */
const mostShown = 40

await runProgram(usage, defaults, async (options) => {
  const asked = options.relations.split(',').map((name) => {
    const relation = relationNames.find((one) => one === name)
    if (relation === undefined) throw new Error(`There is no relation "${name}".`)
    return relation
  })
  const counts = { main: countOf('settings', options.settings, 0), others: countOf('others', options.others, 0) }
  let breaches = 0
  for (const { name } of matching(await listModels(), options.filter)) {
    const isMain = name in mainModels
    const count = isMain ? counts.main : counts.others
    if (count === 0) continue
    const { outcomes, settings } = checkModel(await loadModel(name), options.seed, count, asked)
    const pairs = `; pairs of choices: ${settings.missing.length} left out, ${settings.refused.length} refused`
    console.log(`${name}: ${count} settings${isMain ? pairs : ''}`)
    for (const [relation, { applied, breaches: found, reasons }] of outcomes) {
      breaches += found.length
      if (!isMain && found.length === 0) continue
      console.log(`  ${relation}: ${found.length} breaches on ${applied} settings`)
      for (const [reason, times] of reasons) console.log(`    not on ${times}: ${reason}`)
      for (const breach of found.slice(0, mostShown)) console.log(`    BREACH ${breach}`)
    }
  }
  console.log(`${breaches} breaches`)
  if (breaches > 0) process.exitCode = 1
})
