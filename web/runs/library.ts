import type { Model } from '../../models/definition.ts'
import { studyOfObject } from '../../experiments/study/study-object.ts'
import { readStudy, type Study, type StudyLibrary } from '../../experiments/study/study.ts'
import type { Content } from '../catalogue.ts'

/** Each bundled model, loaded when it is opened. */
const modules = import.meta.glob<{ default: Model }>('../../models/*/*/model.ts')

const pathOf = (name: string): string => `../../models/${name}/model.ts`
const nameOf = (path: string): string => /models\/(.*)\/model\.ts$/.exec(path)![1]!

/** Whether any copy of the explorer has the model of a study; a system names none. */
export const isBundledModel = (name: string | undefined): boolean =>
  name === undefined || modules[pathOf(name)] !== undefined

/** The model that `meanwhile explore` serves beside the page, where a user has brought one. */
async function broughtModel(): Promise<Model | undefined> {
  const place = new URL('own.js', location.href).href
  const module = (await import(/* @vite-ignore */ place).catch(() => ({}))) as { default?: Model }
  return module.default
}

/** Where a study finds models and parts on a page. @param own a model that is not bundled */
const libraryWith = (own: Model | undefined): StudyLibrary => ({
  modelNames: async () => [...(own === undefined ? [] : [own.name]), ...Object.keys(modules).map(nameOf)],
  async findModel(name) {
    const model = own?.name === name ? own : (await modules[pathOf(name)]?.())?.default
    return model && { model }
  },
  async systems() {
    const [{ partKinds }, { modelOfSystem }] = await Promise.all([
      import('../../models/parts/index.ts'),
      import('../../models/contract/parts/system.ts'),
    ])
    const kinds = new Map(partKinds)
    return {
      kinds,
      // The page only describes a box of code; its runs are done in Node.
      async addCode({ name, sources, env }) {
        const { codeKind } = await import('../../experiments/own-code/box/code-kind.ts')
        const kind = codeKind(name, sources.code, env)
        kinds.set(kind.name, kind)
      },
      find: async (system) => ({ model: modelOfSystem(system, kinds) }),
    }
  },
  readText: () => undefined,
})

/**
 * Reads the content of a study file.
 * @throws {StudyError} for the first problem
 */
export async function studyOf(content: Content): Promise<Study> {
  return studyOfObject(content, libraryWith(isBundledModel(content.model) ? undefined : await broughtModel()))
}

/**
 * Reads the text of a study file.
 * @param file its name, for messages
 * @throws {StudyError} for the first problem, with its place
 */
export async function studyOfText(file: string, text: string): Promise<Study> {
  const { StudyText } = await import('../../experiments/study/text.ts')
  return readStudy('study', new StudyText(file, text), libraryWith(undefined))
}
