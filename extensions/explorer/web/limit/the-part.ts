import { withCapital } from '../../../../analysis/chart/text.ts'
import { partLabel } from '../words.ts'
import { withSmall } from '../words/labels.ts'

/** Nouns that take an article; other names of parts are proper names, and singular like these. */
const nouns =
  /(^| )(autoscaler|backend|balancer|batcher|breaker|broker|browser|bulkhead|cache|catalogue|check|database|fallback|gateway|limiter|limit|llm|provider|quota|sdk|throttle|network|pod|pool|proxy|queue|reader|retry|router|scanner|search|server|service|shard|station|store|topic|worker)$/i

const plurals = /(^| )(agents|connections|pods|replicas|servers|shards|threads|workers)$/i

/** A part within a sentence, always singular: `the database`, `the pool of web servers`, `Redis`. */
export function thePart(name: string): string {
  const label = partLabel(name)
  if (plurals.test(label)) return `the pool of ${withSmall(label)}`
  return nouns.test(label) ? `the ${withSmall(label)}` : label
}

/** A part at the beginning of a sentence. */
export const capitalPart = (name: string): string => withCapital(thePart(name))

export const partNames = { name: thePart, subject: capitalPart }
