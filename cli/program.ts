/**
 * The `meanwhile` command. `main.ts` calls `run-command.ts`, which parses the arguments with the program built here,
 * and turns errors into messages and exit codes. In a checkout, `rebuild.ts` first compiles changed sources.
 * Each command has a file under `commands/`, here or in an extension, whose `add...` function declares its options and help. All these files are
 * loaded at every start, so they import heavy modules with `await import`, inside the action.
 * `options/` has what several commands accept, and `terminal/` how they print. The computing is done in experiments/
 * and analysis/.
 * @module
 */
import { type Command as PlainCommand, Help } from 'commander'
import { askForConsent } from '../analysis/pack/consent.ts'
import { outputWarnings } from '../analysis/write-guard.ts'
import type { FileListener } from '../models/framework/parameters/data/input-texts.ts'
import { Command } from './options/command.ts'
import { packageVersion } from '../models/framework/package-root.ts'
import { addBest } from './commands/study/best.ts'
import { addChart } from './commands/results/chart.ts'
import { addCheck } from './commands/results/check.ts'
import { addCompare } from './commands/results/compare.ts'
import { addCompletion } from './commands/models/completion.ts'
import { addContrast } from './commands/results/contrast.ts'
import { addDescribe } from './commands/models/describe.ts'
import { addExtend } from './commands/study/extend.ts'
import { addExport } from './commands/results/export.ts'
import { addFit } from './commands/fit/fit.ts'
import { addInit } from './commands/models/init.ts'
import { addLint } from './commands/study/lint.ts'
import { addList } from './commands/models/list.ts'
import { addLongRun } from './commands/run/long-run.ts'
import { addMerge } from './commands/study/merge.ts'
import { addMethods } from './commands/results/methods.ts'
import { addNew } from './commands/models/new.ts'
import { addPack } from './commands/evidence/pack.ts'
import { addQuickstart } from './commands/study/quickstart.ts'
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
import { extensions } from '../extensions/index.ts'
import { printable, warn } from './terminal/terminal.ts'

const { addExplore } = extensions.explorer
const { addMeasure, addRepeatable } = extensions.code
const { addExplain, addLimit, addPlan } = extensions.capacity
const { addCalibrate, addImport } = extensions.import
const { addRare } = extensions.rare

/** The commands as `help --all` lists them. */
const groups = {
  'Models and studies': [
    addList,
    addDescribe,
    addRun,
    addSweep,
    addExplore,
    addLint,
    addExtend,
    addQuickstart,
    addWorker,
    addMerge,
  ],
  'Questions about a system': [addLimit, addPlan, addCalibrate, addBest, addExplain, addRare, addWarmUp, addLongRun],
  Results: [addChart, addCheck, addCompare, addReport, addMethods, addContrast, addSql, addExport],
  Trust: [addValidate, addWhy, addRerun, addRepeatable, addPack, addReproduce],
  'Your own models and data': [addInit, addNew, addImport, addFit, addMeasure, addCompletion],
}

/** The commands that most people need, which `--help` lists, each with a one-line description. */
export const common: Readonly<Record<string, string>> = {
  list: 'list the models and the bundled studies',
  describe: 'show the parameters and metrics of a model or part',
  run: 'simulate one setting, and print its metrics',
  sweep: 'run a study, and write CSV files and charts',
  explore: 'watch and change a system in the browser',
  limit: 'find the highest load that meets an objective',
  plan: 'find the bottleneck under a load, and the size each part needs',
  calibrate: 'find unknown parameters from a load test or a log',
  explain: 'show how one run became overloaded, or where its time went',
  chart: 'redraw the charts of a study, for a paper',
  check: 'check the claims of a study against its results',
  compare: 'test whether two versions give different results',
  methods: 'write the methods paragraph of a paper',
  export: 'write the runs or their requests for other programs',
  validate: 'compare the models with theory and papers',
  pack: 'put results, studies and code into one artifact',
  reproduce: 'repeat the runs of results or of an artifact, and compare',
  init: 'start a project for your own models and studies',
}

