/**
 * The names that bundled models had in release 1. Only the migration of stored results (`analysis/upgrade/`) and the
 * messages about unknown names use them.
 */

type Names = Readonly<Record<string, string>>

/** `p99Response` stands for every percentile. */
const latency: Names = { meanResponse: 'meanLatency', p99Response: 'p99Latency' }
const callRate: Names = { callRate: 'arrivalRate' }
const lookupRate: Names = { lookupRate: 'arrivalRate' }
const think: Names = { thinkTime: 'think' }

/** By model, the present name of each former one. */
export const formerNames: Readonly<Record<string, Names>> = {
  'clusters/work-stealing': latency,
  'machines/load-sharing': latency,
  'naming/directory': lookupRate,
  'naming/mobile-objects': lookupRate,
  'p2p/chord': lookupRate,
  'protocols/chord': lookupRate,
  'rpc/call': think,
  'rpc/replication-stub': callRate,
  'rpc/retries': { ...callRate, ...think, queueLimit: 'linkQueue', goodput: 'throughput', sloGoodput: 'goodput' },
  'servers/organisation': latency,
  'servers/thin-client': latency,
  'threads/thread-pool': latency,
  'web/cache': latency,
  'webos/replica-choice': callRate,
  'webos/server-choice': callRate,
}

/** Undefined unless the name is among the former ones. */
export function presentName(names: Names, name: string): string | undefined {
  const [percentile = 'p99'] = /^p[\d.]+/.exec(name) ?? []
  const listed = name.replace(percentile, 'p99')
  return Object.hasOwn(names, listed) ? names[listed]!.replace('p99', percentile) : undefined
}

/** What a former name is called now, if the candidates have that. Any percentile goes with a declared one. */
export function presentNameAmong(given: string, candidates: readonly string[]): string | undefined {
  const stem = (name: string): string => name.replace(/^p[\d.]+/, 'p')
  return Object.values(formerNames)
    .map((names) => presentName(names, given))
    .find((name) => name !== undefined && candidates.some((one) => stem(one) === stem(name)))
}
