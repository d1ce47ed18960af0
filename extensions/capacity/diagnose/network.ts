/** What the network of a system contributes to a missed objective. */
import { perCent, quantity } from '../../../analysis/chart/amounts.ts'
import type { Objective } from '../search/objective.ts'
import { clientsOf, requestsInside } from './load.ts'
import type { Measured } from './measured.ts'
import type { Reason } from './reason.ts'

/** Fewer lost calls than this share explain nothing, unless they are many of the failures. */
const few = 0.005

/** Applies where most runs name the same link as overloaded or saturated. */
export function fullLink({ runs }: Measured): Reason | undefined {
  const remarks = runs.flatMap(({ remarks: own = [] }) => own.filter(({ subject }) => /^the .*link /.test(subject)))
  const usual = remarks.find(({ subject }) => 2 * remarks.filter((one) => one.subject === subject).length > runs.length)
  if (usual === undefined) return undefined
  const [headline, ...rest] = usual.text.split(/(?<=overloaded|saturated): /)
  const why = rest.join(': ')
  return { isFull: true, headline: `${headline!}.`, sentences: [why[0]!.toUpperCase() + why.slice(1)], bars: [] }
}

/** Applies where the network loses calls, or else where requests spend most of their time on it. */
export function slowNetwork(seen: Measured, { metrics }: Objective): Reason | undefined {
  const lost = seen.metric('network', 'lostCalls')
  const calls = seen.metric('network', 'calls')
  const time = seen.metric('network', 'meanRoundTrip')
  const inside = requestsInside(seen)
  const takes = `A request and its reply are on the network for ${quantity(time, 's')} on average.`
  const isOfSuccess = metrics.every(({ kind }) => kind === 'success')
  const failing = clientsOf(seen).reduce(
    (sum, one) => sum + seen.metric(one, 'throughput') * (1 / seen.metric(one, 'success') - 1) || sum,
    0,
  )
  if (lost > few || (isOfSuccess && lost * calls > 0.25 * failing && lost > 0))
    return {
      headline: `The network loses or cuts off ${perCent(lost)} of the calls.`,
      sentences: ['Their callers wait until a time-out, or until network.brokenAfter.', takes],
      bars: [],
    }
  return !isOfSuccess && calls * time > 0.5 * inside
    ? { headline: 'Most of the latency is on the network.', sentences: [takes], bars: [] }
    : undefined
}
