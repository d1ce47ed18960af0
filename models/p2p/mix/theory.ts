import { math } from '../../../engine/index.ts'
import type { Settings } from './parameters.ts'

const { log2, pow } = math

/** Mean time of a message inside, s: by Little's law, from the messages that are there on average. */
function delay({ kind, rate, batch, pool, period, meanDelay }: Settings): number {
  if (kind === 'timed') return period / 2
  if (kind === 'stop-and-go') return meanDelay
  return ((batch - 1) / 2 + (kind === 'pool' ? pool : 0)) / rate
}

/** @source Serjantov, Danezis, Privacy Enhancing Technologies 2002 */
function entropy({ kind, batch, pool, rate, period, meanDelay }: Settings): number | undefined {
  if (kind === 'threshold') return log2(batch)
  // The number of rounds a message stays is geometric.
  if (kind === 'pool') return log2(batch + pool) + (pool === 0 ? 0 : (pool / batch) * log2((batch + pool) / pool))
  // Differential entropy of the exponential distribution; exact for many messages.
  if (kind === 'stop-and-go') return rate * meanDelay < 20 ? undefined : log2(math.exp(1) * rate * meanDelay)
  // A message leaves together with all others that arrived in its period.
  const others = rate * period
  if (others > 1e6) return log2(others)
  let sum = 0
  const reach = 10 * Math.sqrt(others) + 20
  for (let k = Math.max(0, Math.floor(others - reach)); k < others + reach; k++) {
    sum += math.exp(k * math.ln(others) - others - math.gammaln(k + 1)) * log2(1 + k)
  }
  return sum
}

/** The closed forms of the metrics, each undefined where none is known. */
export const formulas = {
  delay,
  entropy,
  effectiveSet(p: Settings): number | undefined {
    const bits = entropy(p)
    return bits === undefined ? undefined : pow(2, bits)
  },
  lostInCrash: (p: Settings) => p.rate * delay(p),
  suspects: (p: Settings) => 1 + (p.members - 1) * pow(p.online, p.rounds),
  /** Mean of the longest of geometric times, one for each other member. */
  messagesToAlone(p: Settings): number | undefined {
    if (p.online === 1) return undefined
    let sum = 1
    for (let left = p.online; left * p.members > 1e-12; left *= p.online) sum += 1 - pow(1 - left, p.members - 1)
    return sum
  },
}
