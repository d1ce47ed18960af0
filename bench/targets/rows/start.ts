import { answerBar, bar, begin, command, examples, secondsOf, writeSystem } from '../../start/measure.ts'
import type { Target } from '../target.ts'

const untilItBegins = (name: string, words: readonly string[], atMost = bar): Target => ({
  name,
  unit: 'seconds',
  bar: { atMost },
  rounds: 11,
  prepare(folder) {
    writeSystem(folder)
    return () => secondsOf(command(words), folder)
  },
})

/** The time until a command begins its work. */
export const start: readonly Target[] = [
  untilItBegins('run system.yaml, to the first event', ['run', 'system.yaml', ...begin]),
  untilItBegins('describe system.yaml', ['describe', 'system.yaml']),
  ...examples.map((file) => untilItBegins(`describe ${file}`, ['describe', file], answerBar)),
]
