/**
 * The tests that every model must pass, and their stored runs. `loaded.ts` loads the models.
 * A line of `fingerprints.txt` has a model, a run's label, the fingerprint of its events and a hash of its responses.
 * The line of a preset ends with a hash of the preset's values, since one short run cannot exercise them all.
 * `npm run fingerprints` renews the file.
 *
 * Most runs are derived from what a model declares: its defaults, each preset, each built-in policy, a user's policy
 * for each decision, and each level of its network, with and without faults. So the test fails until a new preset or
 * policy has its line. `stored-settings.ts` has the settings under which these choices affect a run.
 * @module
 */
import type { Setting } from '../../model/claims/claim.ts'
import { withFieldsOf } from '../../model/fields.ts'
import { ParameterError, resolveParameters } from '../../model/resolve.ts'
import type { NetworkKey } from '../../network/keys.ts'
import { isOfNetwork } from '../../network/stated.ts'
import { shortHash } from '../../values/hash.ts'
import { caught } from '../../values/value-problem.ts'
import type { Model } from '../../model/definition.ts'
import { type Run, type RunObserver, simulate } from '../../model/simulate.ts'
import type { PartKind } from '../../systems/parts/part.ts'
import { presetsOf } from '../../systems/parts/presets.ts'
import { modelOfSystem } from '../../systems/system.ts'
import { PassedPolicies } from '../../model/with-policies.ts'
import { forChoices, mainModels, onNetwork, type Settings, withStatedKeys } from './stored-settings.ts'
import { storedCrashes, storedFaults, storedNetwork, storedSpeeds, usersPolicies } from './stored-settings.ts'

type Window = Pick<Run, 'warmUp' | 'horizon'>
type PartKinds = ReadonlyMap<string, PartKind>

/** A short run of a model. */
export interface StoredRun extends Window, Pick<Run, 'eventList'> {
  readonly model: Model
  readonly label: string
  /** A value may be a policy. */
  readonly parameters: Readonly<Record<string, unknown>>
  /** For a run with a preset: a hash of the values that the preset sets. */
  readonly presetHash?: string
}

/**
 * Makes a run.
 * @returns its fingerprint and a hash of its responses
 */
