import { withCapital } from '../../analysis/chart/text.ts'
import { partLabel } from '../words.ts'
import { entryOfKind } from '../words/labels.ts'
import type { Read } from './read-text.ts'

/** What a parameter is called below the name of its part. It needs no model, since a drawing may not run yet. */
export function keyLabel({ parts }: Read, name: string, key: string): string {
  if (key === 'together') return 'Calls in parallel'
  if (key === 'servers' && parts[name]!.copies !== undefined) return 'Servers per copy'
  const entry = entryOfKind('parameters', parts[name]!.part, key)
  return entry === undefined ? partLabel(key) : withCapital(entry.replaceAll(/^~|\|.*/g, ''))
}
