import type { Setting } from '../subject/setting.ts'
import { System } from '../views/system.tsx'

interface LiveSystemProps {
  readonly setting: Setting
  /** The moment of the first replication that is shown, s; `average` for the mean after the warm-up. */
  readonly time: number | 'average'
  /** Whether requests move on the wires. */
  readonly isMoving: boolean
}

/** The parts of a system with their load, and the calls between them. */
export function LiveSystem({ setting }: LiveSystemProps) {
  return <System parts={setting.study.description.parts!} />
}
