/* Writes a draft as a study file. Text from the traces stands only in comments, on one line. */
import { groupBy } from '../../../analysis/group-by.ts'
import { many } from '../../../analysis/methods/words.ts'
import { type StepOf, targetOf } from '../../../models/contract/model/description.ts'
import { getOrInsert } from '../../../models/contract/values/maps.ts'
import { roundedQuantity } from '../../../models/contract/values/quantity.ts'
import { sizeText } from '../../../models/systems/capacity/tell-overload.ts'
import type { Traffic } from '../../inputs/measurements/cluster/cluster.ts'
import { visible } from '../../inputs/measurements/measured-load.ts'
import type { Imported } from '../../study/imported.ts'
import type { Draft, EndpointDraft, ServiceDraft } from './draft.ts'
import { endpointOf, isTraining, nameOf, uniqueName } from './endpoints.ts'
import { sourced } from './sizes.ts'
import { lawText, meanOf, timeText } from './times.ts'

const header = `# Each number is measured (from traces or CPU usage), stated (by manifests or options) or assumed.
# Calls, shares, counts and times are measured. A time includes the network between caller and callee.`

export const percentText = (share: number): string => `${Number((100 * share).toPrecision(4))}%`
const quoted = (text: string): string => visible(JSON.stringify(text)).replaceAll(/[\p{Zl}\p{Zp}\p{Cn}\uFEFF]/gu, ' ')
const under = (line: string, lines: readonly string[]): string[] => [line, ...lines.map((one) => `  ${one}`)]

/** A value on one line. */
function flow(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flow).join(', ')}]`
  if (typeof value !== 'object') return /^\w[\w.%/ -]*$/.test(String(value)) ? String(value) : JSON.stringify(value)
  if (Object.keys(value!).length === 0) return '{}'
  return `{ ${Object.entries(value!)
    .map(([key, one]) => `${key}: ${key === 'share' && typeof one === 'number' ? percentText(one) : flow(one)}`)
    .join(', ')} }`
}

const waited = 'measured: calls waited whenever this many were open'

/** The size of a pool in each copy, or of all copies together where the spans do not tell these apart. */
function poolOf({ pools, sizes: { copies, instances } }: ServiceDraft, to?: string): { each?: number; all?: number } {
  const size = pools.find((pool) => pool.to === to)?.size
  return size === undefined ? {} : instances < copies[0] ? { all: size * instances } : { each: size }
}

/** Writes the parts that stand in front of services: routes of Istio, pools that copies share, and balancers with weights. */
class Fronts {
  readonly lines: string[] = []
  private readonly taken: Set<string>
  private readonly services: ReadonlyMap<string, ServiceDraft>
  private readonly names = new Map<string, string>()

  constructor(services: readonly ServiceDraft[]) {
    this.services = new Map(services.map((service) => [service.part, service]))
    this.taken = new Set(this.services.keys())
  }

  traffic(from: ServiceDraft | undefined, to: string): Traffic {
    return this.services.get(to)!.workload.traffic?.get(from?.service) ?? {}
  }

  /** Whether its retries are in routes, and not in its client. */
  isRouted(from: ServiceDraft): boolean {
    return from.called.some((to) => this.traffic(from, to).route !== undefined)
  }

  /** The part that a caller names in order to reach a service. */
  entrance(from: ServiceDraft | undefined, to: string): string {
    const service = this.services.get(to)!
    const { skew, copies } = service.sizes
    let calls = to
    if (skew !== undefined) {
      const weight = Math.min(1000, (skew[0] * (copies[0] - 1)) / Math.max(1e-9, copies[0] - skew[0]))
      const weights = [Number(weight.toPrecision(3)), ...Array<number>(copies[0] - 1).fill(1)].join(':')
      calls = this.add(`among ${to}`, { part: 'balancer', policy: 'random', weights, calls }, skew[1])
    }
    for (const [name, size] of [
      [`threads of ${to}`, poolOf(service).all],
      [`pool ${from?.part} ${to}`, from && poolOf(from, to).all],
    ] as const)
      if (size !== undefined) calls = this.add(name, { part: 'bulkhead', size, calls }, `${waited} in all copies`)
    const { route = from?.workload.hasSidecar === true && this.isRouted(from) ? {} : undefined } = this.traffic(
      from,
      to,
    )
    return route ? this.add(`to ${to}`, { part: 'retry', like: 'istio', ...route, calls }, 'stated') : calls
  }

  /** @returns the name of the part, which is written once */
  add(name: string, keys: object, source: string): string {
    return getOrInsert(this.names, name + flow(keys), () => {
      const own = uniqueName(name, this.taken)
      this.lines.push(`${own}: ${flow(keys)} # ${source}`)
      return own
    })
  }
}

