/* Writes a draft as a study file. Text from the traces stands only in comments, on one line. */
import { many } from '../../../analysis/words.ts'
import { type StepOf, targetOf } from '../../../models/framework/model/description.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import { roundedQuantity } from '../../../models/framework/values/quantity.ts'
import { sizeText } from '../../../models/framework/systems/capacity/tell-overload.ts'
import type { Traffic } from '../cluster/cluster.ts'
import { visible } from '../../../experiments/inputs/measurements/measured-load.ts'
import type { Imported } from '../../../experiments/study/imported.ts'
import type { Draft, EndpointDraft, ServiceDraft } from './draft.ts'
import { endpointOf, isTraining, nameOf, uniqueName } from './endpoints.ts'
import { sourced } from './sizes.ts'
import { lawText, meanOf, timeText } from './times.ts'
import { percentText } from '../../../models/framework/values/numbers.ts'

const header = `# Each number is measured (from traces or CPU usage), stated (by manifests or options) or assumed.
# Calls, shares, counts and times are measured. A time includes the network between caller and callee.`

const quoted = (text: string): string => visible(JSON.stringify(text)).replaceAll(/[\p{Zl}\p{Zp}\p{Cn}\uFEFF]/gu, ' ')
const under = (line: string, lines: readonly string[]): string[] => [line, ...lines.map((one) => `  ${one}`)]

