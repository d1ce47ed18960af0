import type { Report } from '../../experiments/explorer/run-task.ts'

/** The progress of long runs, and any overload warning. */
export function UnderWay({ report: { share, notice } }: { readonly report: Report }) {
  return (
    <p role="status">
      <progress value={share} aria-label="Progress in simulated time" />{' '}
      <span class="amount">{Math.floor(100 * share)} %</span> of the simulated time is done. {notice}
    </p>
  )
}
