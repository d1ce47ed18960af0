import { Copies } from './copies.ts'
import type { Connections } from './part.ts'
import type { Service } from './service.ts'

/** Those among whom a part chooses. */
export interface Among {
  /** At present: another list when somebody has come or gone. */
  readonly members: readonly Service[]
  readonly standIn?: Service | undefined
}

/** Whom a part calls that chooses among several. */
export function among(calls: Connections['calls']): Among {
  return calls instanceof Copies ? calls : { members: [calls ?? []].flat() as readonly Service[] }
}
