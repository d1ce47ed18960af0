import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Command, CommanderError } from 'commander'
import { benches } from '../../bench/named.ts'
import { defaults } from '../../bench/options.ts'
import { parseOptions } from '../../bench/program.ts'
import { bundledStudies } from '../../experiments/study/files/bundled.ts'
import { packageRoot } from '../../models/framework/package-root.ts'
import { listModels } from '../../models/framework/catalogue/registry.ts'
import { caught } from '../../models/framework/values/value-problem.ts'
import { makeProgram } from '../../cli/program.ts'

const { scripts, exports } = JSON.parse(readFileSync(join(packageRoot, 'package.json'), 'utf8')) as {
  scripts: Readonly<Record<string, string>>
  exports: object
}
const names = new Set([...(await listModels()), ...bundledStudies()].map(({ name }) => name))
const areas = new Set([...names].map((name) => name.split('/')[0]))

/** What a sentence may leave out of a command: `meanwhile chart` draws charts, though it needs to be told of what. */
const unfinished = ['commander.missingArgument', 'commander.help', 'commander.helpDisplayed', 'commander.version']

/** The words of a command, without their quotes. */
export const wordsOf = (command: string): string[] =>
  (command.match(/<[^>]*>|(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? []).map((word) => word.replace(/["']/g, ''))

/**
 * Whether the real command line knows the words of a command, which is not run.
 * @param made names of the models that the page itself makes
 * @returns what is wrong; undefined when nothing is
 */
export async function wrongWords(line: string, made: readonly string[]): Promise<string | undefined> {
  for (const command of line.split(/ (?:&&|\|) /)) {
    const words = wordsOf(command)
    while (/^\w+=/.test(words[0] ?? '')) words.shift()
    const problem = await wrongCommand(words, made)
    if (problem !== undefined) return problem
  }
  return undefined
}

async function wrongCommand([program, ...words]: string[], made: readonly string[]): Promise<string | undefined> {
  if (program === 'meanwhile') return await wrongMeanwhile(words, made)
  if (program === 'npx' && words.includes('meanwhile'))
    return await wrongMeanwhile(words.slice(words.indexOf('meanwhile') + 1), made)
  if (program === 'npm') return wrongNpm(words)
  if (program !== 'node' && program !== 'npx') return undefined
  const inPackage = (path: string): string => join(packageRoot, path.replace(/^node_modules\/meanwhile\//, ''))
  const isExport = (word: string): boolean => word.replace(/^meanwhile\//, './') in exports
  const missing = words.find((word) => word.includes('/') && !existsSync(inPackage(word)) && !isExport(word))
  return missing === undefined ? undefined : `there is no ${missing}`
}

/** The arguments of the command that was parsed last, unless it makes something new. */
let operands: readonly string[] = []

/** A command with no action left that would do something. */
function tamed(command: Command): Command {
  command.configureOutput({ writeOut: () => {}, writeErr: () => {} })
  command.commands.forEach(tamed)
  if (command.commands.length > 0) return command
  return command.action(() => void (operands = command.parent?.name() === 'new' ? [] : command.args))
}

const meanwhile = tamed(makeProgram())

async function wrongMeanwhile(words: string[], made: readonly string[]): Promise<string | undefined> {
  const isUnknown = (name: string): boolean =>
    /^[\w-]+\/[\w-]+$/.test(name) && areas.has(name.split('/')[0]) && !names.has(name) && !made.includes(name)
  try {
    await meanwhile.parseAsync(words, { from: 'user' })
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error
    return unfinished.includes(error.code) ? undefined : error.message
  }
  const unknown = operands.find(isUnknown)
  return unknown === undefined ? undefined : `there is no model or study ${unknown}`
}

/** Calls of scripts that have passed, without the values of their options, which --help does not read. */
const accepted = new Set<string>()

/** Scripts of package.json are there, and take their options: with --help they only look at them. */
function wrongNpm([verb = '', ...words]: string[]): string | undefined {
  if (['ci', 'install', 'uninstall', 'link', 'pack', 'version', 'publish', 'trust'].includes(verb)) return undefined
  const [script = '', ...given] = verb === 'run' ? words : [verb, ...words]
  const isNamedBench = script === 'bench' && given[0] === '--' && /^[a-z]/.test(given[1] ?? '')
  const options = isNamedBench ? given.slice(2) : given
  const bench = isNamedBench ? benches[given[1]!] : undefined
  if (isNamedBench && bench === undefined) return `there is no bench ${given[1]}`
  const command = bench === undefined ? scripts[script] : `node ${bench.command}`
  if (command === undefined) return `package.json has no script ${script}`
  if (!options.some((word) => word.startsWith('--') && word !== '--')) return undefined
  const program = /\bnode .*?([\w/.-]+\.js)$/.exec(command)?.[1]
  if (program === undefined) return undefined
  const call = [program, ...options.filter((word) => word !== '--'), '--help']
  if (script === 'bench' && !isNamedBench) {
    const parsed = caught(TypeError, () => parseOptions(defaults, call.slice(1)))
    return parsed instanceof TypeError ? parsed.message : undefined
  }
  const form = [program, ...options.map((word) => (word.startsWith('-') ? word : 'value'))].join(' ')
  if (accepted.has(form)) return undefined
  const { status, stderr } = spawnSync(process.execPath, call, { cwd: packageRoot, encoding: 'utf8' })
  if (status !== 0) return stderr
  accepted.add(form)
  return undefined
}
