import { stringify } from 'yaml'
import { namedModel, studyWithSystem } from '../../../experiments/study/files/named-model.ts'
import type { StudyContent } from '../../../experiments/study/schema/schema.ts'
import { directionOf } from '../../../analysis/metric-kind.ts'
import { isBundled } from '../../../models/framework/catalogue/registry.ts'
import { didYouMean } from '../../../models/framework/values/suggest.ts'
import type { Model, Parameter, PlainValue } from '../../../models/framework/model/definition.ts'
import { system as systemOf } from '../../../models/parts/index.ts'
import * as exported from '../../../models/framework/policies/index.ts'
import type { SkeletonFile } from './skeleton.ts'

/** For a bundled model: settings under which the policy matters, and what it changes there. */
const settings: Readonly<Record<string, { fix?: Record<string, PlainValue>; metric?: string }>> = {
  'threads/thread-pool discipline': { fix: { load: 'open', arrivalRate: 370, threads: 6 }, metric: 'meanLatency' },
  'threads/thread-pool sizing': { fix: { threads: 2 }, metric: 'meanLatency' },
  'threads/thread-pool admission': { fix: { load: 'open', arrivalRate: 370, threads: 6 }, metric: 'meanLatency' },
  'servers/organisation admission': { fix: { poolSize: 1 }, metric: 'meanLatency' },
  'parts/service api.admission': { fix: { 'api.threads': 1, 'readers.rate': 70, 'api.work': 'exponential(10ms)' } },
  'servers/organisation sizing': { fix: { poolSize: 1 }, metric: 'meanLatency' },
  'parts/service api.discipline': { fix: { 'api.threads': 1, 'readers.rate': 70, 'api.work': 'exponential(10ms)' } },
  'parts/service api.client.policy': { fix: { 'clients.keys': 'uniform(0, 1e6)' } },
  'parts/service api.client.backoff': {
    fix: { 'api.client.attempts': 3, 'store.queueLimit': 1 },
    metric: 'clients.success',
  },
  'parts/balancer balancer.policy': {
    fix: { 'web.copies': 8, 'clients.rate': 560, 'clients.keys': 'uniform(0, 1e6)' },
  },
  'parts/retry retry.backoff': { metric: 'clients.success' },
  'rpc/retries backoff': { metric: 'success' },
  'parts/autoscaler autoscaler.sizing': { metric: 'autoscaler.copies' },
  'p2p/chord fingerChoice': { metric: 'meanLatency' },
  'p2p/chord nextHop': { fix: { style: 'recursive' }, metric: 'meanLatency' },
  'p2p/bittorrent neighbours': {
    fix: { freeRiderShare: 0.05, maxNeighbours: 20, minNeighbours: 10 },
    metric: 'freeRiderTime',
  },
  'rpc/retries timeoutPolicy': { metric: 'meanLatency' },
  'p2p/bittorrent seedChoking': { fix: { afterDownload: 'stay' } },
  'parts/cache cache.policy': { metric: 'cache.hits' },
}

/** The service of `parts/service` makes no calls, and so has no client. This one does. */
const serviceWithClient = {
  title: 'A service with a client',
  system: {
    clients: { part: 'open-clients', rate: '280/s', calls: 'api' },
    api: { part: 'service', work: '1ms', calls: 'store' },
    store: { part: 'service', copies: 4, threads: 1, work: 'exponential(10ms)' },
  },
  run: { warmUp: '10s', horizon: '110s', replications: 10 },
} as const

/**
 * A working policy for a parameter, and a study that compares it with the built-in ones.
 * @param given a model, a kind of part, or a study with a system
 * @throws when the parameter takes no policy
 */
export async function policySkeleton(given: string, asked: string | undefined, stem: string): Promise<SkeletonFile[]> {
  const called = isBundled(`parts/${given}`) ? `parts/${given}` : given
  const isOfClient = called === 'parts/service' && /(^|\.)(client\.|policy$|backoff$)/.test(asked ?? '')
  const study = isOfClient
    ? {
        content: serviceWithClient as StudyContent,
        model: systemOf({ name: called, title: serviceWithClient.title, parts: serviceWithClient.system }),
      }
    : await studyWithSystem(called)
  const model = study?.model ?? (await namedModel(called))
  const name = parameterFor(model, called, asked)
  const { decision, choices } = model.parameters[name]!
  const { fix, metric = mainMetric(model) } = settings[`${called} ${name}`] ?? {}
  const { system, defaults, zones, faults, fix: fixed, run } = study?.content ?? {}
  const others = Object.entries({ ...fixed, ...fix }).filter(([key]) => key !== name)
  const content = {
    title: `${stem} against the built-in policies`,
    ...(study === undefined ? { model: called } : { zones, defaults, system, faults, run }),
    ...(others.length > 0 && { fix: Object.fromEntries(others) }),
  }
  // Processor sharing excludes many settings of a station.
  const levels = choices.filter((choice) => choice !== 'processor-sharing')
  const lines = [
    `vary:\n  ${name}: [${[...levels, `./${stem}.ts`].join(', ')}]`,
    `charts:\n  - { id: policies, kind: bar, x: ${name}, y: ${metric} }`,
  ]
  return [
    { path: `${stem}.ts`, text: policyText(name, decision!) },
    { path: `${stem}.yaml`, text: `${stringify(content)}${lines.join('\n')}\n` },
  ]
}

/** A part's own name may be left out, and so may the only parameter that takes a policy. */
function parameterFor({ parameters }: Model, called: string, asked: string | undefined): string {
  const all = Object.keys(parameters).filter((name) => parameters[name]!.decision !== undefined)
  const matching = all.includes(asked!)
    ? [asked!]
    : all.filter((name) => asked === undefined || name.endsWith(`.${asked}`) || name === `${asked}Policy`)
  const ofPart = matching.filter((name) => name.startsWith(`${called.replace('parts/', '')}.`))
  const [name, second] = ofPart.length === 1 ? ofPart : matching
  if (name !== undefined && second === undefined) return name
  if (all.length === 0)
    throw new Error(
      `${called} has no parameter that takes a policy. To change its code, copy it: see "Where no hook is enough" in docs/studies/policies.md.`,
    )
  const problem =
    name === undefined
      ? `no parameter "${asked}" that takes a policy.${didYouMean(asked!, all)}`
      : 'several parameters that take a policy.'
  throw new Error(`${called} has ${problem} Name one of ${all.join(', ')}.`)
}

/** The first time that its clients see, or else the first metric with a direction. */
function mainMetric({ metrics, seenByClients }: Model): string {
  const names = (seenByClients ?? Object.keys(metrics)).filter((name) => metrics[name]!.by === undefined)
  const directed = names.filter((name) => directionOf({ name, ...metrics[name]! }) !== undefined)
  return directed.find((name) => metrics[name]!.unit === 's') ?? directed[0] ?? Object.keys(metrics)[0]!
}

function policyText(parameter: string, { name, form, example }: NonNullable<Parameter['decision']>): string {
  const heading = `// A policy for ${parameter}${form === undefined ? '' : `: ${form}`}. Edit it, and sweep again: only its own runs are repeated.\n`
  // A decision of the user's own model is not in the package.
  if (!Object.hasOwn(exported, name)) return `${heading}export default ${example}\n`
  return `${heading}import { definePolicy, ${name} } from 'meanwhile/policies'\n\nexport default definePolicy(${name}, ${example})\n`
}
