import type { PartKind } from '../../models/systems/parts/part.ts'
import type { Model } from '../../models/definition.ts'
import type { Content } from '../catalogue.ts'

/** A module below models/, as built: Node cannot load its source. */
const compiled = (path: string) =>
  import(/* @vite-ignore */ new URL(`../../dist/models/${path}.js`, import.meta.url).href)

/** The parameters of a model or a part, and their choices; those of `like` are its presets. */
const declaredBy = ({ parameters }: Pick<Model, 'parameters'>): string[] =>
  Object.entries(parameters).flatMap(([key, { choices }]) => [key, ...choices])

/** The keywords of a study, see `Entry`, and the titles of its model and its part. */
export async function keywordsOf(name: string, content: Content): Promise<{ keywords: string[]; titles: string[] }> {
  const kinds: ReadonlyMap<string, PartKind> = (await compiled('parts/index')).partKinds
  if (content.model === undefined) return { keywords: [...new Set(setInSystem(content, kinds))], titles: [] }
  const model: Model = (await compiled(`${content.model}/model`)).default
  // The model of a part also has the parameters of the parts around it.
  const kind = kinds.get(name.replace(/^parts\//, ''))
  const keywords = kind ? [kind.name, ...declaredBy(kind).map((key) => `${kind.name}.${key}`)] : declaredBy(model)
  return { keywords: [...new Set(keywords)], titles: kind ? [model.title, kind.title] : [model.title] }
}

/** A system is found by what it sets or varies, not by all that its parts offer. */
function setInSystem({ system = {}, fix, vary, lesson }: Content, kinds: ReadonlyMap<string, PartKind>): string[] {
  const further = Object.entries({ ...fix, ...lesson?.set, ...vary })
  return Object.entries(system).flatMap(([part, given]) => {
    const kind = kinds.get(String(given['part']))
    if (kind === undefined) return []
    const own = further.filter(([key]) => key.startsWith(`${part}.`)).map(([key, value]) => [key.split('.')[1], value])
    const used = new Set<unknown>([...Object.entries(given), ...own].flat(2))
    const set = declaredBy(kind).filter((word) => used.has(word))
    return [kind.name, ...set.map((word) => `${kind.name}.${word}`)]
  })
}
