import { type Document, isCollection, isMap, isNode, type Node, Pair, parseDocument, stringify, visit } from 'yaml'
import { placeInSystem } from '../../../../experiments/study/system/part-values.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import { idleSettings } from '../../../../models/framework/model/idle.ts'
import { isJson } from '../../../../experiments/study/study-link.ts'
import { isMap as isObject } from '../../../../experiments/study/text/place.ts'
import { hasVariants } from '../../../../experiments/study/variants/overlay.ts'

/**
 * A study as YAML.
 * @param text the file that it comes from: the keys that are still there keep their order, layout and comments
 */
export function studyFile(content: object, text?: string): string {
  const document = parseDocument(text === undefined || isJson(text) ? '' : text, { merge: true })
  if (!isMap(document.contents) || document.errors.length > 0) return stringify(content)
  // The key that has an anchor may be changed or left out.
  visit(document, { Alias: (_, alias) => alias.resolve(document)!.clone() as Node })
  visit(document, { Value: (_, node) => void delete node.anchor })
  const order = Object.fromEntries(document.contents.items.map(({ key }) => [String(key), undefined]))
  updated(document, document.contents, { ...order, ...content })
  return document.toString({ lineWidth: 0 })
}

/** A node with another value. A map is changed in place. */
function updated(document: Document, node: unknown, value: unknown): unknown {
  if (!isNode(node)) return document.createNode(value)
  if (JSON.stringify(node.toJS(document)) === JSON.stringify(value)) return node
  if (!isMap(node) || !isObject(value)) {
    const made = document.createNode(value, { flow: !isCollection(node) || node.flow === true })
    return Object.assign(made, { comment: node.comment, commentBefore: node.commentBefore })
  }
  node.items = Object.entries(value).flatMap(([name, one]) => {
    const pair = node.items.find(({ key }) => String(key) === name)
    return one === undefined
      ? []
      : new Pair(pair?.key ?? document.createNode(name), updated(document, pair?.value, one))
  })
  return node
}

/** The content of a study without the values that have no effect in it. A page keeps these, but `meanwhile sweep` refuses them. */
export function withoutIdle(study: Study, content: object = study.content): object {
  if (hasVariants({ content })) return content
  const { model, points } = study
  const names = idleSettings(model, points, (name) => name in (study.content.fix ?? {}))
    .filter(({ name, isDefault }) => !isDefault && name in model.parameters && name !== 'faults')
    .map(({ name }) => name)
  const paths = names.flatMap((name) => [['fix', name], placeInSystem(study.content.system, name) ?? []])
  return paths.reduce(without, content)
}

function without(map: object, [key, ...rest]: readonly string[]): object {
  const entries = Object.entries(map).flatMap(([name, value]: [string, object]) =>
    name !== key ? [[name, value]] : rest.length === 0 ? [] : [[name, without(value, rest)]],
  )
  return Object.fromEntries(entries)
}
