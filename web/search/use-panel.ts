import { useEffect, useState } from 'preact/hooks'
import type { Opening } from './models-panel.tsx'

/** Where a slash is text. */
const typedIn =
  'input:not([type=range], [type=radio], [type=checkbox], [type=file]), textarea, select, [contenteditable]'

/** The last request for the models panel, and what makes another. The key `/` makes one from anywhere. */
export function usePanel(): [opening: Opening | undefined, open: (topic?: string) => void] {
  const [opening, setOpening] = useState<Opening | undefined>()
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.key !== '/' || event.metaKey || (event.ctrlKey && !event.altKey)) return
      if (event.target instanceof Element && event.target.matches(typedIn)) return
      event.preventDefault()
      setOpening({})
    }
    addEventListener('keydown', onKey)
    return () => removeEventListener('keydown', onKey)
  }, [])
  return [opening, (topic) => setOpening(topic === undefined ? {} : { topic })]
}
