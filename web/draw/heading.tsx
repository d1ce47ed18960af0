import { useEffect, useState } from 'preact/hooks'
import { beginning } from './items.ts'
import type { Drawing } from './use-drawing.ts'

/** The title of a drawing, and the ways back from it. */
export function Heading({ drawing: { sheet, last, startWith } }: { readonly drawing: Drawing }) {
  const { text, read, undo } = sheet
  const [opened] = useState(text)
  useEffect(() => {
    const listen = (event: KeyboardEvent): void => {
      // Fields have an undo of their own.
      const isTyping = (event.target as Element).matches('textarea, input[type=text], input[type=search]')
      if (event.key === 'z' && (event.ctrlKey || event.metaKey) && !event.shiftKey && !isTyping) undo?.()
    }
    addEventListener('keydown', listen)
    return () => removeEventListener('keydown', listen)
  }, [undo])
  const isResumed = text === last && text !== beginning
  return (
    <header>
      <div>
        <h1>{String(read.content.title ?? '') || 'My system'}</h1>
        <p>
          {isResumed
            ? 'This is your last drawing, as you left it.'
            : 'Add parts, and find the load at which it breaks.'}
        </p>
      </div>
      <div class="acts">
        {last !== undefined && ![opened, text, beginning].includes(last) && (
          <button type="button" class="button plain" onClick={() => startWith(last)}>
            Back to my last drawing
          </button>
        )}
        <button type="button" disabled={undo === undefined} onClick={undo}>
          Undo
        </button>
        <button type="button" disabled={text === beginning} onClick={() => startWith(beginning)}>
          Start again
        </button>
      </div>
    </header>
  )
}
