import { useState } from 'preact/hooks'
import { partKinds } from '../../models/parts/index.ts'
import { type Item, moreItems, usualItems } from './items.ts'

interface PaletteProps {
  /** Whether nothing can be added now. */
  readonly isOff: boolean
  readonly onPress: (item: Item) => void
}

/** The parts that can be put into the drawing: the usual ones, and the others on request. */
export function Palette({ isOff, onPress }: PaletteProps) {
  const [isOpen, setOpen] = useState(false)
  const button = (item: Item) => (
    <button
      key={item.label}
      type="button"
      class="button add"
      title={partKinds.get(item.kind)!.title}
      onClick={() => onPress(item)}
    >
      {item.label}
    </button>
  )
  return (
    <fieldset class="palette" disabled={isOff} aria-label="Add a part">
      <div>
        {usualItems.map(button)}
        <button type="button" class="button plain more" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          More parts
        </button>
      </div>
      {isOpen &&
        Object.entries(moreItems).map(([group, items]) => (
          <div key={group} class="group" role="group" aria-label={group}>
            <span>{group}</span>
            <div>{items.map(button)}</div>
          </div>
        ))}
    </fieldset>
  )
}
