import type { BoxOfStudy } from '../../../../experiments/study/system/code-box.ts'
import { hiddenEnv } from '../../../code/study/code-env.ts'
import { textOfValue } from '../../../../models/framework/parameters/data/input-texts.ts'
import type { PlainValue } from '../../../../models/framework/parameters/parameter.ts'
import type { PartKind } from '../../../../models/framework/systems/parts/part.ts'
import { codeKind } from '../../../code/box/code-kind.ts'

/** The kind of a box of code on a page. Its runs hide `env` as those of a sweep do, but its fields show the values. */
export function describedBox(box: BoxOfStudy): PartKind {
  const { env, hiddenVariables } = hiddenEnv(box, box.place, () => undefined)
  const kind = codeKind(box.name, box.sources.code, env, undefined, hiddenVariables)
  const format = (value: PlainValue): string => textOfValue(String(value)) ?? String(value)
  for (const name of hiddenVariables) Object.assign(kind.parameters[`env.${name}`]!, { format })
  return kind
}
