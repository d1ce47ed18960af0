import type { PartKind } from '../../../../models/framework/systems/parts/part.ts'
import { getOrInsert } from '../../../../models/framework/values/maps.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { sourceOfObject } from '../../../../experiments/study/study-object.ts'
import { readStudy, type Study, type StudyLibrary } from '../../../../experiments/study/study.ts'
import type { BoxOfStudy } from '../../../../experiments/study/system/code-box.ts'
import type { Content } from '../catalogue.ts'
import { noteFollowers } from '../words/followers.ts'
import { chosenVariant, refuseVariants } from '../../../../experiments/study/variants/overlay.ts'
import type { ResolvedStudy } from '../../../../experiments/study/resolved.ts'
import { resolveStudy } from '../../../../experiments/study/resolve.ts'
import { textOfValue } from '../../../../models/framework/parameters/data/input-texts.ts'

/** Each bundled model, loaded when it is opened. */
const modules = import.meta.glob<{ default: Model }>('../../../../models/*/*/model.ts')

const pathOf = (name: string): string => `../../../../models/${name}/model.ts`
const nameOf = (path: string): string => /models\/(.*)\/model\.ts$/.exec(path)![1]!

/** Whether any copy of the explorer has the model of a study; a system names none. */
export const isBundledModel = (name: string | undefined): boolean =>
  name === undefined || modules[pathOf(name)] !== undefined

const ownFiles = () => import('./own-files.ts')

/** Each kind of part, in the folder of its name. */
const partModules = import.meta.glob<PartKind>('../../../../models/parts/*/part.ts', { import: 'default' })

type Kinds = () => Promise<Iterable<readonly [string, PartKind]>>

const allKinds: Kinds = async () => (await import('../../../../models/parts/index.ts')).partKinds

/** Only the kinds that a system names: the others would add up to 90 kB to its page. */
function kindsIn({ system }: Content): Kinds {
  return async () => {
    const loads = Object.values(system!).flatMap(
      (given) => partModules[`../../../../models/parts/${given?.['part']}/part.ts`] ?? [],
    )
    return (await Promise.all(loads.map((load) => load()))).map((kind) => [kind.name, kind])
  }
}

/** Where a study finds models, parts and policies on a page. */
const libraryWith = (partKinds = allKinds): StudyLibrary => ({
  modelNames: async () => Object.keys(modules).map(nameOf),
  async findModel(name) {
    const model = (await modules[pathOf(name)]?.())?.default ?? (await (await ownFiles()).ownModel(name))
    return model && { model }
  },
  loadPolicy: async (path) => (await ownFiles()).ownPolicy(path),
  async systems(ownParts) {
    const [loaded, { modelOfSystem }] = await Promise.all([
      partKinds(),
      import('../../../../models/framework/systems/system.ts'),
    ])
    const kinds = new Map(loaded)
    for (const path of ownParts) {
      const kind = await (await ownFiles()).ownPart(path)
      kinds.set(path, kind).set(kind.name, kind)
    }
    return {
      kinds,
      // The page only describes a box of code; its runs are done in Node.
      async addCode(box) {
        const kind = await describedBox(box)
        kinds.set(kind.name, kind)
      },
      find: async (system) => ({ model: modelOfSystem(system, kinds) }),
    }
  },
  readText: () => undefined,
})

/** The kind of a box of code on a page. Its runs hide `env` as those of a sweep do, but its fields show the values. */
async function describedBox(box: BoxOfStudy): Promise<PartKind> {
  const { hiddenEnv } = await import('../../../code/study/code-env.ts')
  const { codeKind } = await import('../../../code/box/code-kind.ts')
  const { env, hiddenVariables } = hiddenEnv(box, box.place, () => undefined)
  const kind = codeKind(box.name, box.sources.code, env, undefined, hiddenVariables)
  const format = (value: unknown): string => textOfValue(String(value)) ?? String(value)
  for (const name of hiddenVariables) Object.assign(kind.parameters[`env.${name}`]!, { format })
  return kind
}

/** The latest studies by their content as JSON: several views of a page ask for the same. */
const studies = new Map<string, Promise<ResolvedStudy>>()
const mostKept = 4

/**
 * Reads the content of a study file, with all its variants.
 * @throws {StudyError} for the first problem
 */
export function resolveContent(content: Content): Promise<ResolvedStudy> {
  // JSON has the same text for null and infinity.
  const key = JSON.stringify(content, (_, value) => (value === Infinity ? '.inf' : value))
  const study = getOrInsert(studies, key, () => readContent(content))
  study.catch(() => studies.delete(key))
  if (studies.size > mostKept) studies.delete([...studies.keys()][0]!)
  return study
}

async function readContent(content: Content): Promise<ResolvedStudy> {
  const resolveWith = (kinds: Kinds): Promise<ResolvedStudy> =>
    resolveStudy({ name: 'study', source: sourceOfObject(content), library: libraryWith(kinds) })
  // A variant may have further kinds, and a message may name the kinds that the system lacks, or their presets.
  const resolved = await resolveWith(kindsIn(content)).catch(() => resolveWith(allKinds))
  for (const { study } of resolved.variants) noteFollowers(study)
  return resolved
}

/** Like `resolveContent`, for the views that show one design. */
export async function studyOf(content: Content): Promise<Study> {
  refuseVariants(sourceOfObject(content))
  return (await resolveContent(content)).variants[0]!.study
}

/**
 * One variant of a study, as the content of an ordinary one.
 * @throws {StudyError} for the first problem
 */
export async function contentOfVariant(content: Content, variant: string): Promise<Content> {
  const [source] = chosenVariant(sourceOfObject(content), { variant })
  return (await readStudy('study', source, libraryWith())).content as Content
}

/**
 * Reads the text of a study file.
 * @param file its name, for messages
 * @throws {StudyError} for the first problem, with its place
 */
export async function studyOfText(file: string, text: string): Promise<Study> {
  const { StudyText } = await import('../../../../experiments/study/text/text.ts')
  return readStudy('study', new StudyText(file, text), libraryWith())
}
