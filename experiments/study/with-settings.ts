import type { Settings } from '../../analysis/command-line.ts'
import { isMap } from './place.ts'
import { StudyError } from './study-error.ts'
import type { StudyPath, StudySource } from './text.ts'

/**
 * A study as if some settings stood under its `fix`, in place of the values there.
 * @throws {StudyError} when the study varies or derives one of these parameters
 */
export function withSettings(source: StudySource, settings: Settings): StudySource {
  const { content } = source
  if (!isMap(content)) return source
  const { fix = {} } = content
  for (const key of ['vary', 'derive']) {
    const name = Object.keys(settings).find((each) => Object.hasOwn(Object(content[key]) as object, each))
    if (name === undefined) continue
    const message = `"${name}" is under "${key}" here, so --set ${name}=${settings[name]} cannot apply; remove one of the two`
    throw source.error([key, name], message, 'key')
  }
  // What is no map is refused with the rest of the file.
  if (!isMap(fix)) return source
  const isSetting = ([key, name = '']: StudyPath): boolean => key === 'fix' && Object.hasOwn(settings, name)
  // Problems with a setting point at the option, all others at the file.
  return {
    file: source.file,
    content: { ...content, fix: { ...fix, ...settings } },
    error(path, message, at, offset) {
      if (!isSetting(path)) return source.error(path, message, at, offset)
      const name = path[1]!
      return new StudyError(`--set ${name}=${settings[name]}: ${message.replace(/^fix\./, '')}`, source.file)
    },
    place: (path, at) => (isSetting(path) ? undefined : source.place(path, at)),
  }
}
