import { type RareQuestion, SplittingError, type SplittingSettings } from './question.ts'

/** Most paths in one stage of a repetition. */
export const MOST_PATHS = 1_000_000

/** @throws SplittingError that names the first setting that is unsound */
export function checkSettings({ target, warmUp, horizon }: RareQuestion, settings: SplittingSettings): void {
  const { method, effort, levels, seed, maxEvents } = settings
  demand(Number.isFinite(target), 'target', target, 'a finite number')
  demand(warmUp >= 0 && warmUp < Infinity, 'warm-up', warmUp, 'a finite number of seconds >= 0')
  demand(horizon > warmUp, 'time limit', horizon, `more than ${warmUp} s`)
  demand(method === 'fixed-effort' || method === 'adaptive', 'method', method, 'fixed-effort or adaptive')
  demand(Number.isInteger(effort) && effort >= 2 && effort <= MOST_PATHS, 'effort', effort, `2 to ${MOST_PATHS} paths`)
  demand(typeof seed === 'string' && seed !== '', 'seed', `"${seed}"`, 'a text that is not empty')
  demand(maxEvents >= 1, 'limit of events', maxEvents, 'a number >= 1')
  if (levels === undefined) return
  const rises = levels.every(
    (level, i) => Number.isFinite(level) && level <= target && (i === 0 || level > levels[i - 1]!),
  )
  demand(rises, 'list of levels', levels.join(', '), `rising numbers up to the target, ${target}`)
}

function demand(holds: boolean, name: string, given: unknown, expected: string): void {
  if (!holds) throw new SplittingError(`The ${name} is ${String(given)}: expected ${expected}.`)
}
