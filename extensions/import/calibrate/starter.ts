import { largest } from '../../../models/framework/values/extremes.ts'
import { roundedQuantity } from '../../../models/framework/values/quantity.ts'
import type { MeasuredLoad } from '../../../experiments/inputs/measurements/measured-load.ts'

/** A first study for measurements that come without one: clients and one pool of servers. */
export interface Starter {
  readonly text: string
  /** The last line of the study, with a run length for later commands. The calibration chooses its own. */
  readonly run: string
  readonly unknowns: readonly string[]
  /** The measured loads as if no request had failed: this model has no failures. */
  readonly loads: readonly MeasuredLoad[]
  /** An objective to plan with: the latency at the highest load, with some room. */
  readonly objective: string
}

/** Simulated requests in a run of the study. */
const requests = 20_000

/**
 * @param servers where the user knows their number
 * @throws when no load has both a rate and a latency
 */
export function starterOf(measured: readonly MeasuredLoad[], servers: number | undefined): Starter {
  const loads = measured.map(withoutFailures)
  const rateOf = ({ rate, metrics }: MeasuredLoad): number =>
    Math.min(metrics['throughput']?.value ?? rate ?? 0, rate ?? Infinity)
  const usable = loads.filter((load) => rateOf(load) > 0 && latenciesOf(load).length > 0)
  if (usable.length === 0)
    throw new Error(
      'Without a study, the measurements need a rate or a throughput, and latencies above 0. For the times of tokens, give a study with an llm-server.',
    )
  const peak = largest(usable.map(rateOf))
  const busiest = usable.find((load) => rateOf(load) === peak)!
  const [, work] = latenciesOf(usable[0]!)[0]!
  const [metric, latency] = latenciesOf(busiest).findLast(([name]) => name === 'p99Latency') ?? latenciesOf(busiest)[0]!
  const length = Math.max(requests / peak, 100 * latency)
  const time = (seconds: number): string => roundedQuantity(seconds, 's', 2)
  const text = `title: One pool of servers, calibrated to measurements
system:
  # The rate is the highest that was measured.
  clients: { part: open-clients, rate: ${roundedQuantity(peak, '1/s')}, calls: web }
  # A server handles one request at a time: a worker, a thread or a connection.
  web: { part: station, servers: ${servers ?? Math.ceil(2 * peak * work + 1)}, work: "lognormal(${time(work)}, 1)" }
`
  const run = `run: { warmUp: ${time(length / 10)}, horizon: ${time(length)}, replications: 5 }\n`
  const hasShape = usable.some((load) => latenciesOf(load).length > 1)
  const unknowns = ['web.work', ...(hasShape ? ['web.work.cv'] : []), ...(servers === undefined ? ['web.servers'] : [])]
  return { text, run, unknowns, loads, objective: `clients.${metric} <= ${time(1.2 * latency)}` }
}

function latenciesOf({ metrics }: MeasuredLoad): (readonly [name: string, value: number])[] {
  return Object.entries(metrics)
    .filter(([name, { value }]) => /^(mean|p[\d.]+)Latency$/.test(name) && value > 0)
    .map(([name, { value }]) => [name, value])
}

function withoutFailures(load: MeasuredLoad): MeasuredLoad {
  const { success, throughput, ...others } = load.metrics
  const all = throughput && { throughput: { ...throughput, value: throughput.value / (success?.value || 1) } }
  return { ...load, metrics: { ...all, ...others } }
}
