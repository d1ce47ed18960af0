import { useEffect } from 'preact/hooks'

const drafts = new EventTarget()

/** Tells the fields to drop what was typed into them but not accepted. For a button that sets all values at once, such as Reset or Undo. */
export const discardDrafts = (): void => void drafts.dispatchEvent(new Event('discard'))

/** @param discard is called at each `discardDrafts`; only that of the first render is kept */
export function useDiscard(discard: () => void): void {
  useEffect(() => {
    drafts.addEventListener('discard', discard)
    return () => drafts.removeEventListener('discard', discard)
  }, [])
}
