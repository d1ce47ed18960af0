import { basename } from 'node:path'
import { type Command as AnyCommand, InvalidArgumentError } from 'commander'
import type { Command } from '../../options/command.ts'
import { print } from '../../terminal/terminal.ts'

const shells = ['bash', 'zsh', 'fish'] as const
type Shell = (typeof shells)[number]

export function addCompletion(program: Command): void {
  program
    .command('completion')
    .argument('[shell]', `one of ${shells.join(', ')} (default: your shell)`, readShell)
    .description('print a shell script for tab completion of commands, options and model names')
    .examples([
      ['source <(meanwhile completion bash)', 'add to ~/.bashrc (for zsh: ~/.zshrc)'],
      ['meanwhile completion fish | source', 'add to ~/.config/fish/config.fish'],
    ])
    .action(async (shell: Shell | undefined) => {
      const { listModels } = await import('../../../models/framework/catalogue/registry.ts')
      const { bundledStudies } = await import('../../../experiments/study/files/bundled.ts')
      const models = (await listModels()).map(({ name }) => name)
      const studies = bundledStudies().map(({ name }) => name)
      const commands = program.commands.map((command) => wordsOf(command, models, studies))
      const chosen = shell ?? readShell(basename(process.env['SHELL'] ?? 'bash'))
      print(chosen === 'fish' ? forFish(commands) : forBash(commands))
    })
}

function readShell(text: string): Shell {
  const shell = shells.find((name) => name === text)
  if (shell === undefined) throw new InvalidArgumentError(`Expected one of ${shells.join(', ')}.`)
  return shell
}

/** What may stand behind a command. */
interface CommandWords {
  readonly name: string
  readonly about: string
  readonly options: readonly string[]
  readonly names: readonly string[]
}

function wordsOf(command: AnyCommand, models: readonly string[], studies: readonly string[]): CommandWords {
  const [first] = command.registeredArguments
  const names = /^models?$/.test(first?.name() ?? '') ? models : first?.name() === 'study' ? studies : []
  const options = command.options.flatMap(({ long, hidden }) => (long == null || hidden ? [] : [long]))
  return { name: command.name(), about: command.description(), options: [...options, '--help'], names }
}

/** Also for zsh, which takes it once `bashcompinit` is there. */
function forBash(commands: readonly CommandWords[]): string {
  const cases = commands.map(
    ({ name, options, names }) => `    ${name}) known="${[...options, ...names].join(' ')}" ;;`,
  )
  return `if [ -n "$ZSH_VERSION" ]; then autoload -U +X compinit bashcompinit && compinit && bashcompinit; fi
_meanwhile() {
  local known="" current="\${COMP_WORDS[COMP_CWORD]}"
  if [ "$COMP_CWORD" -eq 1 ]; then
    COMPREPLY=($(compgen -W "${commands.map(({ name }) => name).join(' ')}" -- "$current"))
    return
  fi
  case "\${COMP_WORDS[1]}" in
${cases.join('\n')}
  esac
  COMPREPLY=($(compgen -W "$known" -- "$current") $(compgen -f -- "$current"))
}
complete -F _meanwhile meanwhile`
}

function forFish(commands: readonly CommandWords[]): string {
  const quoted = (text: string): string => `'${text.replace(/['\\]/g, '\\$&')}'`
  return commands
    .flatMap(({ name, about, options, names }) => {
      const here = `complete -c meanwhile -n '__fish_seen_subcommand_from ${name}'`
      return [
        `complete -c meanwhile -n __fish_use_subcommand -f -a ${name} -d ${quoted(about)}`,
        ...options.map((option) => `${here} -l ${option.slice(2)}`),
        ...(names.length > 0 ? [`${here} -a ${quoted(names.join(' '))}`] : []),
      ]
    })
    .join('\n')
}
