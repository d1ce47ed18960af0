/**
 * Gives a model that declares `network` the parameters and metrics of one. At their defaults they are no part of the id
 * of a run, and the tables of a study that states no network leave them out.
 */
import type { LossFault, Simulation } from '../../../engine/index.ts'
import { networkParameters, networkProblem, settingsOf } from '../network/keys.ts'
import { hasNetwork } from '../network/stated.ts'
import { ModelNetwork, networkMetrics } from '../network/network.ts'
import type { Parameters } from '../parameters/parameter.ts'
import type { Model, Resolved } from './declaration.ts'

type Values = Resolved<Parameters>
type Build = (sim: Simulation, p: Values, network: ModelNetwork | undefined) => () => object

/** The closed forms of a model, and what it knows of its queues, hold without a network only. */
export function withNetwork(model: Model): Model {
  const { network: use, theory, always, check, laws } = model
  if (use === undefined) return model
  const gained = networkParameters(use)
  const parameters = { ...model.parameters, ...gained }
  const none = Object.fromEntries(Object.keys(networkMetrics).map((name) => [name, undefined]))
  const formulas = Object.entries(theory ?? {}).map(([metric, formula]) => [
    metric,
    (p: Values) => (hasNetwork(p) ? undefined : formula?.(p)),
  ])
  return {
    ...model,
    parameters,
    metrics: { ...model.metrics, ...networkMetrics },
    added: { ...model.added, ...Object.fromEntries(Object.entries(gained).map(([name, one]) => [name, one.default])) },
    dependsOn: {
      ...model.dependsOn,
      'network.queue': { 'network.level': 'packets' },
    },
    ...(theory && { theory: Object.fromEntries(formulas) }),
    always: (p) => (hasNetwork(p) ? (canDrop(p) ? {} : { 'network.drops': 0 }) : (always?.(p) ?? {})),
    laws: { ...laws, scripted: (p, warmUp) => isDisturbed(p, warmUp) || laws?.scripted?.(p, warmUp) },
    check: (p) => networkProblem(use, parameters, p) ?? check?.(p),
    build(sim, p) {
      const isStated = hasNetwork(p)
      const network =
        isStated || !use.optional ? new ModelNetwork(sim, use, settingsOf(use, p), intensityOf(p)) : undefined
      const read = (model.build as Build)(sim, p, network)
      return () => ({ ...read(), ...(isStated ? network!.responses() : none) }) as never
    },
  }
}

const canDrop = (p: Values): boolean =>
  p['network.loss'] !== 0 || (p['network.faults'] as readonly unknown[]).length > 0 || p['network.level'] === 'packets'

/** A model that has faults of its own and their `intensity` applies that to the faults of its network too. */
const intensityOf = ({ faults, intensity }: Values): number =>
  Array.isArray(faults) && typeof intensity === 'number' ? intensity : 1

/** Whether a fault of the network begins or ends at a set time after the warm-up. */
function isDisturbed(p: Values, warmUp: number): boolean {
  return (p['network.faults'] as readonly LossFault[]).some(({ at = 0, every, for: length = Infinity }) => {
    const end = at + (typeof length === 'number' ? length : length.mean)
    return at > warmUp || (every === undefined && end > warmUp && end < Infinity)
  })
}

/** What is wrong with the `network` that a model declares. */
export function* networkDeclarationProblems({ network, parameters }: Model): Generator<string> {
  if (network === undefined) return
  const roles = Object.entries(network.roles ?? {})
  if (roles.length === 0) yield 'network has no roles; expected { roles: { clients: 10, server: 1 } } or the like.'
  for (const [role, hosts] of roles)
    if (typeof hosts === 'string' ? !Object.hasOwn(parameters, hosts) : !['number', 'function'].includes(typeof hosts))
      yield `network, role "${role}": expected a number of hosts, the name of a parameter, or a function.`
  for (const name of Object.keys(network.replaces ?? {}))
    if (!Object.hasOwn(parameters, name)) yield `network replaces "${name}", which is not a parameter.`
}
