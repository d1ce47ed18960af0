import runs from 'virtual:home-runs'
import type { Setting } from '../setting/setting.ts'
import { settingOf } from '../setting/use-setting.ts'
import { seedRecording } from '../system/use-recording.ts'
import { keepFirstRun } from './use-runs.ts'

/** The retry storm with 1, 2 and 3 attempts. A compact `Stage` shows each of these settings at once, without a worker. */
export function homeSettings(): Promise<Setting[]> {
  return Promise.all(
    runs.map(async ({ content, series, recording }) => {
      const setting = await settingOf(content)
      keepFirstRun(setting, series)
      seedRecording(setting.key, recording)
      return setting
    }),
  )
}
