import { Document, isPair, isScalar, parse, visit } from 'yaml'
import { withoutUnused } from '../../../../experiments/study/factors/read-free-factors.ts'
import { isJson, textInLink } from '../../../../experiments/study/study-link.ts'
import { isOfPolicy } from '../../../../models/framework/model/policy/policy.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import type { Content } from '../catalogue.ts'
import { oneSetting } from '../setting/contents.ts'
import { withFixed, withValueOf } from './edit-text.ts'

/** The files of the bundled systems, comments and all. */
const files = import.meta.glob<string>('../../../../experiments/studies/systems/*.yaml', {
  query: '?raw',
  import: 'default',
})

/**
 * The text of the study file that a system on the page is.
 * @param origin address that brought it: where that has a file, it is this one with what was set since
 */
export async function textToDraw(origin: string, content: Content, model: Model): Promise<string> {
  const { fix = {}, vary = {} } = content
  // A factor such as `intensity` has no part in which its present value could stand, so the study is reduced to this setting.
  if (Object.keys(vary).some((name) => !name.includes('.') && Object.hasOwn(fix, name))) {
    const setting = withoutUnused(oneSetting(content), model.free)
    const { lesson } = content
    const losesFactor = Object.keys(lesson?.set ?? {}).some((name) => name in fix && !(name in setting.fix!))
    return drawnText({ ...setting, ...(lesson && !losesFactor && { lesson }) }, model)
  }
  const text = (await files[`../../../../experiments/studies/${origin.slice(1)}.yaml`]?.()) ?? textInLink(origin)
  if (text === undefined || isJson(text)) return drawnText(content, model)
  return withSetting(text, content, model)
}

/** A file with what was set on the page: in the parts, unless the file has it under `fix`. */
function withSetting(text: string, { fix = {}, system = {} }: Content, { parameters }: Model): string {
  return Object.entries(fix).reduce((left, [name, value]) => {
    const [part = '', ...key] = name.split('.')
    const isOfPart = key.length > 0 && Object.hasOwn(system, part) && parameters[name]?.field === undefined
    return isOfPart && !isOfPolicy({ parameters }, name)
      ? withValueOf(left, part, key.join('.'), value)
      : withFixed(left, name, value)
  }, text)
}

/** Longer maps and lists than this stand on several lines. */
const longest = 110

/** A study as people write it: a line for each part. */
function drawnText({ model: _, title, question, system, faults, fix, ...rest }: Content, model: Model): string {
  const parts = system ?? (model.system!.parts as NonNullable<Content['system']>)
  const { faults: happens = faults ?? model.system!.faults, ...set } = fix ?? {}
  const content = {
    title,
    question,
    system: parts,
    faults: typeof happens === 'string' ? parse(happens) : happens,
    ...rest,
  }
  const document = new Document(JSON.parse(JSON.stringify(content)))
  visit(document, {
    Collection(_, node, path) {
      const above = path.at(-1)
      const isSystem = isPair(above) && isScalar(above.key) && above.key.value === 'system'
      if (path.length > 1 && !isSystem) node.flow = JSON.stringify(node).length < longest
    },
  })
  return withSetting(document.toString({ lineWidth: 0 }), { ...rest, title, system: parts, fix: set }, model)
}
