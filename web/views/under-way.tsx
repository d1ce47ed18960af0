import type { Report } from '../runs/worker.ts'

/** How far runs are that take their time, and where one of them drowns. */
export function UnderWay({ report: { share, notice } }: { readonly report: Report }) {
  return (
    <p role="status">
      <progress value={share} aria-label="Progress in simulated time" />{' '}
      <span class="amount">{Math.floor(100 * share)} %</span> of the simulated time is done. {notice}
    </p>
  )
}
