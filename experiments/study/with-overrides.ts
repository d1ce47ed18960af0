import type { Settings } from '../../analysis/command-line.ts'
import { isMap } from './place.ts'
import { StudyError } from './study-error.ts'
import type { StudyPath, StudySource } from './text.ts'

/** What the command line puts in place of the study's own values. */
export interface Overrides {
  readonly set: Settings
  /** Levels by parameter: `1..16`, `log 1..64 factor 2`, `1,2,4`. */
  readonly vary: Settings
  readonly run: {
    readonly seed?: string | undefined
    readonly warmUp?: string | undefined
    readonly horizon?: string | undefined
  }
}

/** Keys that say how the design points of a sweep are shown and judged. */
const ofSweeps = ['charts', 'claims', 'lesson', 'opening', 'measured']
const runOptions: Readonly<Record<string, string>> = { seed: '--seed', warmUp: '--warm-up', horizon: '--horizon' }

/** A study as if the overrides stood in its file, in place of what it says of the same names. Problems with them point at the option. */
export function withOverrides(source: StudySource, { set, vary, run }: Overrides): StudySource {
  const twice = Object.keys(set).find((name) => Object.hasOwn(vary, name))
  if (twice !== undefined) throw new Error(`${twice} is under both --set and --vary; give one of them.`)
  if (!isMap(source.content)) return source
  const content = Object.fromEntries(Object.entries(source.content).filter(([key]) => !ofSweeps.includes(key)))
  const isKept = (name: unknown): boolean => !Object.hasOwn({ ...set, ...vary }, String(name))
  const change = (key: string, added: object, keeps = isKept): void => {
    const { [key]: written = {} } = content
    // What is no map is refused with the rest of the file.
    if (!isMap(written)) return
    const entries = [...Object.entries(written).filter(([name]) => keeps(name)), ...Object.entries(added)]
    if (entries.length > 0) content[key] = Object.fromEntries(entries)
    else delete content[key]
  }
  const ofRun = Object.fromEntries(Object.entries(run).filter(([, value]) => value !== undefined))
  change('fix', set)
  change('vary', Object.fromEntries(Object.entries(vary).map(([name, text]) => [name, levelsIn(text)])))
  change('derive', {})
  // The control variates of a system are chosen by its design points, and a search has none.
  change('run', ofRun, (key) => key !== 'control')
  const { together } = content
  if (Array.isArray(together) && together.every(Array.isArray)) {
    const groups = together.map((group) => group.filter(isKept)).filter((group) => group.length > 1)
    if (groups.length > 0) content['together'] = groups
    else delete content['together']
  }
  const optionAt = ([key, at = '']: StudyPath): string | undefined => {
    const name = String(at)
    if (key === 'fix' && Object.hasOwn(set, name)) return `--set ${name}=${set[name]}`
    if (key === 'vary' && Object.hasOwn(vary, name)) return `--vary ${name}=${vary[name]}`
    return key === 'run' && Object.hasOwn(ofRun, name) ? `${runOptions[name]} ${ofRun[name]}` : undefined
  }
  return {
    file: source.file,
    content,
    error(path, message, at, offset) {
      const option = optionAt(path)
      if (option === undefined) return source.error(path, message, at, offset)
      return new StudyError(`${option}: ${message.replace(/^(fix|vary|run)\./, '')}`, source.file)
    },
    place: (path, at) => (optionAt(path) === undefined ? source.place(path, at) : undefined),
  }
}

/** A range as it is, anything else as a list. The commas in `erlang(4, 10ms)` separate no levels. */
function levelsIn(text: string): string | string[] {
  if (/\.\.|…|\bto\b/.test(text)) return text
  const items = text.replace(/^\s*\[(.*)\]\s*$/, '$1').split(/,(?![^(]*\))/)
  return items.map((item) => item.trim())
}