/** @param imported given for the final text, which takes every copy to be as busy as the busiest */
export function studyText({ clients, services }: Draft, imported?: Imported): string {
  const fronts = new Fronts(services)
  const routed = (from: ServiceDraft | undefined) => (name: string) =>
    `${fronts.entrance(from, targetOf(name)[0])}.${targetOf(name)[1]}`
  const ofClients = clients.flatMap(({ part, rate: [rate, source], requests }) => {
    const mix = [...groupBy(requests, endpointOf)].sort((a, b) => b[1].length - a[1].length)
    return under(`${part}:`, [
      'part: open-clients # assumed: Poisson arrivals',
      `rate: ${roundedQuantity(rate, '1/s')} # ${source}`,
      ...under(
        'calls: # measured',
        mix.map(
          ([endpoint, { length }]) =>
            `${routed(undefined)(nameOf(endpoint))}: ${percentText(length / requests.length)}`,
        ),
      ),
    ])
  })
  const ofServices = services.flatMap((service) => {
    const { part, sizes, called, workload, endpoints, correlation } = service
    const { copies, cpu, cores, demand, autoscaler } = sizes
    const threads = sourced(poolOf(service).each, waited)
    const pools = called.flatMap((to) => {
      const size =
        sourced(poolOf(service, to).each, waited) ?? sourced(fronts.traffic(service, to).connections, 'stated')
      return size === undefined ? [] : `${fronts.entrance(service, to)}: ${size[0]} # ${size[1]}`
    })
    if (autoscaler !== undefined) {
      const { min, max, target, keys } = autoscaler
      const given = {
        part: 'autoscaler',
        like: 'kubernetes',
        scales: part,
        follows: 'cpu',
        target: percentText(target),
      }
      fronts.add(`scale ${part}`, { ...given, min, max, ...keys }, 'stated; its start-up time is assumed')
    }
    return under(`${part}:${service.service === part ? '' : ` # ${quoted(service.service)}`}`, [
      'part: service',
      ...Object.entries({ copies, cpu, cores, threads }).flatMap(([key, size]) =>
        size === undefined ? [] : `${key}: ${sizeText(`.${key}`, size[0])} # ${size[1]}`,
      ),
      ...(correlation === undefined ? [] : [`correlation: ${correlation.toFixed(2)} # measured`]),
      ...(workload.hasSidecar === true && called.length > 0
        ? [`client: { like: istio${fronts.isRouted(service) ? ', attempts: 1' : ''} } # stated: it has a sidecar`]
        : []),
      ...(pools.length > 0 ? under('pools:', pools) : []),
      demand === undefined
        ? 'work: 0s # assumed: without CPU usage, all its time is delay'
        : `# work and overhead: ${demand.source}${sizes.excess >= 1.005 ? `; of the busiest pod, at ${sizes.excess.toFixed(2)} times the mean` : ''}`,
      ...under(
        'endpoints:',
        endpoints.flatMap((endpoint) => endpointLines(endpoint, imported ? sizes.excess : 1, routed(service))),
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
    ...under('system:', [...ofClients, ...ofServices, ...fronts.lines]),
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
  excess: number,
  routed: (name: string) => string,
): string[] {
  const overhead = excess * (cpu ?? 0) - meanOf(times.work)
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
