// The user's policies in a setting. A study has a policy only while it names the path, so the page keeps paths where a
// model has levels: `./ageing.ts` for `ageing`.

import { policyPaths } from '../../../../experiments/study/policies.ts'
import { withMembers } from '../../../../models/framework/parameters/mix.ts'
import type { PlainValue } from '../../../../models/framework/parameters/parameter.ts'
import { isOfPolicy } from '../../../../models/framework/model/policy/policy.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import type { Content } from '../catalogue.ts'
import { studyOf } from '../runs/library.ts'

/** The path by which a study names a level that is a policy of the user; any other level as it is. */
export function pathOfLevel(content: object, model: Model, name: string, level: PlainValue): PlainValue {
  const parameter = model.parameters[name]
  if (parameter?.decision === undefined) return level
  const paths = policyPaths(content, model)
  const pathOf = (one: PlainValue): PlainValue =>
    paths.find(([other, path]) => other === name && parameter.parse(path) === one)?.[1] ?? one
  return withMembers(level, pathOf)
}

/**
 * A study without the parameters and metrics of the policies that it no longer names.
 * @param model any with the same decisions; without one, only the policies that `fix` replaces are noticed
 */
export async function withoutOtherPolicies(content: Content, model?: Model): Promise<Content> {
  const { fix = {}, measure, derive } = content as Content & { readonly derive?: object }
  const isSuspect = (name: string): boolean =>
    model ? isOfPolicy(model, name) : name.includes('.') && name.slice(0, name.lastIndexOf('.')) in fix
  if (![...Object.keys({ ...fix, ...derive }), ...(measure ?? [])].some(isSuspect)) return content
  const keeping = (isKept: (name: string) => boolean): Content => {
    const kept = (map: object) => Object.fromEntries(Object.entries(map).filter(([name]) => isKept(name)))
    const others = measure?.filter(isKept) ?? []
    const { measure: _, ...rest } = content
    return {
      ...rest,
      fix: kept(fix),
      ...(derive && { derive: kept(derive) }),
      ...(others.length > 0 && { measure: others }),
    }
  }
  // A study that cannot be read without them, such as one that draws such a metric, keeps them all.
  const read = (await studyOf(keeping((name) => !isSuspect(name))).catch(() => undefined))?.model
  return read ? keeping((name) => !isOfPolicy(read, name) || name in read.parameters || name in read.metrics) : content
}
