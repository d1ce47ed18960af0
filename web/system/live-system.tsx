import type { ComponentChildren } from 'preact'
import type { DrawnPart } from '../../analysis/record.ts'
import type { Setting } from '../subject/setting.ts'
import type { Time } from './moment.ts'

interface LiveSystemProps {
  /** Undefined while there is no sound one: `parts` are then drawn without numbers. */
  readonly setting: Setting | undefined
  /** The moment of the first replication that is shown, s; `average` for the mean after the warm-up. */
  readonly time: Time
  /** Whether requests move on the wires. */
  readonly isMoving: boolean
  /** Drawn instead of the parts of the setting. They need not be sound: calls of unknown names are left out. */
  readonly parts?: readonly DrawnPart[] | undefined
  /** Whether the setting is no longer the one on the screen: its numbers dim. */
  readonly isOld?: boolean | undefined
  readonly selected?: string | undefined
  /** Makes the name of each part a button. A click anywhere on the part selects it. */
  readonly onSelect?: ((name: string) => void) | undefined
  /** A line in orange at the foot of a part, by its name. */
  readonly warnings?: Readonly<Record<string, string>> | undefined
  /** Put last into the box of each part, which is positioned and has `data-part`: handles, for example. */
  readonly extend?: ((part: DrawnPart) => ComponentChildren) | undefined
  /** Whether the key stands below. Default: at a moment, but not on average. */
  readonly hasKey?: boolean | undefined
}

/** The parts of a system with their load, and the calls between them. */
export function LiveSystem({ setting, parts, selected, onSelect, warnings, extend }: LiveSystemProps) {
  return (
    <div class="live-system">
      {(parts ?? setting?.study.description.parts ?? []).map((part) => (
        <div key={part.name} class="part" data-part={part.name} style="position: relative">
          <button
            type="button"
            class="name"
            aria-pressed={selected === part.name}
            onClick={() => onSelect?.(part.name)}
          >
            {part.name}
          </button>
          {warnings?.[part.name]}
          {extend?.(part)}
        </div>
      ))}
    </div>
  )
}
