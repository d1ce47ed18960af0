import { useState } from 'preact/hooks'
import type { Setting } from '../setting/setting.ts'
import { useAwaited } from '../use-awaited.ts'
import './open-watch.css'

/** Offers to follow the run of a setting event by event; what that takes is loaded when it is opened. */
export function OpenWatch({ setting }: { readonly setting: Setting }) {
  const [isOpen, setOpen] = useState(false)
  const loaded = useAwaited(async () => (isOpen ? await import('./watch.tsx') : undefined), [isOpen])
  return (
    <details class="open-watch" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>Follow the run event by event</summary>
      {isOpen && loaded && <loaded.Watch setting={setting} />}
    </details>
  )
}
