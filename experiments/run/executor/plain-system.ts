import { textOfValue } from '../../../models/contract/data/input-texts.ts'
import type { System } from '../../../models/contract/model/description.ts'
import type { Model } from '../../../models/definition.ts'

/** What `programOfSystem` writes for a system of built-in parts. */
const plain = /^import \{ system \} from "meanwhile:\/parts"\n\nexport default system\((\{\n[^]*\n\}), \[\]\)\n$/

/**
 * The model of a program that only describes a system of built-in parts; undefined for any other. It is what the program exports,
 * but to import the program would load every kind of part.
 */
export async function plainSystem(program: string): Promise<Model | undefined> {
  const system = systemIn(textOfValue(program) ?? '')
  if (system === undefined) return undefined
  const { loadKinds } = await import('../../../models/parts/kinds.ts')
  const { modelOfSystem } = await import('../../../models/systems/system.ts')
  const names = Object.values(system.parts).map(({ part }) => part)
  return { ...modelOfSystem(system, await loadKinds(names)), program }
}

function systemIn(text: string): System | undefined {
  const data = plain.exec(text)?.[1]
  try {
    return data === undefined ? undefined : (JSON.parse(data) as System)
  } catch {
    // A program in a results folder may have been edited.
    return undefined
  }
}
