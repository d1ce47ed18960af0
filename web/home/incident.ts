import type { Content } from '../catalogue.ts'
import type { Outcome } from '../stage/outcome.ts'

const seconds = (time: unknown): number => Number.parseFloat(String(time))
const faultIn = ({ faults }: Content): Readonly<Record<string, unknown>> => (faults as Record<string, unknown>[])[0]!

export const slowFor = (content: Content): number => seconds(faultIn(content)['for'])

export const timeoutIn = ({ system }: Content): number => seconds(system!['retry']!['timeout'])

/** How the run ends, as the second sentence of the title. */
export function endingOf(content: Content, { kind, time, result }: Outcome): string {
  if (kind === 'not recovered') return 'The service never recovered.'
  if (kind !== 'recovered') return `${result}.`
  const later = Math.round(time! - seconds(faultIn(content)['at']) - slowFor(content))
  return `The service was back ${later} seconds later.`
}
