import type { Content } from '../catalogue.ts'
import { studyOf } from '../runs/library.ts'
import { oneSetting } from '../settings.ts'
import { useAwaited } from '../use-awaited.ts'
import { useRef } from 'preact/hooks'
import type { Setting } from './setting.ts'

/** The last sound setting, and what is wrong with the present one. */
export interface ReadSetting {
  readonly setting: Setting | undefined
  readonly problem: string | undefined
}

/** @throws {StudyError} for the first problem */
export async function settingOf(content: Content): Promise<Setting> {
  const written = await studyOf(content).catch(() => undefined)
  // Percentiles and expressions that the study measures are no metrics of the model.
  const further = written?.description.metrics.flatMap(({ name, of }) => (of === undefined ? [] : name)) ?? []
  const one = oneSetting(
    content,
    further.length === 0 ? undefined : [...Object.keys(written!.model.metrics), ...further],
  )
  return { content, study: await studyOf(one), key: JSON.stringify(one) }
}

/** Reads a setting whenever its content changes. */
export function useSetting(content: Content | undefined): ReadSetting {
  const last = useRef<Setting | undefined>(undefined)
  const read = useAwaited(
    async () => content && (await settingOf(content).catch((error: Error) => error.message)),
    [JSON.stringify(content)],
  )
  if (typeof read !== 'string') last.current = read
  return { setting: content && last.current, problem: typeof read === 'string' ? read : undefined }
}
