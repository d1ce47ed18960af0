import { useMemo, useState } from 'preact/hooks'
import { linkWithoutCode } from '../../../../experiments/study/text/shared-text.ts'
import { partLabel } from '../words.ts'
import { beginning } from './items.ts'
import { tryToRead } from './read-text.ts'
import { deleteDrawing, storedDrawings } from './stored.ts'

/** Links to the drawings that this browser keeps besides the present one. */
export function OtherDrawings({ present }: { readonly present: string }) {
  const [isOpen, setIsOpen] = useState(false)
  const [deleted, setDeleted] = useState(0)
  const others = useMemo(
    () => [...new Set(storedDrawings().values())].filter((text) => text !== present && text !== beginning),
    [present, deleted],
  )
  const remove = (text: string): void => {
    deleteDrawing(text)
    setDeleted(deleted + 1)
  }
  return others.length === 0 ? null : (
    <details class="other-drawings" open={isOpen} onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}>
      <summary>
        Your other drawings <span class="count">{others.length}</span>
      </summary>
      <ul>{isOpen && others.map((text) => <Entry key={text} text={text} onDelete={() => remove(text)} />)}</ul>
    </details>
  )
}

function Entry({ text, onDelete }: { readonly text: string; readonly onDelete: () => void }) {
  const [read, link] = useMemo(() => [tryToRead(text), linkWithoutCode(text, 'drawing')] as const, [text])
  const title = String(read?.content.title ?? '') || 'My system'
  return (
    <li>
      <a href={link}>{title}</a>{' '}
      <span class="quiet">{read ? Object.keys(read.parts).map(partLabel).join(', ') : 'has an error'}</span>
      <button type="button" class="button plain" onClick={() => confirm(`Delete “${title}”?`) && onDelete()}>
        Delete
      </button>
    </li>
  )
}
