import type { FileListener } from '../models/contract/data/input-texts.ts'
import { Command } from './options/command.ts'
import { packageVersion } from '../experiments/package-root.ts'
import { addBest } from './commands/study/best.ts'
import { addCalibrate } from './commands/fit/calibrate.ts'
import { addChart } from './commands/results/chart.ts'
import { addCheck } from './commands/results/check.ts'
import { addCompare } from './commands/results/compare.ts'
import { addCompletion } from './commands/explore/completion.ts'
import { addContrast } from './commands/results/contrast.ts'
import { addDescribe } from './commands/models/describe.ts'
import { addExplore } from './commands/explore/explore.ts'
import { addExtend } from './commands/study/extend.ts'
import { addExport } from './commands/results/export.ts'
import { addFit } from './commands/fit/fit.ts'
import { addInit } from './commands/models/init.ts'
import { addLimit } from './commands/run/limit.ts'
import { addPlan } from './commands/run/plan.ts'
import { addRare } from './commands/run/rare.ts'
import { addExplain } from './commands/run/explain.ts'
import { addLint } from './commands/study/lint.ts'
import { addList } from './commands/models/list.ts'
import { addLongRun } from './commands/run/long-run.ts'
import { addMeasure } from './commands/fit/measure.ts'
import { addMerge } from './commands/study/merge.ts'
import { addMethods } from './commands/results/methods.ts'
import { addNew } from './commands/models/new.ts'
import { addPack } from './commands/evidence/pack.ts'
import { addQuickstart } from './commands/study/quickstart.ts'
import { addRepeatable } from './commands/evidence/repeatable.ts'
import { addReproduce } from './commands/evidence/reproduce.ts'
import { addRerun } from './commands/evidence/rerun.ts'
import { addReport } from './commands/results/report.ts'
import { addRun } from './commands/run/run.ts'
import { addSql } from './commands/results/sql.ts'
import { addSweep } from './commands/study/sweep.ts'
import { addValidate } from './commands/models/validate.ts'
import { addWarmUp } from './commands/run/warm-up.ts'
import { addWhy } from './commands/evidence/why.ts'
import { addWorker } from './commands/study/worker.ts'
import { warn } from './terminal/terminal.ts'

/** The commands as the help lists them: first the five that a newcomer needs. */
const groups = {
  'Start here': [addList, addDescribe, addRun, addSweep, addExplore],
  Run: [addLimit, addPlan, addRare, addCalibrate, addExplain, addWarmUp, addLongRun, addQuickstart],
  Study: [addLint, addBest, addExtend, addWorker, addMerge],
  Results: [addChart, addReport, addMethods, addContrast, addSql, addExport],
  Evidence: [addValidate, addCheck, addCompare, addWhy, addRerun, addRepeatable, addPack, addReproduce],
  Project: [addInit, addNew, addFit, addMeasure, addCompletion],
}

/** The command with all its subcommands. Each loads what it needs when it is called, so that `list` stays quick. */
export function makeProgram(): Command {
  const program = new Command('meanwhile')
    .description(
      'Discrete-event simulation of distributed systems: validated models, reproducible sweeps, CSV and charts.',
    )
    .version(packageVersion())
    .showHelpAfterError('(add --help for usage and examples)')
    .configureHelp({ styleDescriptionText: (text) => text.replace(' (default: [])', '') })
    .exitOverride()
    .examples([
      ['meanwhile list', 'list the models and studies'],
      ['meanwhile run queueing/mmc --set servers=12', 'simulate one configuration'],
      ['meanwhile sweep queueing/mmc', 'run a study: CSV, summary, charts'],
      ['meanwhile validate', 'compare every model with theory and papers'],
    ])
    .addHelpText(
      'after',
      'Exit codes: 0 all good, 1 invalid usage or input, 2 some runs failed or a claim is undecided,\n3 a claim ' +
        'disagrees or a comparison found a change, 4 a comparison is inconclusive,\n130 interrupted (finished runs ' +
        'are saved).\nMEANWHILE_DEBUG=1 prints stack traces. NO_COLOR=1 disables colours.',
    )
  for (const [group, commands] of Object.entries(groups)) {
    program.commandsGroup(`${group}:`)
    for (const add of commands) add(program)
  }
  program.helpCommand('help [command]', 'show the options and examples of a command')
  return tellingOfFiles(program).hook('postAction', keepSchemaFresh)
}

/** Has each command warn at its end of what was left out of the files that it has read. */
function tellingOfFiles(program: Command): Command {
  let told: FileListener
  return program
    .hook('preAction', async () => {
      told = (await import('../models/contract/data/input-texts.ts')).listenToFiles()
    })
    .hook('postAction', () => {
      told.stop()
      told.take().forEach(warn)
    })
}

/** Editors complete the models of a project as they are now. */
async function keepSchemaFresh(): Promise<void> {
  const { isSchemaStale, writeSchema } = await import('../experiments/study/files/editor-schema.ts')
  const { projectOf } = await import('../experiments/inputs/user-model/register-model.ts')
  const project = projectOf('.')
  try {
    if (isSchemaStale(project)) await writeSchema(project)
  } catch {
    // What the command was to do is done; a project that cannot be written to keeps its old schema.
  }
}
