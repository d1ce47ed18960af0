import { Simulation } from '../../../engine/index.ts'
import { relations } from './relations.ts'
import { randomSetting, type Setting, type Study, studyOf, subjects } from './subjects.ts'

const allPairs = Object.entries(relations).flatMap(([name, relation]) =>
  subjects.filter((subject) => relation.hasSubject?.(subject) ?? true).map((subject) => ({ name, relation, subject })),
)
const ofSingleRuns = allPairs.filter(({ name }) => !['phase', 'length', 'delay'].includes(name))

/** The cases take these in turn. The relations that compare whole studies cost five times as much, and get fewer turns. */
export const pairs = [...allPairs, ...ofSingleRuns, ...ofSingleRuns, ...ofSingleRuns]

/**
 * The breaches of a case, which depends only on its seed and number.
 * @param folder gets the logs that its studies replay
 * @param onStudy is given each study of the setting before it runs
 */
export async function checkCase(
  seed: string,
  number: number,
  folder: string,
  onStudy?: (study: Study) => void,
): Promise<string[]> {
  const id = `${seed}-${number}`
  const { name, relation, subject } = pairs[number % pairs.length]!
  const random = new Simulation({ seed: id }).stream('case')
  const fits = (drawn: Setting): boolean =>
    (subject.accepts?.(drawn) ?? true) && (relation.hasSetting?.(drawn, subject) ?? true)
  let setting = randomSetting(random)
  while (!fits(setting)) setting = randomSetting(random)
  let studies = 0
  function study(changes: Partial<Setting> = {}): Study {
    const written = studyOf(subject, { ...setting, ...changes }, [folder, `log-${number}-${studies++}`])
    onStudy?.(written)
    return written
  }
  const asked = { subject, setting, seed: id, random, study }
  const breaches = await relation.breaches(asked).catch((error: Error) => [error.message])
  const fault = setting.fault ? `, ${setting.fault.kind} ${setting.fault.lasts}` : ''
  const place = `--seed ${seed} --only ${number} (${subject.name}, ${setting.load}${fault}), ${name}`
  return breaches.map((breach) => `${place}: ${breach}`)
}
