/* Writes a draft as a study file. Text from the traces stands only in comments, on one line. */
import { groupBy } from '../../../analysis/group-by.ts'
import { many } from '../../../analysis/methods/words.ts'
import { type StepOf, targetOf } from '../../../models/contract/model/description.ts'
import { roundedQuantity } from '../../../models/contract/values/quantity.ts'
import { sizeText } from '../../../models/systems/capacity/tell-overload.ts'
import { visible } from '../../inputs/measurements/measured-load.ts'
import type { Imported } from '../../study/imported.ts'
import type { Draft, EndpointDraft, ServiceDraft } from './draft.ts'
import { endpointOf, isTraining, nameOf, uniqueName } from './endpoints.ts'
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

export function studyText({ clients, services }: Draft, imported?: Imported): string {
  const taken = new Set(services.map(({ part }) => part))
  // A route of Istio belongs to the callee, so it is a part in front of that.
  const routes = new Map(
    services.map(({ part, workload }) => [part, workload.route === undefined ? part : uniqueName(`to ${part}`, taken)]),
  )
  const routed = (name: string): string => `${routes.get(targetOf(name)[0])}.${targetOf(name)[1]}`
  const ofClients = clients.flatMap(({ part, rate: [rate, source], requests }) => {
    const mix = [...groupBy(requests, endpointOf)].sort((a, b) => b[1].length - a[1].length)
    return under(`${part}:`, [
      'part: open-clients # assumed: Poisson arrivals',
      `rate: ${roundedQuantity(rate, '1/s')} # ${source}`,
      ...under(
        'calls: # measured',
        mix.map(([endpoint, { length }]) => `${routed(nameOf(endpoint))}: ${percentText(length / requests.length)}`),
      ),
    ])
  })
  const ofServices = services.flatMap((service) => {
    const { part, sizes, pools, workload, endpoints, cpuSource, correlation } = service
    const hasClient = workload.hasSidecar === true && endpoints.some(({ steps }) => steps.length > 0)
    const callsRoute = endpoints.some(({ steps }) => flow(steps) !== flow(steps.map((step) => renamed(step, routed))))
    return [
      ...under(`${part}:${service.service === part ? '' : ` # ${quoted(service.service)}`}`, [
        'part: service',
        ...Object.entries(sizes).flatMap(([key, size]) =>
          size === undefined ? [] : `${key}: ${sizeText(`.${key}`, size[0])} # ${size[1]}`,
        ),
        ...(correlation === undefined ? [] : [`correlation: ${correlation.toFixed(2)} # measured`]),
        ...(hasClient
          ? [`client: { like: istio${callsRoute ? ', attempts: 1' : ''} } # stated: it has a sidecar`]
          : []),
        ...(pools.size > 0
          ? under(
              'pools:',
              Array.from(pools, ([to, [size, source]]) => `${routes.get(to)}: ${size} # ${source}`),
            )
          : []),
        cpuSource === undefined
          ? 'work: 0s # assumed: without CPU usage, all its time is delay'
          : `# work and overhead: ${cpuSource}`,
        ...under(
          'endpoints:',
          endpoints.flatMap((endpoint) => endpointLines(endpoint, routed)),
        ),
      ]),
      ...(workload.route === undefined
        ? []
        : [`${routes.get(part)}: ${flow({ part: 'retry', like: 'istio', ...workload.route, calls: part })} # stated`]),
      ...autoscalerLines(service, taken),
    ]
  })
  const trust = Object.entries(imported ?? {}).map(([key, value]) => `${key}: ${flow(value)}`)
  return [
    header,
    `title: ${many(services.length, 'service')} from traces`,
    ...(imported === undefined
      ? []
      : under('imported: # answers that this evidence does not support are undecided', trust)),
    ...under('system:', [...ofClients, ...ofServices]),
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
function endpointLines({ endpoint, steps, times, cpu }: EndpointDraft, routed: (name: string) => string): string[] {
  const overhead = (cpu ?? 0) - meanOf(times.work)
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

function autoscalerLines(
  { part, sizes, cpuSource, workload: { autoscaler } }: ServiceDraft,
  taken: Set<string>,
): string[] {
  if (autoscaler === undefined) return []
  const { min, max, target, keys } = autoscaler
  const available = Math.min(sizes.cpu?.[0] ?? Infinity, sizes.cores?.[0] ?? Infinity)
  if (cpuSource === undefined || available === Infinity || target > available)
    return [`# The autoscaler of ${part} is left out: it needs CPU usage, and a limit above its target.`]
  const given = {
    part: 'autoscaler',
    like: 'kubernetes',
    scales: part,
    follows: 'cpu',
    target: percentText(target / available),
    min,
    max,
    ...keys,
  }
  return [`${uniqueName(`scale ${part}`, taken)}: ${flow(given)} # stated; its start-up time is assumed`]
}