/** A value on one line. */
function flow(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flow).join(', ')}]`
  if (typeof value !== 'object') return /^\w[\w.%/ -]*$/.test(String(value)) ? String(value) : JSON.stringify(value)
  if (Object.keys(value!).length === 0) return '{}'
  return `{ ${Object.entries(value!)
    .map(([key, one]) => `${key}: ${key === 'share' && typeof one === 'number' ? percentText(one, 4) : flow(one)}`)
    .join(', ')} }`
}

const waited = 'measured: calls waited whenever this many were open'

/** The size of a pool in each copy, or of all copies together where the spans do not tell these apart. */
function poolOf({ pools, sizes: { copies, instances } }: ServiceDraft, to?: string): { each?: number; all?: number } {
  const size = pools.find((pool) => pool.to === to)?.size
  return size === undefined ? {} : instances < copies[0] ? { all: size * instances } : { each: size }
}

/** @param imported given for the final text, in which every copy has the CPU time of the busiest */
export function studyText({ clients, services }: Draft, imported?: Imported): string {
  const byPart = new Map(services.map((service) => [service.part, service]))
  const taken = new Set(byPart.keys())
  const further = new Map<string, string>()
  /**
   * Adds a part that is no service, once.
   * @returns its name
   */
  const add = (name: string, keys: object, source: string): string =>
    getOrInsert(further, `${flow(keys)} # ${source}`, () => uniqueName(name, taken))
  const traffic = (from: ServiceDraft | undefined, to: string): Traffic =>
    byPart.get(to)!.workload.traffic?.get(from?.service) ?? {}
  // Its retries are then in routes, and not in its client.
  const isRouted = (from: ServiceDraft): boolean => from.called.some((to) => traffic(from, to).route !== undefined)
  /** The part that a caller names in order to reach a service: a route of Istio, or a pool that all copies share. */
  function entrance(from: ServiceDraft | undefined, to: string): string {
    const [owner, size] =
      from && poolOf(from, to).all ? [from.part, poolOf(from, to).all] : [to, poolOf(byPart.get(to)!).all]
    const pool = { part: 'bulkhead', size, calls: to }
    const calls = size === undefined ? to : add(`pool ${to}`, pool, `${waited} in all copies of ${owner}`)
    const route = traffic(from, to).route ?? (from?.workload.hasSidecar === true && isRouted(from) && {})
    return route ? add(`to ${to}`, { part: 'retry', like: 'istio', ...route, calls }, 'stated') : calls
  }
  const routed = (from?: ServiceDraft) => (name: string) => `${entrance(from, targetOf(name)[0])}.${targetOf(name)[1]}`
  const ofClients = clients.flatMap(({ part, rate: [rate, source], requests }) => {
    const mix = [...Map.groupBy(requests, endpointOf)].sort((a, b) => b[1].length - a[1].length)
    return under(`${part}:`, [
      'part: open-clients # assumed: Poisson arrivals',
      `rate: ${roundedQuantity(rate, '1/s')} # ${source}`,
      ...under(
        'calls: # measured',
        mix.map(
          ([endpoint, { length }]) => `${routed()(nameOf(endpoint))}: ${percentText(length / requests.length, 4)}`,
        ),
      ),
    ])
  })
  const ofServices = services.flatMap((service) => {
    const { part, sizes, called, workload, endpoints, correlation } = service
    const { copies, cpu, cores, demand, skew, autoscaler } = sizes
    const threads = sourced(poolOf(service).each, waited)
    const pools = called.flatMap((to) => {
      const size = sourced(poolOf(service, to).each, waited) ?? sourced(traffic(service, to).connections, 'stated')
      return size === undefined ? [] : `${entrance(service, to)}: ${size[0]} # ${size[1]}`
    })
    if (autoscaler !== undefined) {
      const { min, max, target, keys } = autoscaler
      const given = { scales: part, follows: 'cpu', target: percentText(target, 4), min, max, ...keys }
      add(`scale ${part}`, { part: 'autoscaler', like: 'kubernetes', ...given }, 'stated; its start-up time is assumed')
    }
    return under(`${part}:${service.service === part ? '' : ` # ${quoted(service.service)}`}`, [
      'part: service',
      ...Object.entries({ copies, cpu, cores, threads }).flatMap(([key, size]) =>
        size === undefined ? [] : `${key}: ${sizeText(`.${key}`, size[0])} # ${size[1]}`,
      ),
      ...(correlation === undefined ? [] : [`correlation: ${correlation.toFixed(2)} # measured`]),
      ...(workload.hasSidecar === true && called.length > 0
        ? [`client: { like: istio${isRouted(service) ? ', attempts: 1' : ''} } # stated: it has a sidecar`]
        : []),
      ...(pools.length > 0 ? under('pools:', pools) : []),
      demand === undefined
        ? 'work: 0s # assumed: without CPU usage, all its time is delay'
        : `# work and overhead: ${demand.source}${skew >= 1.005 ? `; of the busiest pod, at ${skew.toFixed(2)} times the mean` : ''}`,
      ...under(
        'endpoints:',
        endpoints.flatMap((endpoint) => endpointLines(endpoint, imported ? skew : 1, routed(service))),
      ),
    ])
  })
  const trust = Object.entries(imported ?? {}).map(([key, value]) => `${key}: ${flow(value)}`)
  return [
    header,
    `title: ${many(services.length, 'service')} from traces`,
    ...(imported === undefined
      ? []
      : under('imported: # answers that this evidence does not support are undecided', trust)),
    ...under('system:', [...ofClients, ...ofServices, ...Array.from(further, ([keys, name]) => `${name}: ${keys}`)]),
    '',
  ].join('\n')
}

function renamed(step: StepOf, name: (target: string) => string): StepOf {
  if (typeof step === 'string') return name(step)
  if ('to' in step) return { ...step, to: name(step.to) }
  return 'calls' in step
    ? { ...step, calls: step.calls.map((one) => renamed(one, name)) }
    : { ...step, together: step.together.map((one) => renamed(one, name)) }
}

/** CPU time beyond the work is overhead. */
function endpointLines(
  { endpoint, steps, times, cpu }: EndpointDraft,
  skew: number,
  routed: (name: string) => string,
): string[] {
  const overhead = skew * (cpu ?? 0) - meanOf(times.work)
  return under(
    `${endpoint.key}: # ${quoted(endpoint.name)}, measured on ${many(endpoint.calls.filter(isTraining).length, 'call')}`,
    [
      ...(cpu === undefined ? [] : [`work: ${lawText(times.work)}`]),
      ...(overhead > 1e-7 ? [`overhead: ${timeText(overhead)}`] : []),
      ...(cpu === undefined || meanOf(times.delay) > 1e-7 ? [`delay: ${lawText(times.delay)}`] : []),
      ...(steps.length > 0
        ? under(
            'calls:',
            steps.map((step) => `- ${flow(renamed(step, routed))}`),
          )
        : []),
    ],
  )
}
