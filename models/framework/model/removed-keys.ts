import type { Model } from './declaration.ts'
import { defineModel } from './definition.ts'
import { ofLaws } from './known-keys.ts'

/**
 * @internal Stands for `defineModel` in the programs that releases up to 2 have saved with results: see
 * `analysis/upgrade/sources.ts`. These took `controls`, and any key under `laws`. Neither changes a saved run, which states its window.
 */
export function defineModelOfRelease2({ controls: _, ...model }: Model & { readonly controls?: unknown }): Model {
  const laws = Object.fromEntries(Object.entries(model.laws ?? {}).filter(([key]) => key in ofLaws))
  return defineModel({ ...model, laws } as never)
}
