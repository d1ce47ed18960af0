import { type Document, isMap, isScalar, type Scalar } from 'yaml'
import { NotEditable } from './not-editable.ts'

/**
 * A box of code names the parts that it calls under `hosts` and `respond` too, and its code names them as hosts.
 * @param to the part that takes the calls to `from` from now on; undefined if none does
 * @throws {NotEditable} if a module would have to change too
 */
export function redirect(document: Document, part: string, from: string, to: string | undefined): void {
  const box = document.getIn(['system', part], true)
  if (!isMap(box) || !box.has('code')) return
  const [hosts, respond] = [box.get('hosts', true), box.get('respond', true)]
  if (to !== undefined && isScalar(respond))
    throw new NotEditable(
      `${String(respond.value)} answers ${part} by the names of parts: change ${from} there and in the study file.`,
    )
  for (const { key, value } of isMap<Scalar, Scalar>(hosts) ? [...hosts.items] : []) {
    if (value?.value !== from) continue
    if (to === undefined) box.deleteIn(['hosts', key.value])
    else value.value = to
  }
  const answers = isMap<Scalar>(respond) ? respond.items.find(({ key }) => key.value === from) : undefined
  if (to === undefined) return void (answers && box.deleteIn(['respond', from]))
  if (answers !== undefined) answers.key.value = to
  if (!isMap(hosts)) box.set('hosts', document.createNode({ [from]: to }, { flow: true }))
  else if (!hosts.has(from)) hosts.set(from, to)
}
