import type { RandomStream, Simulation } from '../../../../engine/index.ts'
import type { Resolved } from '../declaration.ts'
import { programsOfRuns } from '../program.ts'
import type { Parameters } from '../../parameters/parameter.ts'
import { didYouMeanInCode } from '../../values/suggest.ts'
import { definePolicy, notLoaded } from './policy.ts'
import type { Answer, Decision, Hooks, Policy, PolicyContext } from './policy.ts'

/** Where a policy is used. */
export interface PolicySite<S> {
  /** The policy's further streams are named after this, and so is its main one unless `random` is given. */
  readonly name: string
  /** The name of its main stream. */
  readonly random?: string
  /** @internal Gives its further streams in place of these. */
  readonly streams?: ((name: string) => RandomStream) | undefined
  /** Numbers, texts and switches only. */
  readonly settings: S
  /** @internal Whether no list that it is shown ever changes, so that a function which only reads it needs no copy. */
  readonly hasFixedLists?: boolean
  /** Whether this copy is gone, so that its timers end. */
  readonly isOver?: () => boolean
}

/** The call of a user's policy that is in progress. The module of the policy reads it. */
export interface PolicyCall {
  /** The number of the call, which tells one long loop from many short ones. */
  number: number
  /** The copy that is called; `Math.random` draws from its stream. */
  context: Pick<PolicyContext, 'random'> | undefined
}

/** A user's policy in one run. */
export interface BoundPolicy extends Policy {
  /** What messages call it. */
  readonly label: string
  readonly values: Resolved<Parameters>
  readonly record: (metric: string, value: number) => void
  readonly call: PolicyCall
}

/** A policy that has failed, or has given an answer that its model cannot take. */
export class PolicyError extends Error {
  override readonly name = 'PolicyError'
}

/**
 * Starts the policy that a parameter chooses, for one copy of whatever asks it. The functions of a user's policy are
 * wrapped: they get a copy of a list that comes first, unless that cannot matter, and their answers are checked.
 * @throws {PolicyError} when the policy fails, now or in one of its functions
 */
export function startPolicy<H extends Hooks, S>(
  sim: Simulation,
  decision: Decision<H, S>,
  chosen: string | Policy<H, S> | H['choose'],
  site: PolicySite<S>,
): H {
  if (typeof chosen === 'string') {
    if (!Object.hasOwn(decision.builtIn, chosen)) throw new PolicyError(notLoaded(site.name, chosen))
    return decision.builtIn[chosen]!.start(contextOf(sim, site))
  }
  const boundPolicy = bound(asPolicy(decision as Decision, chosen, 'of this program'))
  const context = contextOf(sim, { ...site, settings: Object.freeze({ ...site.settings }) }, boundPolicy)
  const hooks = guarded(boundPolicy, context, 'start', boundPolicy.start.bind(boundPolicy))(context) as
    | Record<string, unknown>
    | undefined
  if (typeof hooks?.['choose'] !== 'function')
    throw new PolicyError(
      `start of the policy ${boundPolicy.label} returned ${shown(hooks)}; expected an object with "choose"`,
    )
  const answers = decision.hooks as Readonly<Record<string, Answer<Hook> | null>>
  const known = Object.keys(answers)
  const unknown = Object.keys(hooks).find((name) => !known.includes(name) && typeof hooks[name] === 'function')
  if (unknown !== undefined)
    throw new PolicyError(
      `the policy ${boundPolicy.label} has "${unknown}", which is never called.${didYouMeanInCode(unknown, known)} It has: ${known.join(', ')}`,
    )
  const present = known.filter((name) => typeof hooks[name] === 'function')
  const readers = site.hasFixedLists ? programsOfRuns.get(sim)?.listReaders : undefined
  const wrapped = present.map((name) => {
    const hook = hooks[name] as Hook
    const onlyReads = name === 'choose' && readers?.get(String(hook)) === true
    return [name, guarded(boundPolicy, context, name, hook.bind(hooks), answers[name], onlyReads)]
  })
  return Object.fromEntries(wrapped) as H
}

/**
 * What a module exports, or a program passes, as a policy for a decision.
 * @throws {PolicyError} if it is none, or one for another decision
 */
