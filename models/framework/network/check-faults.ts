/** What is known of the faults of hosts before a run: whether a model can take them, and their time scales. */
import { pickedCount } from '../parameters/faults/language.ts'
import { failures, type SlowTime } from '../run-length/slow-times.ts'
import { meanTime } from '../values/durations.ts'
import { didYouMean } from '../values/suggest.ts'
import { choosesHosts, isInert, isOfMachines, isOfSpeed, type SiteFault } from './site-fault.ts'

type Roles = readonly { readonly name: string; readonly count: number }[]

/** See `NetworkUse`. */
interface Declared {
  readonly optional?: true
  readonly pauses?: true
  readonly ofSystem?: object
  readonly refuses?: { readonly crashes?: string }
}

/** The number of the hosts of its role, or of all roles. */
const countOf = ({ role }: SiteFault, roles: Roles): number =>
  roles.reduce((sum, { name, count }) => sum + ((role ?? name) === name ? count : 0), 0)

/** What is wrong with the hosts of a fault, as the words that follow its name. */
export function choiceProblem(fault: SiteFault, use: Declared, roles: Roles): string | undefined {
  const { kind, role, sites, where } = fault
  if (!choosesHosts(fault)) return undefined
  const refusal = isOfMachines(fault) || (isOfSpeed(fault) && use.ofSystem) ? use.refuses?.crashes : undefined
  if (refusal !== undefined) return `: a ${kind} fault does not apply to this model: ${refusal}.`
  // Any other model may turn out to have nodes when it is built.
  const need = use.optional ? needOfNodes(fault, use) : undefined
  if (need !== undefined) return need
  const names = roles.map(({ name }) => name)
  if ((role ?? sites ?? where) === undefined && names.length > 1)
    return ` does not say which hosts ${isOfMachines(fault) ? 'go down' : 'it strikes'}, since the model has several roles. Give "sites", or one "role" of ${names.join(', ')}.`
  if (role !== undefined && !names.includes(role))
    return ` names the role "${role}", which the model does not have.${didYouMean(role, names)} It has: ${names.join(', ')}.`
  return numbersProblem(fault, countOf(fault, roles), role === undefined ? 'the model has' : `the role ${role} has`)
}

/** Why a model without nodes cannot take a fault, as the words that follow its name. */
export function needOfNodes(fault: SiteFault, { pauses }: Declared): string | undefined {
  if (fault.where !== undefined)
    return ': "where" reads a field of a node, and this model has no nodes. Choose by "role", "hosts", "sites" or "pick".'
  if (fault.silent !== undefined)
    return ': "silent" applies to nodes and to the parts of a system. The page of this model says what a crash does.'
  if (isOfSpeed(fault) && !pauses)
    return `: a ${fault.kind} fault does not apply to this model, whose timers and work would not notice it. Protocols take it.`
  return undefined
}

/** What is wrong with `hosts` or `pick` among so many hosts. */
export function numbersProblem({ hosts = 'all', pick }: SiteFault, count: number, owner: string): string | undefined {
  const beyond = hosts === 'all' ? undefined : hosts.find((index) => index >= count)
  if (beyond !== undefined) return ` names the host ${beyond}, but ${owner} ${count}. Hosts are counted from 0.`
  const most = hosts === 'all' ? count : new Set(hosts).size
  if (typeof pick !== 'number' || pick <= most) return undefined
  return ` picks ${pick} of ${hosts === 'all' ? `the ${count} hosts that ${owner}` : `its ${most} hosts`}; expected a whole number from 0 to ${most}.`
}

/**
 * The time scales of the crashes, pauses and slowdowns that recur, and of churn that does not end. A run has at most one
 * independent trial for each outage.
 */
export function crashTimes(faults: readonly SiteFault[], roles: Roles, intensity: number): SlowTime[] {
  const ofHosts = faults.filter((fault) => (isOfMachines(fault) || isOfSpeed(fault)) && !isInert(fault))
  return ofHosts.flatMap((fault) => {
    const { kind, hosts = 'all', pick = Infinity } = fault
    const times = kind !== 'churn' ? [fault.every, fault.for] : fault.for === undefined ? [fault.up, fault.down] : []
    const [up, down] = times.map((time) => (time === undefined ? Infinity : meanTime(time)))
    if (!(up! / intensity + down! < Infinity)) return []
    const picked = pickedCount(pick, hosts === 'all' ? countOf(fault, roles) : hosts.length)
    const outages = { up: up! / intensity, down: down!, of: kind === 'churn' ? Math.max(1, picked) : 1 }
    const name = kind === 'churn' ? 'the churn' : `the time between ${kind === 'crash' ? 'crashes' : `${kind} faults`}`
    const time = failures(name, outages)
    return { ...time, lasts: Math.max(time.lasts, (outages.up + outages.down) / outages.of) }
  })
}
