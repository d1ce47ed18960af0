import { commandLine } from '../../analysis/command-line.ts'
import { publicUrl } from '../../experiments/run/executor/bullmq/public-url.ts'
import { withoutCredential } from '../../runtime/box/hidden-values.ts'

/** A word such as `api.env.DB_PASSWORD=...` with its credential hidden. */
const withoutSetting = (word: string): string =>
  word.replace(/(?<=\.env\.(\w+)=).*/s, (value, name: string) => withoutCredential(name, value))

/** The command as the user gave it, but for passwords: it goes into files that are published. */
export function givenCommand(): string {
  return commandLine(['meanwhile', ...process.argv.slice(2)].map(withoutSetting).map(publicUrl))
}