/** What people call some commands elsewhere. */
const otherNames: Readonly<Record<string, string>> = { plot: 'chart', draw: 'chart', simulate: 'run', search: 'list' }

/** The command with all its subcommands. Each loads what it needs when it is called, so that `list` stays quick. */
export function makeProgram(): Command {
  let showsAll = false
  const program = new Command('meanwhile')
    .description(
      'Discrete-event simulation of distributed systems: validated models, reproducible sweeps, CSV and charts.',
    )
    .version(packageVersion())
    .option('--trust', 'with any command: run the code of a received pack without asking')
    .hook('preAction', setUpConsent)
    .hook('preAction', () => outputWarnings().forEach(warn))
    .showHelpAfterError('(add --help for usage and examples)')
    .configureHelp({
      styleDescriptionText: (text) => text.replace(' (default: [])', ''),
      subcommandTerm: (command) => command.name(),
      subcommandDescription: (command) => (showsAll ? undefined : common[command.name()]) ?? command.description(),
      formatHelp(command, helper) {
        if (command.parent === null && !showsAll)
          helper.visibleCommands = ({ commands }) => commands.filter((one) => one.name() in common)
        return Help.prototype.formatHelp.call(helper, command, helper)
      },
    })
    .configureOutput({ outputError: (text, write) => write(printable(withOtherName(text))) })
    .exitOverride()
    .addHelpText('after', () => (showsAll ? '' : '\nAll commands: meanwhile help --all'))
    .examples([
      ['meanwhile run queueing/mmc --set servers=12', 'simulate one setting'],
      ['meanwhile sweep queueing/mmc', 'run a study'],
      ['meanwhile help sweep', 'options and examples'],
    ])
    .addHelpText(
      'after',
      'Exit codes: 0 all good, 1 invalid usage or input, 2 some runs failed or a\nverdict is undecided, 3 a claim ' +
        'disagrees or a comparison found a change, 4 a\ncomparison is inconclusive, 130 interrupted (finished runs ' +
        'are saved).\nMEANWHILE_DEBUG=1 prints stack traces. NO_COLOR=1 disables colours.',
    )
  for (const [group, commands] of Object.entries(groups)) {
    program.commandsGroup(`${group}:`)
    for (const add of commands) add(program)
  }
  program
    .commandsGroup('Help:')
    .command('help')
    .description('show the options and examples of a command')
    .argument('[command...]')
    .option('--all', 'list all commands')
    .action(async (words: string[], { all = false }: { all?: boolean }) => {
      showsAll = all
      const isKnown = words.length === 0 || program.commands.some((one) => one.name() === words[0])
      await program.parseAsync(isKnown ? [...words, '--help'] : words.slice(0, 1), { from: 'user' })
    })
  return withFileWarnings(program).hook('postAction', keepSchemaFresh)
}

/** No command knows whether it will load the code of a pack: the loaders ask. */
function setUpConsent(program: PlainCommand): void {
  askForConsent(async (notice) => {
    if (program.opts<{ trust?: true }>().trust) return true
    const { askAtTerminal } = await import('./terminal/question.ts')
    return /^\s*y(es)?\s*$/i.test((await askAtTerminal(`${notice}\nRun it? [y/N] `)) ?? '')
  })
}

function withOtherName(error: string): string {
  const [line, name = ''] = /^error: unknown command '(.*)'/.exec(error) ?? []
  return Object.hasOwn(otherNames, name) ? `${line}\n(Did you mean ${otherNames[name]}?)\n` : error
}

/** Makes each command warn, at its end, about data that it skipped in its input files. */
function withFileWarnings(program: Command): Command {
  let listener: FileListener
  return program
    .hook('preAction', async () => {
      listener = (await import('../models/framework/parameters/data/input-texts.ts')).listenToFiles()
    })
    .hook('postAction', () => {
      listener.stop()
      listener.take().forEach(warn)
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
