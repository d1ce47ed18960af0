import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { importClosure } from '../models/catalogue/import-closure.ts'

/** What a command loads first, by what it does. Each group has what the ones before it lack. */
const beforeParts = {
  // First, so that a worker thread loads nothing of the command line.
  registry: ['models/catalogue/registry.js', 'experiments/package-root.js'],
  commands: [
    'cli/run-command.js',
    'models/catalogue/facts-index.js',
    'experiments/study/files/bundled.js',
    'experiments/study/files/editor-schema.js',
  ],
  models: ['models/definition.js', 'models/simulate.js'],
  workers: [
    'experiments/run/executor/execute-run.js',
    'experiments/run/executor/memory-meter.js',
    'experiments/run/executor/run-clock.js',
    'models/parts/kinds.js',
  ],
  // Estimates need the moments too: with the studies, they would make every run load the schema and zod.
  runs: [
    'experiments/study/files/named-model.js',
    'analysis/statistics/moments.js',
    'cli/commands/run/remarks.js',
    'cli/commands/run/watched-run.js',
  ],
}
const afterParts = {
  studies: [
    'experiments/study/files/load-study.js',
    'experiments/study/doubts.js',
    'experiments/inputs/user-model/know-system.js',
    'models/systems/parts/drawing.js',
    'models/catalogue/facts.js',
  ],
  // Apart from the studies, so that a run to its first event loads no solver.
  formulas: ['experiments/study/design/formulas.js', 'experiments/study/design/formula-words.js'],
  answers: ['cli/commands/models/describe-formulas.js'],
  boxes: ['runtime/box/code-kind.js'],
  parts: ['models/parts/index.js'],
  results: [
    'experiments/run/executor/threads.js',
    'experiments/run/sweep/run-study.js',
    'experiments/run/sweep/findings.js',
    'cli/commands/run/run-output.js',
    'cli/commands/run/where-time-goes.js',
  ],
  sweeps: [
    'experiments/run/precision/files/allocation.js',
    'cli/commands/study/own-folder.js',
    'cli/commands/study/sweep-report.js',
  ],
  charts: ['analysis/chart/files/draw-charts.js'],
}

/** What pages import of us, bundled models with their parts among it, and so bundlers take apart from all that only Node has. */
export const pageEntries = [
  'analysis/index.js',
  'models/run-model.js',
  'models/parts/index.js',
  'experiments/api/on-page.js',
  'experiments/inputs/topology/index.js',
  // Loaded with the first chart.
  'analysis/chart/draw-chart.js',
  // Loaded with the first study that has control variates.
  'experiments/study/controls.js',
]

/**
 * The modules of each group, by its name. A group is whole with those before it: none of its modules imports one of a later
 * group, so that all begin in the same order as apart.
 * @param isAlone whether a file is in no group
 */
export function groupMembers(root: string, isAlone: (file: string) => boolean): Map<string, string[]> {
  const needs = (entries: readonly string[]): string[] => importClosure(entries.map((entry) => join(root, entry))).files
  const pages = new Set(needs(pageEntries))
  const groups = new Map<string, string[]>()
  const taken = new Set<string>()
  const add = (name: string, files: readonly string[]): void => {
    const left = files.filter((file) => !taken.has(file) && !isAlone(file))
    for (const file of left) taken.add(file)
    // What pages need too is apart from what only Node has.
    groups.set(
      name,
      left.filter((file) => pages.has(file)),
    )
    groups.set(
      `${name}-in-node`,
      left.filter((file) => !pages.has(file)),
    )
  }
  for (const [name, entries] of Object.entries(beforeParts)) add(name, needs(entries))
  // Each kind of part has a group, and what two of them, or one and the studies, have in common comes before.
  const kinds = readdirSync(join(root, 'models', 'parts'))
    .filter((name) => existsSync(join(root, 'models', 'parts', name, 'part.js')))
    .map((name) => [name, needs([`models/parts/${name}/part.js`])] as const)
  const uses = [...kinds.flatMap(([, files]) => files), ...needs(afterParts.studies)].sort()
  add('systems', [
    ...new Set([...needs(['models/systems/system.js']), ...uses.filter((file, i) => file === uses[i + 1])]),
  ])
  for (const [name, files] of kinds) add(`part-${name}`, files)
  for (const [name, entries] of Object.entries(afterParts)) add(name, needs(entries))
  return new Map([...groups].filter(([, members]) => members.length > 0))
}
