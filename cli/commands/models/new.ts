import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { commandLine } from '../../../analysis/command-line.ts'
import { packageRoot } from '../../../models/framework/package-root.ts'
import type { Command } from '../../options/command.ts'
import { importBuilt, isCheckout, rebuildWhenStale } from '../../rebuild.ts'
import { print } from '../../terminal/terminal.ts'
import type { SkeletonFile } from './skeleton.ts'

const modelName = /^[a-z0-9]+(-[a-z0-9]+)*\/[a-z0-9]+(-[a-z0-9]+)*$/

export function addNew(program: Command): void {
  const command = program
    .command('new')
    .description('create a study, a model, a policy or a protocol to edit')
    .examples([
      ['meanwhile new study my-pool --from threads/thread-pool', 'create a short study of a model'],
      ['meanwhile new model queueing/md1', 'create a runnable model to edit'],
      ['meanwhile new policy p2p/chord fingerChoice', 'create a policy, and a study against the built-in policies'],
    ])
  command
    .command('study')
    .argument('<name>', 'name of the file, without an extension; or a bundled study to copy')
    .option('--from <model>', 'the model to study, or a bundled study to copy')
    .description('create a short study with charts, or copy a bundled one')
    .examples([
      ['meanwhile new study my-pool --from threads/thread-pool', 'writes my-pool.yaml'],
      ['meanwhile new study rpc/retries', 'copies the bundled study to retries.yaml'],
    ])
    .action(newStudy)
  command
    .command('model')
    .argument('<area/name>', 'model name, in lower case with hyphens, such as queueing/md1')
    .option('--from <model>', 'copy the code and claims of this bundled model into your project')
    .description('create the files of a runnable model for you to edit')
    .examples([
      ['meanwhile new model queueing/md1', 'writes models/queueing/md1/ and a study'],
      ['meanwhile new model my/swarm --from p2p/bittorrent', 'the same, starting from BitTorrent'],
    ])
    .addHelpText(
      'after',
      'A model is a folder under models/ in your project. It is discovered automatically: there is no list to edit.\n',
    )
    .action(newModel)
  command
    .command('policy')
    .argument('<model>', 'model name, kind of part, or study with a system')
    .argument('[parameter]', 'the parameter that takes the policy, if there are several')
    .argument('[name]', 'name of the two files, without an extension', 'my-policy')
    .description('create a working policy, and a study that compares it with the built-in policies')
    .examples([
      ['meanwhile new policy p2p/bittorrent pieceSelection', 'writes my-policy.ts and my-policy.yaml'],
      ['meanwhile new policy cache policy sieve', 'writes sieve.ts and sieve.yaml'],
    ])
    .action(newPolicy)
  command
    .command('protocol')
    .argument('[name]', 'name of the two files, without an extension', 'my-protocol')
    .description('create a working protocol with its study')
    .examples([['meanwhile new protocol gossip', 'writes gossip.ts and gossip.yaml']])
    .action(newProtocol)
}

async function newStudy(name: string, { from }: { from?: string }): Promise<void> {
  const [written] = writeNew('.', [await (await import('./study-skeleton.ts')).studySkeleton(name, from)])
  print(`${written}\n\nTry: ${commandLine(['meanwhile', 'sweep', written!])}`)
}

async function newProtocol(name: string): Promise<void> {
  const stem = name.replace(/\.ts$/, '')
  const model = stem.includes('/') ? stem : `my/${stem}`
  if (!modelName.test(model))
    throw new Error(`The name "${name}" cannot be used: expected lower case with hyphens, such as chain-replication.`)
  const written = writeNew('.', (await import('./protocol-skeleton.ts')).protocolSkeleton(model))
  print(`${written.join('\n')}\n\nTry: ${commandLine(['meanwhile', 'sweep', written.at(-1)!])}`)
}

