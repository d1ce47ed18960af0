import { useState } from 'preact/hooks'
import type { Study } from '../../experiments/study/study.ts'

/** Offers to watch one run; what it takes is loaded by who wants to. */
export function OpenWatch({ study }: { readonly study: Study }) {
  const [open, setOpen] = useState<typeof import('./watch.tsx') | undefined>()
  const load = (): void => void import('./watch.tsx').then(setOpen)
  return (
    <section aria-labelledby="watch">
      <h2 id="watch">One run, as it happens</h2>
      {open === undefined ? (
        <button type="button" onClick={load}>
          Watch a run
        </button>
      ) : (
        <open.Watch study={JSON.stringify(study.content)} description={study.description} />
      )}
    </section>
  )
}
