import type { Study } from '../../../../experiments/study/study.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'

type Derive = Study['content']['derive']

/** What a study derives from a parameter, directly or not. */
export function followersOf(derive: Derive = {}, name: string): string[] {
  const found = new Set([name])
  // The loop also visits what it adds.
  for (const one of found)
    for (const [other, formula] of Object.entries(derive))
      if (
        String(formula)
          .split(/'[^']*'|[^\w.]/)
          .includes(one)
      )
        found.add(other)
  return [...found].slice(1)
}

const derivations = new WeakMap<Model, Derive>()

/**
 * Remembers the `derive` section of a study by its model, for `twinsOf`. It does so only for a system, whose model
 * belongs to one study; any other model is shared by studies with different formulas.
 */
export function noteFollowers({ content, model }: Study): void {
  if (content.system !== undefined) derivations.set(model, content.derive)
}

/** The same parameter of other parts, where the study gives it the value of this one. */
export function twinsOf(model: Model, name: string): string[] {
  const key = name.slice(name.indexOf('.'))
  const isPlainCopy = (formula: unknown): boolean => String(formula) in model.parameters
  const hasSameKey = (other: string): boolean => other === other.split('.')[0] + key
  const copied = Object.entries(derivations.get(model) ?? {}).filter(
    ([other, formula]) => isPlainCopy(formula) && hasSameKey(other),
  )
  return followersOf(Object.fromEntries(copied), name)
}
