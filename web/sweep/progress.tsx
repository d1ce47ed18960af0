import type { useSweep } from './use-sweep.ts'

interface ProgressProps {
  readonly sweeping: ReturnType<typeof useSweep>
  readonly problem: string | undefined
}

/** How far a sweep has come, with the button that stops it or starts it again. */
export function Progress({ sweeping: { state, done, total, share = 0, stop, restart }, problem }: ProgressProps) {
  if (problem !== undefined)
    return (
      <p role="alert" class="small under-way">
        The sweep cannot be run. {problem}
      </p>
    )
  if (state !== 'running' && state !== 'stopped') return null
  const count = total > 0 ? `${done} of ${total} runs done` : ''
  return (
    <div class="under-way small">
      <span role="status">{state === 'running' ? 'Running …' : 'Stopped.'}</span>
      {state === 'running' && <progress value={total > 0 ? done / total : share} aria-label="Progress of the sweep" />}
      <span>{count}</span>
      <button type="button" class="button" onClick={state === 'running' ? stop : restart}>
        {state === 'running' ? 'Stop' : 'Start again'}
      </button>
    </div>
  )
}
