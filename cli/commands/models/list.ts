import type { Command } from '../../options/command.ts'
import { mainModels } from '../../../experiments/study/main-metrics.ts'
import { table, wrapped } from '../../terminal/table.ts'
import { exitCodes, print } from '../../terminal/terminal.ts'
import { messageOf } from '../../../analysis/errors.ts'

export function addList(program: Command): void {
  program
    .command('list')
    .argument(
      '[word]',
      'list only models and studies with this word in their name, title or sources, such as queueing or Kleinrock',
    )
    .description('list the models (the five main models first) and the other bundled studies')
    .option(
      '--all',
      'list every model and study (default in a terminal: a one-screen overview, unless you give a word)',
    )
    .examples([
      ['meanwhile list', 'the main models, your own models, and the other subject areas'],
      ['meanwhile list --all', 'all names and titles'],
      ['meanwhile list queueing', 'queueing models only'],
      ['meanwhile describe queueing/mmc', 'details of one model'],
    ])
    .action(list)
}

async function list(word = '', { all = false }: { all?: boolean }): Promise<void> {
  const { listModels, loadModel } = await import('../../../models/framework/catalogue/registry.ts')
  const { notedFacts } = await import('../../../models/framework/catalogue/facts-index.ts')
  const { registerModel, projectModels } = await import('../../../experiments/inputs/user-model/register-model.ts')
  const { bundledStudies } = await import('../../../experiments/study/files/bundled.ts')
  const studies = bundledStudies().map(({ name }) => name)
  const models = await listModels()
  const noted = notedFacts()
  // Only the file of the model is loaded: its claims, which may take a while to compute, are not shown.
  const titles = models.map(({ name }) => noted.get(name)?.title ?? titleOf(() => loadModel(name)))
  const networkOf = async (name: string): Promise<string> => {
    const use = noted.has(name) ? noted.get(name)!.roles : (await registerModel(name).catch(() => {}))?.model.network
    return use === undefined ? '-' : 'yes'
  }
  const rows = models.map(async ({ name }, i) => [name, await networkOf(name), await titles[i]!])
  const userRows = [...projectModels().keys()].map(async (name) => [
    name,
    await networkOf(name),
    await titleOf(async () => (await registerModel(name)).model),
  ])
  const sourcesOf = (name: string): string[] => {
    const { source = '', claims = [] } = noted.get(name) ?? {}
    return [source, ...claims.map((claim) => claim.source ?? '')]
  }
  const has = (row: readonly string[]): boolean =>
    [row[0], row.at(-1), ...sourcesOf(row[0]!)].join(' ').toLowerCase().includes(word.toLowerCase())
  const shownOwn = (await Promise.all(userRows)).filter(has)
  const shown = (await Promise.all(rows)).filter(has)
  const others = studies.filter((study) => has([study]) && models.every(({ name }) => name !== study))
  if (shownOwn.length + shown.length + others.length === 0)
    throw new Error(`No model or study has "${word}" in its name, title or sources. "meanwhile list --all" shows all.`)
  const further = shown.filter(([name]) => !mainModels.has(name!))
  const isBrief = process.stdout.isTTY && word === '' && !all
  const groups = {
    'Main model': [...mainModels.keys()].flatMap((name) => shown.filter((row) => row[0] === name)),
    'Your model': shownOwn,
    Model: isBrief ? [] : further,
  }
  const tables = Object.entries(groups).flatMap(([heading, some]) =>
    some.length === 0 ? [] : table([heading, 'Network', 'Title'], some),
  )
  if (isBrief) tables.push(subjectsOf([...further.map(([name]) => name!), ...others]))
  else if (others.length > 0) tables.push(`Other studies:\n${others.join('\n')}`)
  print(tables.join('\n\n'))
}

/** The subjects of some models and studies, and how to list them. */
function subjectsOf(names: readonly string[]): string {
  const subjects = [...new Set(names.map((name) => name.split('/')[0]!))].sort()
  const sentence = `There are ${names.length} more models and studies, on these subjects: ${subjects.join(', ')}.`
  return `${wrapped(sentence)}\n\nOne subject: meanwhile list queueing   Everything: meanwhile list --all`
}

async function titleOf(load: () => Promise<{ readonly title: string }>): Promise<string> {
  try {
    return (await load()).title
  } catch (error) {
    // One broken model must not hide the others.
    process.exitCode = exitCodes.usage
    return `cannot be loaded: ${messageOf(error)}`
  }
}