export function asPolicy(decision: Decision, given: unknown, label: string): Policy {
  // One file may have both sides of an algorithm, as a list.
  if (Array.isArray(given) && given.length > 0)
    given = given.find((one?: Partial<Policy>) => one?.decision === decision.name) ?? given[0]
  const { decision: madeFor = decision.name } = Object(given) as Partial<Policy>
  if (madeFor !== decision.name)
    throw new PolicyError(`the policy ${label} is made for ${madeFor}; expected one for ${decision.name}`)
  if (typeof given === 'object' && given !== null && 'decision' in given) return given as Policy
  try {
    return definePolicy(decision, given as Hooks['choose'])
  } catch (cause) {
    throw new PolicyError(`the policy ${label} is ${shown(given)}: ${(cause as Error).message}`)
  }
}

/** A policy that a program has passed to a part has the defaults of its parameters, and reports no metrics. */
function bound(given: Policy): BoundPolicy {
  if ('call' in given) return given as BoundPolicy
  const defaults = Object.entries(given.parameters).map(([name, one]) => [name, one.resolve(one.default)])
  const call = { number: 0, context: undefined }
  return { ...given, label: 'of this program', values: Object.fromEntries(defaults), record() {}, call }
}

function contextOf<S>(sim: Simulation, site: PolicySite<S>, own?: BoundPolicy): PolicyContext<S, {}, {}> {
  let random: RandomStream | undefined
  const timer = (delay: number, action: () => void, repeats: boolean): void => {
    if (!(typeof delay === 'number' && delay > 0 && delay < Infinity && typeof action === 'function'))
      throw new RangeError(`a timer takes seconds > 0 and a function, and got ${shown(delay)} and ${shown(action)}`)
    const act = own === undefined ? action : guarded(own, context, 'a timer', action)
    const fire = (): void => {
      if (site.isOver?.() === true) return
      if (repeats) sim.schedule(delay, fire)
      act()
    }
    sim.schedule(delay, fire)
  }
  const context: PolicyContext<S> = {
    p: own?.values ?? {},
    settings: site.settings,
    // On demand: a stream takes longer to seed than a part to make.
    get random() {
      return (random ??= sim.stream(site.random ?? site.name))
    },
    stream: site.streams ?? ((name) => sim.stream(`${site.name}.${name}`)),
    now: () => sim.now,
    after: (delay, action) => timer(delay, action, false),
    every: (interval, action) => timer(interval, action, true),
    // A value that is given and undefined is a mistake.
    record: (metric, ...value) => own?.record(metric, value.length === 0 ? 1 : value[0]!),
  }
  return context
}

type Hook = (a?: unknown, b?: unknown, c?: unknown, d?: unknown) => unknown

function guarded(
  { label, call, isShort }: BoundPolicy,
  context: PolicyCall['context'],
  name: string,
  hook: (...given: never[]) => unknown,
  answer?: Answer<Hook> | null,
  onlyReads = false,
): Hook {
  const who = `${isShort ? '' : `${name} of `}the policy ${label}`
  return (a, b, c, d) => {
    let result: unknown
    call.number++
    call.context = context
    try {
      result = (hook as Hook)(Array.isArray(a) && !onlyReads ? a.slice() : a, b, c, d)
    } catch (cause) {
      const given = [a, b, c, d].filter((one) => one !== undefined).length
      const surplus =
        cause instanceof TypeError && answer && hook.length > given
          ? `. It has ${hook.length} parameters, but is given ${given}, and must return ${answer.expects}`
          : ''
      throw new PolicyError(
        `${who} threw: ${cause instanceof Error ? cause.message.replace(/\.$/, '') : shown(cause)}${surplus}`,
        { cause },
      )
    }
    if (result instanceof Promise) {
      result.catch(() => {})
      throw new PolicyError(`${who} is asynchronous; expected an answer at once. Remove async and await`)
    }
    if (answer?.accepts(result, a, b, c) !== false) return result
    const advice = Number.isNaN(result) ? '. Look for a misspelt field, or a function such as now without its ()' : ''
    const flaw = answer.flaw?.(result, a, b, c) ?? shown(result)
    throw new PolicyError(`${who} returned ${flaw}; expected ${answer.expects}${advice}`)
  }
}

/** A value in a few words. It may be anything, and JSON would write NaN as null. */
function shown(value: unknown): string {
  if (typeof value === 'function') return 'a function'
  if (Array.isArray(value)) return `a list of ${value.length}`
  if (typeof value === 'object' && value !== null) return 'an object'
  return typeof value === 'string' ? JSON.stringify(value.slice(0, 60)) : String(value)
}
