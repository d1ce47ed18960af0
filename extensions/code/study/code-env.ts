/** Hides the values and the data files of a box of code: see experiments/inputs/hidden-values.ts. */
import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import type { CodeBox } from '../box/code-part.ts'
import {
  hide,
  hideFile,
  isHidden,
  orFromEnvironment,
  originOfHidden,
} from '../../../experiments/inputs/hidden-values.ts'
import { isUserData } from '../../../experiments/inputs/user-model/compiled-data.ts'
import { namesRead } from '../../../experiments/study/fields.ts'
import type { TextReader } from '../../../experiments/study/input-reader.ts'
import { isMap, Place } from '../../../experiments/study/text/place.ts'

function withOrigin({ source }: Place, hidden: string): string {
  originOfHidden.set(hidden, source.file)
  return hidden
}

/**
 * The variables of a box as results have them: every value is hidden.
 * @param place of the box in its study
 * @param readText finds the file of a design
 * @returns also the variables that the study neither varies nor computes with
 */
export function hiddenEnv(
  box: Pick<CodeBox, 'name' | 'env'>,
  place: Place,
  readText: TextReader,
): { env: Record<string, PlainValue>; hiddenVariables: string[] } {
  const root = new Place(place.source)
  const written = JSON.stringify([root.source.named, ['vary', 'also', 'claims'].map((key) => root.at(key).value)])
  const used = [...written.split(/[^\w.]/), ...namesRead(root, readText)]
  const hiddenVariables = Object.keys(box.env ?? {}).filter((name) => !used.includes(`${box.name}.env.${name}`))
  // A saved or packed study has values that are hidden already.
  const hideHere = (name: string, value: PlainValue): string =>
    isHidden(value) ? orFromEnvironment(value) : withOrigin(place, hide(name, value))
  const env = Object.entries(box.env ?? {}).map(([name, value]) => [name, hideHere(name, value)])
  for (const name of Object.keys(box.env ?? {})) for (const value of otherValuesOf(name, place)) hideHere(name, value)
  return { env: Object.fromEntries(env) as Record<string, PlainValue>, hiddenVariables }
}

/** The values that a study gives to a variable of a box under `fix`, and to single copies under `only`. */
function otherValuesOf(name: string, box: Place): PlainValue[] {
  const entriesOf = ({ value }: Place): [string, unknown][] => (isMap(value) ? Object.entries(value) : [])
  const ofCopies = entriesOf(box.at('only')).flatMap(([copy]) => entriesOf(box.at('only', copy)))
  return [...entriesOf(new Place(box.source).at('fix')), ...ofCopies]
    .filter(([key]) => `.${key}`.endsWith(`.env.${name}`))
    .map(([, value]) => value as PlainValue)
}

/** A box as it is saved with results: with `hiddenEnv`, and without the content of the user's data files. */
export function withHiddenValues(box: CodeBox, place: Place, readText: TextReader): CodeBox {
  const files = { ...box.bundle.files }
  const secretFiles: Record<string, string> = {}
  for (const path of Object.keys(files).filter(isUserData)) {
    secretFiles[path] = withOrigin(place, hideFile(files[path]!))
    files[path] = ''
  }
  const hasDataFiles = Object.keys(secretFiles).length > 0
  const bundle = { ...box.bundle, files }
  return { ...box, ...hiddenEnv(box, place, readText), bundle, ...(hasDataFiles && { secretFiles }) }
}
