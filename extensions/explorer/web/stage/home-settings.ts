import runs from 'virtual:home-runs'
import type { Setting } from '../setting/setting.ts'
import { settingOf } from '../setting/use-setting.ts'
import { seedRecording } from '../system/use-recording.ts'
import { keepFirstRun } from './use-runs.ts'

/**
 * The settings of the home page: the retry storm with 1, 2 and 3 attempts. Their first runs were simulated at build
 * time. This puts them into the caches of runs, so that the page shows them without starting a worker.
 */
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
