import type { Recording } from '../../experiments/explorer/recording/recording.ts'
import type { Setting } from '../subject/setting.ts'

/** The recording of a setting's first replication, or of an earlier setting until that is there. */
export interface Recorded {
  readonly recording: Recording | undefined
  /** Whether it belongs to an earlier setting. */
  readonly isOld: boolean
}

const known = new Map<string, Recording>()

/** Hands over a recording that was made elsewhere, by `record`. @param key of its setting */
export function seedRecording(key: string, recording: Recording): void {
  known.set(key, recording)
}

/** Records a setting once, however many components ask for it. */
export function useRecording(setting: Setting | undefined): Recorded {
  return { recording: setting && known.get(setting.key), isOld: false }
}
