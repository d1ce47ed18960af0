import { groupBy } from '../../analysis/group-by.ts'
import type { PartKind } from '../../models/contract/parts/part.ts'

const groupOf = ({ calls, isCalled }: PartKind): string => {
  if (calls === 'nobody') return 'Control'
  if (isCalled === false) return 'Clients'
  return calls === 'optional' ? 'Services' : calls === 'choice' ? 'Routing' : 'Middleware'
}
const order = ['Clients', 'Services', 'Routing', 'Middleware', 'Control']

interface PaletteProps {
  readonly kinds: ReadonlyMap<string, PartKind>
  /** Whether nothing can be added now. */
  readonly isOff: boolean
  readonly onAdd: (kind: PartKind) => void
}

/** Every kind of part, to be put into the drawing. */
export function Palette({ kinds, isOff, onAdd }: PaletteProps) {
  const groups = groupBy([...kinds.values()], groupOf)
  return (
    <fieldset class="palette" disabled={isOff}>
      <legend>Add a part</legend>
      {order.map((group) => (
        <div key={group}>
          <span>{group}</span>
          <div>
            {groups.get(group)!.map((kind) => (
              <button key={kind.name} type="button" title={kind.title} onClick={() => onAdd(kind)}>
                {kind.name}
              </button>
            ))}
          </div>
        </div>
      ))}
    </fieldset>
  )
}
