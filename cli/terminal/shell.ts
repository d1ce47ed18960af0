import { commandLine } from '../../analysis/command-line.ts'
import { publicUrl } from '../../experiments/run/executor/bullmq/public-url.ts'
import { hide } from '../../experiments/inputs/hidden-values.ts'

/** A word such as `api.env.DB_PASSWORD=...` with its value hidden, unless it has the levels after `--vary`. */
function withoutVariable(word: string, index: number, words: readonly string[]): string {
  const option = words.findLast((one, i) => i <= index && one.startsWith('-'))
  if (option?.split('=')[0] === '--vary') return word
  return word.replace(/(?<=\.env\.(\w+)=).*/s, (value, name: string) => hide(name, value))
}

/** The command as the user gave it, without variables and the password of Redis: it goes into files that are published. */
export function givenCommand(): string {
  return commandLine(['meanwhile', ...process.argv.slice(2)].map(withoutVariable).map(publicUrl))
}
