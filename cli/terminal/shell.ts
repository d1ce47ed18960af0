import { commandLine } from '../../analysis/command-line.ts'
import { publicUrl } from '../../experiments/run/executor/bullmq/public-url.ts'

/** The command as the user gave it, but for passwords: it goes into files that are published. */
export function givenCommand(): string {
  return commandLine(['meanwhile', ...process.argv.slice(2)].map(publicUrl))
}
