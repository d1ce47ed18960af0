/** One variant as an ordinary study: its keys laid over the shared ones. Errors point at the line that a value comes from. */
import { commandLine, type Settings } from '../../../analysis/command-line.ts'
import { levelOf } from '../../../analysis/variants.ts'
import { choices, isMap, Place } from '../text/place.ts'
import { homeByValue, keyAdvice } from '../schema/unknown-key.ts'
import { inFileOrder, readEach, StudyError } from '../text/study-error.ts'
import type { StudyPath, StudySource } from '../text/text.ts'
import { shortHash } from '../../../models/framework/values/hash.ts'
import { omit } from '../../../models/framework/values/maps.ts'

type Keys = Readonly<Record<string, unknown>>

/** What a variant may say. */
export const variantKeys = [
  'model',
  'system',
  'defaults',
  'zones',
  'network',
  'faults',
  'fix',
  'vary',
  'together',
  'derive',
  'run',
  'metrics',
  'opening',
] as const

const most = { variants: 100, letters: 100 }

/** Keys under `run` without which the variants could not be paired, or shown in one table. */
const alwaysShared = ['seed', 'confidence', 'pairs', 'intervals', 'budget']

export const hasVariants = ({ content }: Pick<StudySource, 'content'>): boolean =>
  isMap(content) && content['variants'] !== undefined

/** A message about a study, with the name of its variant in front if it is one. */
export const ofVariant = ({ source: { variant } }: { readonly source: StudySource }, text: string): string =>
  variant === undefined ? text : `${variant}: ${text}`

/** The hash keeps apart names that differ only in case or in signs, and the runs of a variant whose model has changed. */
export function folderName(variant: string, model = ''): string {
  const words =
    variant
      .slice(0, 40)
      .toLowerCase()
      .match(/[a-z0-9]+/g) ?? []
  return [...words, shortHash(`${variant}/${model}`, 6)].join('-')
}

/** Where its name stands, which YAML may have read as a number. */
export const placeOfVariant = (source: StudySource, name: string): { line: number; column: number } =>
  source.place(['variants', name], 'key') ?? source.place(['variants', Number(name)], 'key') ?? { line: 1, column: 1 }

/** @throws {StudyError} for a name or a key that a variant cannot have */
export function variantNames(source: StudySource): string[] {
  const place = new Place(source, ['variants'])
  const names = isMap(place.value) ? Object.keys(place.value) : []
  if (names.length === 0)
    throw place.wrong('expected a map from names to what differs, such as { small: { fix: { servers: 1 } } }')
  if (names.length > most.variants)
    throw place.keyError(
      `there are ${names.length} variants; expected at most ${most.variants}. Put numbers under "vary"`,
    )
  // An object lists the names that are whole numbers first.
  if (names.some((name) => /^\d+$/.test(name)))
    names.sort((a, b) => inFileOrder(placeOfVariant(source, a), placeOfVariant(source, b)))
  return readEach(names, (name) => {
    const entry = place.at(name)
    if (name === '' || name !== name.trim() || name.length > most.letters || /\p{Cc}/u.test(name))
      throw entry.keyError(
        `expected a name of one line and up to ${most.letters} characters, without spaces at its ends`,
      )
    const first = names.find((other) => levelOf({ name: other }) === levelOf({ name }))!
    if (first !== name) throw entry.keyError(`a table could not tell "${name}" from "${first}"; rename one of them`)
    if (entry.value !== null && !isMap(entry.value)) throw entry.wrong('expected a map, such as { model: p2p/chord }')
    const unknown = Object.keys(entry.value ?? {}).find((key) => !variantKeys.some((one) => one === key))
    if (unknown !== undefined)
      throw entry
        .at(unknown)
        .keyError(
          `unknown key "${unknown}" in a variant.${keyAdvice(entry.at(unknown), variantKeys, 'Keys:', homeByValue(entry.at(unknown)))}`,
        )
    const shared = alwaysShared.find((key) => entry.at('run', key).value !== undefined)
    if (shared === undefined) return name
    throw entry.at('run', shared).keyError(`all variants share "${shared}"; move it to the "run" of the study`)
  })
}

