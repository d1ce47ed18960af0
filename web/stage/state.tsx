import { useEffect, useState } from 'preact/hooks'
import { problemInWords } from './problem.ts'
import type { Runs } from './use-runs.ts'

/** Milliseconds before runs are said to be running: what is done sooner needs no word. */
const patience = 300

/** `Running … 2 of 5 runs done`, once the runs of a setting have taken a while; otherwise empty. */
export function useRunningText(key: string, { done, total, series, problem }: Runs): string {
  const [slow, setSlow] = useState<string | undefined>()
  useEffect(() => {
    const timer = setTimeout(() => setSlow(key), patience)
    return () => clearTimeout(timer)
  }, [key])
  if (slow !== key || done === total || (problem !== undefined && series.length === 0)) return ''
  return total === 1 ? 'Running …' : `Running … ${done} of ${total} runs done`
}

/** The label over a curve that is old or missing. */
export function State({ runs: { series, problem }, running }: { readonly runs: Runs; readonly running: string }) {
  const isMissing = series.length === 0
  return (
    <div role="status">
      {isMissing && problem !== undefined && <p class="state wrong">{problemInWords(problem)}</p>}
      {isMissing && running !== '' && <p class="state">{running}</p>}
    </div>
  )
}

/** What the thin lines are. */
export function remarkOn({ series, done }: Runs): string {
  const [others, failed] = [series.length - 1, done - series.length]
  const thin = others === 1 ? 'Thin line: 1 more run' : `Thin lines: ${others} more runs`
  const lost = `${failed} ${failed === 1 ? 'run' : 'runs'} stopped early`
  return others < 0 ? '' : [others > 0 && thin, failed > 0 && lost].filter(Boolean).join('; ')
}
