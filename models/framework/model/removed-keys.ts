import type { Model } from './declaration.ts'
import { defineModel } from './definition.ts'

type OfRelease2 = Model & { readonly controls?: unknown; readonly laws?: { outage?: unknown; defaultEnd?: unknown } }

/**
 * @internal Stands for `defineModel` in the programs that release 2 has saved with results: see `analysis/upgrade/sources.ts`.
 * The keys that it drops change no saved run, which states its window.
 */
export function defineModelOfRelease2({ controls: _controls, ...model }: OfRelease2): Model {
  const { outage: _outage, defaultEnd: _defaultEnd, ...laws } = model.laws ?? {}
  return defineModel({ ...model, laws } as never)
}
