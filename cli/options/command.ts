import { Command as PlainCommand, type ErrorOptions, type Option, type ParseOptionsResult } from 'commander'
import { forceOutputs } from '../../analysis/write-guard.ts'
import { largest } from '../../models/framework/values/extremes.ts'
import { outputParsers, sharedOptions } from './options.ts'

/** A path or a link may have an equals sign too, but behind a slash. */
const isAssignment = (word: string): boolean => /^[^=/\\]+=/.test(word)

/** What people call some options elsewhere. A word under --set is also the name of a parameter. */
const otherNames: Readonly<Record<string, readonly string[]>> = {
  '--jobs': ['workers', 'threads', 'cores', 'cpus', 'processes', 'parallel'],
  '--set': ['param', 'params', 'parameter', 'threads', 'cores'],
  '--replications': ['runs', 'reps', 'repeat', 'repeats', 'repetitions', 'trials', 'iterations'],
  '--horizon': ['duration', 'length', 'time'],
  '--out': ['output', 'dir', 'outdir', 'out-dir', 'folder'],
  '--csv-file': ['csv'],
  '--metric': ['measure'],
  '--plan': ['dry-run'],
  '--force': ['overwrite'],
  '--fresh': ['clean', 'overwrite', 'restart'],
}

const afterSweep = 'Sweep first, and then give that option to the command "export".'

/** Options that people expect of one command, and that another has. */
const elsewhere: Readonly<Record<string, string>> = {
  'run --vary': 'The command "sweep" has it.',
  'sweep --requests': afterSweep,
  'sweep --observations': afterSweep,
}

/** A command of the program, whose help shows how it is used. */
export class Command extends PlainCommand {
  override createCommand(name?: string): Command {
    return new Command(name)
  }

  /** `--force` follows the first option that names an output. */
  override addOption(option: Option): this {
    super.addOption(option)
    if (option.long === '--force') return this.on('option:force', forceOutputs)
    const namesOutput = option.parseArg !== undefined && outputParsers.has(option.parseArg)
    return namesOutput && !this.options.some(({ long }) => long === '--force') ? this.takes('force') : this
  }

  /** A list of assignments takes all words up to the next option. This returns the file in `--set a=1 shop.yaml`. */
  override parseOptions(words: string[]): ParseOptionsResult {
    const parsed = super.parseOptions(words)
    for (const option of this.options.filter(({ variadic, flags }) => variadic && flags.includes('='))) {
      const values = (this.getOptionValue(option.attributeName()) ?? []) as string[]
      const at = values.findLastIndex((word) => !isAssignment(word))
      if (at > 0 && parsed.operands.every(isAssignment)) parsed.operands.unshift(values.splice(at, 1)[0]!)
    }
    return parsed
  }

  /** Leads from another name of an option to the one that this command has. */
  override error(message: string, details?: ErrorOptions): never {
    const [line, name = ''] = /^error: unknown option '--([\w-]+).*'/.exec(message) ?? []
    const meant = Object.keys(otherNames).filter(
      (flag) => otherNames[flag]!.includes(name) && this.options.some(({ long }) => long === flag),
    )
    const hint = meant.length > 0 ? `Did you mean ${meant.join(' or ')}?` : elsewhere[`${this.name()} --${name}`]
    if (hint !== undefined) return super.error(`${line}\n(${hint})`, details)
    const isLevels = message.includes('too many arguments') && this.name() === 'sweep' && this.args.some(isAssignment)
    return super.error(
      isLevels ? `${message}\n(Put levels after --vary, and single values after --set.)` : message,
      details,
    )
  }

  /** Adds options that other commands have too. */
  takes(...names: readonly (keyof typeof sharedOptions)[]): this {
    for (const name of names) this.addOption(sharedOptions[name]())
    return this
  }

  /** Puts commands that can be tried as they stand behind the options in the help. */
  examples(lines: readonly (readonly [command: string, what: string])[]): this {
    const width = largest(lines.map(([command]) => command.length))
    const rows = lines.map(([command, what]) => `  $ ${command.padEnd(width)}   ${what}`)
    return this.addHelpText('after', `\nExamples:\n${rows.join('\n')}\n`)
  }
}