/** @throws {StudyError} for a study with variants, where one design is needed */
export function refuseVariants(source: StudySource): void {
  if (!hasVariants(source)) return
  const names = variantNames(source)
  const option = commandLine(['--set', `variant=${names[0]}`])
  const problem = `this takes one design, and the study has variants: ${names.join(', ')}. Choose one with ${option}`
  throw source.error(['variants'], problem, 'key')
}

/** @param name one of `variantNames` */
export function variantSource(source: StudySource, name: string): StudySource {
  const { variants: _, ...shared } = source.content as Keys
  const variantPlace = new Place(source, ['variants', name])
  const depthIn = (root: Place, path: StudyPath): number =>
    path.filter((__, i) => root.at(...path.slice(0, i + 1)).value !== undefined).length
  const written = (path: StudyPath): StudyPath =>
    depthIn(variantPlace, path) >= depthIn(new Place(source), path) ? variantPlace.at(...path).path : path
  return {
    file: source.file,
    variant: name,
    content: laidOver(shared, (variantPlace.value ?? {}) as Keys),
    error: (path, message, at, offset) => source.error(written(path), `variant "${name}": ${message}`, at, offset),
    place: (path, at) => source.place(written(path), at),
  }
}

/**
 * The variant that `--set variant=...` chooses, and the other settings; both as they are if there is nothing to choose.
 * @throws {StudyError} if there is no such variant
 */
export function chosenVariant<S extends Keys = Settings>(source: StudySource, set: S): [StudySource, S] {
  const { variant, ...rest } = set
  if (variant === undefined || !hasVariants(source)) return [source, set]
  const name = String(variant)
  const names = variantNames(source)
  if (names.includes(name)) return [variantSource(source, name), rest as S]
  throw new StudyError(`--set variant=${name}: ${source.file} has no such variant.${choices(name, names)}`, source.file)
}

const keysOf = (map: unknown): string[] => (isMap(map) ? Object.keys(map) : [])

/** The keys that give a parameter its value. */
const ofValues = ['fix', 'vary', 'derive']

function laidOver(shared: Keys, own: Keys): Keys {
  const replaced =
    'model' in own
      ? ['system', 'defaults', 'zones', ...('system' in shared ? ['faults'] : [])]
      : 'system' in own
        ? ['model']
        : []
  const below: Record<string, unknown> = omit(shared, replaced)
  // What a variant says of a parameter replaces what the study says, under whichever key.
  const ofParts = Object.entries(own['system'] ?? {}).flatMap(([part, keys]) =>
    keysOf(keys).map((key) => `${part}.${key}`),
  )
  const ofNetwork = keysOf(own['network']).map((key) => `network.${key}`)
  for (const key of ofValues) {
    const elsewhere = ofValues.flatMap((other) => (other === key ? [] : keysOf(own[other])))
    if (isMap(below[key])) below[key] = omit(below[key], [...elsewhere, ...ofParts, ...ofNetwork])
  }
  // A network has only one of these, and the keys of links belong to a topology.
  const sources = ['latency', 'matrix', 'topology']
  const source = keysOf(own['network']).find((key) => sources.includes(key))
  if (source !== undefined && isMap(below['network']))
    below['network'] = omit(
      below['network'],
      source === 'topology' ? sources : [...sources, 'linkLatency', 'linkBandwidth', 'routes'],
    )
  return merged(below, own, []) as Keys
}

/** Maps merge by key, and an empty value removes its key. A part that names its kind, a range and a metric are replaced whole. */
function merged(below: unknown, above: unknown, path: readonly string[]): unknown {
  if (!isMap(below) || !isMap(above)) return above
  if (path.length === 2 && ('part' in above || path[0] === 'vary' || path[0] === 'metrics')) return above
  const all = new Map(Object.entries(below))
  for (const [key, value] of Object.entries(above))
    if (value === null && all.has(key)) all.delete(key)
    else all.set(key, merged(all.get(key), value, [...path, key]))
  return Object.fromEntries(all)
}
