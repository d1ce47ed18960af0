/** The texts that a pack has in place of the user's: the study without withheld values, and only the table of a design. */
import { CST, Lexer } from 'yaml'
import { csvText } from '../../../analysis/csv/csv-text.ts'
import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import { sourcesOfCode } from '../../../models/framework/parameters/programs.ts'
import { hide, inTheOpen } from '../../inputs/hidden-values.ts'
import { studyRows } from '../../inputs/table/study-table.ts'
import { isUnusedDefault, type PrivateItem, type Sharing } from '../../run/store/sharing.ts'
import { withVariables, type WrittenVariable } from '../../study/text/shared-text.ts'
import type { ResolvedStudy } from '../../study/resolved.ts'

/** A study in YAML. If it has boxes of code, it loses its comments too, where an earlier password may be kept. */
export function packedStudy(text: string, whole: ResolvedStudy, { included, withheld }: Sharing): string {
  const studies = whole.variants.map(({ study }) => study)
  if (studies.every(({ model }) => sourcesOfCode(model.program) === undefined)) return text
  const factors = studies.flatMap(({ description }) => description.factors)
  const packedValue = ({ name, parameter, value: written }: WrittenVariable): PlainValue => {
    const value = inTheOpen(written)
    const levels = factors.flatMap((factor) => (factor.name === parameter ? factor.levels : []))
    if (isNamed(name, value, included) || levels.includes(value)) return value
    const hidden = hide(name, written)
    if (withheld.some(({ input }) => input?.value === hidden)) return hidden
    // No run has this default. A level of its kind takes its place, since the kind decides how a range is read.
    return levels.find((level) => Number.isInteger(level) === Number.isInteger(value)) ?? levels[0] ?? hidden
  }
  return withVariables(withoutComments(text), packedValue)
}

/** A name stands for the values that the runs have. Only if they have none does it stand for a default. */
function isNamed(name: string, value: PlainValue, included: readonly PrivateItem[]): boolean {
  const ofName = included.filter((item) => item.name === name)
  const used = ofName.filter((item) => !isUnusedDefault(item))
  return (used.length > 0 ? used : ofName).some(({ text }) => text === String(value))
}

/** Every line keeps its number. */
function withoutComments(yaml: string): string {
  const markers: readonly string[] = [CST.DOCUMENT, CST.FLOW_END, CST.SCALAR]
  const tokens = [...new Lexer().lex(yaml)]
  const isComment = (token: string, i: number): boolean => token.startsWith('#') && tokens[i - 1] !== CST.SCALAR
  return tokens.filter((token, i) => !markers.includes(token) && !isComment(token, i)).join('')
}

/** The factors and levels in the file of a design, without its titles and comments. */
export function packedDesign(text: string): string {
  const [header, ...rows] = studyRows(text, (_, problem) => new Error(problem)).map(({ cells }) => cells)
  return csvText(header!, rows)
}

/** The keys of a package.json that say which packages are installed, and how modules are loaded. */
const keysOfPackages = [
  'name',
  'version',
  'type',
  'imports',
  'exports',
  'engines',
  'workspaces',
  'dependencies',
  'devDependencies',
  'optionalDependencies',
  'peerDependencies',
  'peerDependenciesMeta',
  'overrides',
]

/** The user's package.json without its scripts and settings. */
export function packedManifest(text: string): string {
  const entries = Object.entries(JSON.parse(text) as object).filter(([key]) => keysOfPackages.includes(key))
  return `${JSON.stringify(Object.fromEntries(entries), undefined, 2)}\n`
}
