import { Command as PlainCommand } from 'commander'
import { largest } from '../../analysis/extremes.ts'
import { sharedOptions } from './options.ts'

/** A command of the program, whose help shows how it is used. */
export class Command extends PlainCommand {
  override createCommand(name?: string): Command {
    return new Command(name)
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