export function hashesOf(
  { model, parameters: given, warmUp, horizon, eventList }: StoredRun,
  observer?: RunObserver,
): string {
  const policies = new PassedPolicies()
  const parameters = policies.named(given) as Setting
  const run = { parameters, seed: 'contract', replication: 0, warmUp, horizon, ...(eventList && { eventList }) }
  const complete = withFieldsOf(policies.addTo(model, parameters), [parameters])
  const { fingerprint, responses } = simulate(complete, run, observer)
  const isOptional = (name: string): boolean => isOfNetwork(model, name) || model.metrics[name]?.by !== undefined
  // What operations report by site only divides what is stored already.
  const isBySite = (name: string): boolean => name.includes('BySite[')
  const isOnRequest = (name: string): boolean =>
    (name.includes('ByClass') ? complete.metrics[name.replace(/\[.*/, '')] : model.metrics[name])?.onRequest === true
  const stored = Object.entries(responses).filter(
    ([name, value]) => !isOnRequest(name) && !isBySite(name) && (value !== null || !isOptional(name)),
  )
  return `${fingerprint} ${shortHash(String(stored), 16)}`
}

/** The start of the default run. Every share of a run without a horizon is the whole run. */
export function startOfRun({ run: { warmUp = 0, horizon } }: Model, share: number): Window {
  return { warmUp: warmUp * share, horizon: warmUp * share + (horizon - warmUp) * share }
}

/** All stored runs of a model. */
export function storedRuns(model: Model, partKinds: PartKinds): StoredRun[] {
  const defaults = { model, label: 'defaults', parameters: {}, ...startOfRun(model, 0.05) }
  return [
    defaults,
    ...mechanismRuns(model),
    ...statedRuns(model, partKinds),
    ...choiceRuns(model, partKinds).flat(),
    ...networkRuns(model, partKinds),
  ]
}

/** The runs of a main model with the mechanisms that its defaults leave out. A choice that none of them has gets its own. */
export function mechanismRuns(model: Model): StoredRun[] {
  const settings = mainModels[model.name]
  if (settings === undefined) return []
  const given = [settings, onNetwork[model.name]].flatMap((one) => [one?.shared, ...Object.values(one?.byLabel ?? {})])
  const others = Object.entries(model.parameters).flatMap(([key, { kind, choices, decision, default: usual }]) => {
    if (kind !== 'choice' || decision !== undefined || key === 'like' || isOfNetwork(model, key)) return []
    return choices
      .filter((choice) => choice !== usual && given.every((setting) => setting?.[key] !== choice))
      .map((choice) => [`${key}=${choice.replaceAll(' ', '-')}`, { [key]: choice }] as const)
      .filter(([, setting]) => !(caught(ParameterError, () => resolveParameters(model, setting)) instanceof Error))
  })
  return runsOf(model, { ...settings, byLabel: { ...settings.byLabel, ...Object.fromEntries(others) } })
}

/** Runs with the keys that a model has only where they are stated. */
function statedRuns(bundled: Model, partKinds: PartKinds): StoredRun[] {
  const { name, title } = bundled
  const settings = withStatedKeys[name]
  if (settings === undefined) return []
  const { parts } = settings
  return runsOf(parts === undefined ? bundled : modelOfSystem({ name, title, parts }, partKinds), settings)
}

/** For each parameter that takes a preset or a policy, a run with each of them. */
export function choiceRuns(bundled: Model, partKinds: PartKinds): StoredRun[][] {
  const { horizon, shared, byLabel, parts } = forChoices[bundled.name] ?? usualSettings(bundled)
  const { name, title } = bundled
  const model = parts === undefined ? bundled : modelOfSystem({ name, title, parts, faults: [] }, partKinds)
  return Object.entries(model.parameters).flatMap(([key, parameter]) => {
    const { choices, decision } = parameter
    if (!isOwn(model, key) || (decision === undefined && !/(^|\.)(like|preset)$/.test(key))) return []
    const runWith = (choice: string, value: unknown): StoredRun => {
      const parameters = { ...shared, ...byLabel[key], [key]: value }
      const sets = Object.entries(presetsOf({ like: parameter })[choice]?.sets ?? {})
      const presetHash = shortHash(JSON.stringify(sets.map(([set, row]) => [set, row?.value])), 8)
      return {
        model,
        label: `${key}=${choice}`,
        parameters,
        warmUp: 0,
        horizon,
        ...(sets.length > 0 && { presetHash }),
      }
    }
    const builtIn = choices.map((choice) => runWith(choice, choice))
    return [decision === undefined ? builtIn : [...builtIn, runWith('own', usersPolicy(decision.name))]]
  })
}

/** The choices of a kind of part are stored once: in the model of that kind, for the first such part. */
export function isOwn({ name, system }: Model, parameter: string): boolean {
  if (system === undefined) return true
  const first = Object.keys(system.parts).find((part) => name === `parts/${system.parts[part]!.part}`)
  return parameter.split('.')[0] === first
}

function usersPolicy(decision: string): unknown {
  const policy = usersPolicies.find((one) => one.decision === decision)
  if (policy === undefined) throw new Error(`Add a policy for the decision ${decision} to stored-settings.ts.`)
  return policy
}

const overTcp = { 'network.transport': 'tcp', 'network.packetLoss': 0.02 }

/** Runs at each level that a model takes: in calm, under faults of every kind, with lost packets, and over TCP, unless it refuses them. */
export function networkRuns(bundled: Model, partKinds: PartKinds): StoredRun[] {
  const { name, title } = bundled
  const { parts } = onNetwork[name] ?? {}
  const model = parts === undefined ? bundled : modelOfSystem({ name, title, parts, network: {} }, partKinds)
  const { network } = model
  if (network === undefined) return []
  const accepted = (setting: Setting): Setting =>
    Object.fromEntries(Object.entries(setting).filter(([key]) => !network.refuses?.[key.split('.')[1] as NetworkKey]))
  const levels = model.parameters['network.level']!.choices.filter((level) => level !== 'auto' && takes(model, level))
  return runsOf(model, onNetwork[model.name] ?? usualSettings(model)).flatMap((run) => {
    const hasSites = run.parameters['network.topology'] !== 'none'
    const { partition, link, ...ofMessages } = storedFaults(run.horizon / 5)
    const ofPaths = [partition, link, ...(network.ofRates ? [] : Object.values(ofMessages))]
    const faults = accepted({
      'network.loss': 0.02,
      'network.faults': `[${ofPaths.join(', ')}]`,
    })
    const ofHosts = Object.values(storedCrashes(run.horizon / 5, Object.keys(network.roles).at(-1)!))
    const crashes = network.refuses?.crashes ? {} : accepted({ 'network.faults': `[${ofHosts.join(', ')}]` })
    const ofSpeed = Object.values(storedSpeeds(run.horizon / 5, Object.keys(network.roles).at(-1)!))
    const cost = model.operations && { 'network.messageCost': '100us' }
    const speeds = cost || network.pauses ? { ...cost, 'network.faults': `[${ofSpeed.join(', ')}]` } : {}
    return levels.flatMap((level) => {
      // Transfers cannot share an access link at the level of latency.
      const isUnlimited = level === 'latency' && network.transfers
      const access = isUnlimited && { 'network.upload': 'unlimited', 'network.download': 'unlimited' }
      const parameters = { ...accepted({ ...storedNetwork, ...access }), 'network.level': level, ...run.parameters }
      const calm = { ...run, label: `${level}/${run.label}`, parameters }
      const lossy = accepted(level === 'packets' ? { 'network.packetLoss': 0.05 } : {})
      const allFaults = hasSites && {
        'network.faults': `[${[...ofPaths, ...(network.refuses?.crashes ? [] : ofHosts)].join(', ')}]`,
      }
      const tcp = network.ofRates ? {} : { ...overTcp, ...allFaults, ...(cost && { ...cost, 'network.cores': 2 }) }
      const disturbed = Object.entries(
        hasSites ? { faults, lossy, crashes, speeds, tcp } : { lossy, speeds, tcp },
      ).filter(([, keys]) => Object.keys(keys).length > 0)
      return [
        calm,
        ...disturbed.map(([how, keys]) => ({
          ...calm,
          label: `${calm.label}/${how}`,
          parameters: { ...parameters, ...keys },
        })),
      ]
    })
  })
}

function takes(model: Model, level: string): boolean {
  const given = { 'network.latency': 0.01, 'network.level': level }
  return !(caught(ParameterError, () => resolveParameters(model, given)) instanceof ParameterError)
}

const runsOf = (model: Model, { horizon, shared, byLabel }: Settings): StoredRun[] =>
  Object.entries(byLabel).map(([label, own]) => ({
    model,
    label,
    parameters: { ...shared, ...own },
    warmUp: 0,
    horizon,
  }))

/** For a model without an entry in `stored-settings.ts`. One that ends by itself gets at most 100 s. */
function usualSettings(model: Model): Settings {
  return { horizon: Math.min(startOfRun(model, 0.02).horizon, 100), shared: {}, byLabel: { defaults: {} } }
}