async function newPolicy(model: string, parameter: string | undefined, name: string): Promise<void> {
  const stem = name.replace(/\.ts$/, '')
  if (!/^\w[\w-]*$/.test(stem))
    throw new Error(`The name "${name}" cannot be used: expected letters, digits and hyphens, such as my-picker.`)
  const { policySkeleton } = await import('./policy-skeleton.ts')
  const written = writeNew('.', await policySkeleton(model, parameter, stem))
  print(`${written.join('\n')}\n\nTry: ${commandLine(['meanwhile', 'sweep', written.at(-1)!])}`)
}

const ofCopies =
  'Once you change the copy, its closed forms, offered load and claims are not used, since they may no longer hold.\n' +
  'To use one again, check it and delete it from "unconfirmed" in model.ts.'

/** Writes the model into the user's project or, in a checkout of Meanwhile, among the bundled models. */
async function newModel(name: string, { from }: { from?: string }): Promise<void> {
  const { projectSkeleton, skeleton } = await import('./skeleton.ts')
  checkName(name)
  const { projectOf } = await import('../../../experiments/inputs/user-model/register-model.ts')
  // An installed copy of Meanwhile is nobody's project.
  const project = projectOf('.') === packageRoot && !isCheckout() ? process.cwd() : projectOf('.')
  if (from !== undefined && project === packageRoot)
    throw new Error("--from copies into a project of your own, and this is Meanwhile's folder. Call it in another.")
  if (from !== undefined && (await import('../../../models/framework/catalogue/registry.ts')).isBundled(name))
    throw new Error(`${name} is the name of a bundled model: choose another, such as my/${name.split('/')[1]}.`)
  if (project !== packageRoot || !isCheckout() || from !== undefined) {
    const files = from === undefined ? projectSkeleton(name) : (await import('./copy-model.ts')).copyOfModel(from, name)
    const written = writeNew(project, files)
    print(written.join('\n'))
    if (from !== undefined) {
      await (await import('./copy-model.ts')).sealCopy(join(project, 'models', name, 'model.ts'))
      print(`\n${ofCopies}`)
    }
    const sweep = commandLine(['meanwhile', 'sweep', written.at(-1)!])
    return print(`\nTry: meanwhile run ${name}, meanwhile validate ${name}, ${sweep}`)
  }
  const files = skeleton(name)
  const written = writeNew(packageRoot, files)
  try {
    rebuildWhenStale()
    // The bundle does not have the new model.
    await (await importBuilt<{ fillTables: typeof fillTables }>('cli/commands/models/new.js')).fillTables(name)
  } catch (error) {
    // Half a model would fail every test; better none, and the message why.
    for (const { path } of files) rmSync(join(packageRoot, path), { force: true })
    throw error
  }
  print(written.join('\n'))
  print(
    `\nTry: meanwhile run ${name}, meanwhile sweep ${name}, meanwhile validate ${name}\nNext: docs/engine/adding-a-model.md`,
  )
}

/** @throws when a model cannot have this name */
export function checkName(name: string): void {
  if (modelName.test(name)) return
  throw new Error(
    `The name "${name}" cannot be used: expected area/name in lower case with hyphens, such as queueing/md1.`,
  )
}

/** Fills in the generated tables of the README of a new bundled model. */
export async function fillTables(name: string): Promise<void> {
  const { loadClaims, loadModel, readReadme, writeReadme } =
    await import('../../../models/framework/catalogue/registry.ts')
  const { freshReadme } = await import('../../../models/framework/catalogue/readme.ts')
  const [model, claims] = await Promise.all([loadModel(name), loadClaims(name)])
  writeReadme(name, freshReadme(readReadme(name), model, claims))
}

/**
 * Writes files that are not there yet.
 * @returns their paths from the current folder
 * @throws when one of them is there; then none is written
 */
export function writeNew(folder: string, files: readonly SkeletonFile[]): string[] {
  const shown = ({ path }: SkeletonFile): string => relative(process.cwd(), resolve(folder, path))
  const taken = files.find(({ path }) => existsSync(resolve(folder, path)))
  if (taken !== undefined) throw new Error(`${shown(taken)} already exists. Choose another name, or delete it first.`)
  for (const { path, text } of files) {
    mkdirSync(dirname(resolve(folder, path)), { recursive: true })
    writeFileSync(resolve(folder, path), text)
  }
  return files.map(shown)
}
