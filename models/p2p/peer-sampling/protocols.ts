import type { RandomStream } from '../../../engine/index.ts'
import { Newscast } from '../../shared/gossip/newscast.ts'
import type { Views } from '../../shared/gossip/views.ts'
import { Cyclon } from './cyclon.ts'
import { HalfViews } from './half-views.ts'
import type { PeerSampling } from './parameters.ts'
import { WholeViews } from './whole-views.ts'

/** What all protocols have in common. */
export interface Protocol {
  /** The exchange that a live node begins in a cycle. */
  exchange(node: number, cycle: number): void
}

/** The protocol that is requested; undefined for none, which leaves views as they are. */
export function protocolOf(rules: PeerSampling, views: Views, stream: RandomStream): Protocol | undefined {
  if (rules.protocol === 'newscast') return new Newscast(views, stream)
  if (rules.protocol === 'cyclon') return new Cyclon(views, stream, rules.shuffle)
  if (rules.protocol === 'framework-2004') return new WholeViews(views, stream, rules)
  return rules.protocol === 'framework-2007' ? new HalfViews(views, stream, rules) : undefined
}
