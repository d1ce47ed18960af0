/**
 * Splitting clones the paths that it has, so it misses a cause that none of them meets. A fault that can change the level must
 * therefore be met by enough paths; otherwise the question is refused.
 *
 * The level is the value that must reach a target for the rare event. A path is one simulated trajectory: it begins at
 * a fixed time, or is an excursion, which lasts from when the level leaves its base value until it is back.
 */
import { struckBy } from '../../../models/framework/systems/capacity/copies-down.ts'
import { flowsOf } from '../../../models/framework/systems/capacity/flow.ts'
import { largest, smallest } from '../../../models/framework/values/extremes.ts'
import { type Duration, RandomStream } from '../../../engine/index.ts'
import { meanTime } from '../../../models/framework/values/durations.ts'
import { pickedCount } from '../../../models/framework/parameters/faults/language.ts'
import type { PartFault } from '../../../models/framework/parameters/faults/part-faults.ts'
import type { SiteFault } from '../../../models/framework/network/site-fault.ts'
import { settingsOf } from '../../../models/framework/network/keys.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import { callsOf } from '../../../models/framework/model/flat-calls.ts'
import { activeFaults } from '../../../models/framework/systems/parts/faults-of-system.ts'
import { poolOf } from '../../../models/framework/systems/calls/seen.ts'
import { copiesOf } from '../../../models/framework/systems/parts/system-parts.ts'
import { showTo } from '../../../models/framework/model/spectator.ts'
import type { Formula } from '../levels/formula.ts'
import type { Built } from '../levels/quantity.ts'
import { type Framing, withoutCounts } from '../levels/question-of.ts'
import { shownDuration, shownLevel } from '../levels/amounts.ts'
import type { Vocabulary } from '../levels/vocabulary.ts'
import { type Rate, survey } from './survey.ts'
import type { ParsedQuestion } from './read-question.ts'
import { replacingFaults } from '../../../models/framework/model/fields.ts'
import { UNCHANGED } from '../../../models/framework/parameters/field.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** The share of the paths that have to meet a fault: five in a replication of the default effort. */
export const leastShare = 0.05
/** A plain run that sees a fault less often does not measure the rate of excursions. */
export const fewestOccurrences = 10
/** Events to wait for the condition that ends a path. */
const maxEventsToWait = 1_000_000

/** Where the paths of a question begin and end: see `Framed`. */
interface Paths {
  readonly framing: Framing
  readonly excursions?: Rate & { readonly count: number }
  readonly unsteady?: string
  readonly events: number
}

/** A fault that occurs again and again. */
interface Recurring {
  readonly fault: PartFault
  /** The time before each occurrence, at an intensity of 1. */
  readonly gap: Duration
  readonly duration: Duration
  /** The copies that suffer it independently. */
  readonly copies: number
  /** Mean time between two occurrences at any of them, s. */
  readonly cycle: number
}

/**
 * The same question, with paths that meet recurring faults at a random point of their cycle.
 * @throws when a fault can change the level, and too few paths would meet it
 */
export function followFaults<P extends Paths>(
  vocabulary: Vocabulary,
  words: ParsedQuestion,
  framed: P,
  seed: string,
): P {
  const { framing, excursions, unsteady } = framed
  const { excursion, warmUp, within = 0 } = framing
  const isSteady = excursion !== undefined && excursion.skipped > 0
  const faults = faultsAffecting(words.level, vocabulary)
  const late = faults.find(({ at = 0 }) => (isSteady ? at > warmUp : unsteady !== undefined && at >= warmUp + within))
  if (late !== undefined)
    throw new Error(
      `The fault ${faultsText([late], vocabulary, listOf(late, vocabulary))} begins after the ${isSteady ? 'warm-up' : 'run'}, so no path would meet it. Give a ${isSteady ? '--warm-up' : '--period'} above ${shownLevel(late.at!, 's')}.`,
    )
  const recurring = faults.flatMap((fault) => recurringOf(fault, vocabulary) ?? [])
  if (recurring.length === 0) return framed
  const cycles = recurring.map(({ cycle }) => cycle)
  const shareOf = countsCrashes(words.level)
    ? ({ cycle }: Recurring) => smallest(cycles) / cycle
    : isSteady
      ? shareOfExcursions(vocabulary, words.level, framed, seed)
      : shareOfPaths(vocabulary, warmUp, endOfPath(vocabulary, words, framed, seed))
  const missed = recurring.filter((one) => shareOf(one) < leastShare)
  if (missed.length > 0) throw new Error(refusalOf(missed, vocabulary))
  if (!isSteady) return framed
  const skipped = Math.max(excursion.skipped, Math.round(largest(cycles) * excursions!.perSecond))
  return { ...framed, framing: { ...framing, excursion: { ...excursion, skipped } } }
}

/** Whether every step of a level is a crash or a repair, so that every path meets one. */
const countsCrashes = ({ quantities }: Formula): boolean => quantities.every(({ name }) => /\.(down|up)$/.test(name))

/** The faults that can change a level. Faults of hosts pass as `PartFault` too: their time fields are the same. */
function faultsAffecting(level: Formula, vocabulary: Vocabulary): readonly PartFault[] {
  const { model } = vocabulary
  const isCount = countsCrashes(level)
  const all = Object.values(listsOf(vocabulary)).flat()
  const faults = all.filter(({ kind }) => !isCount || kind === 'crash' || kind === 'churn')
  const parts = model.system?.parts ?? {}
  const linked = new Set(level.quantities.map(({ name }) => name.split('.')[0]!))
  if (![...linked].every((name) => Object.hasOwn(parts, name))) return faults
  const groups = Object.entries(parts).map(([name, part]) => [name, ...callsOf(part).map(({ to }) => to)])
  // A controller calls nothing: it names the parts that it watches in other ways.
  const isCalled = (name: string): boolean => groups.some((group) => group.length > 1 && group.includes(name))
  if (!isCount && !Object.keys(parts).every(isCalled)) return faults
  for (const name of isCount ? [] : linked)
    for (const group of groups) if (group.includes(name)) for (const other of group) linked.add(other)
  return faults.filter(
    (fault) => isOfNetwork(fault, vocabulary) || fault.parts.some((part) => linked.has(poolOf(part))),
  )
}

/** The faults that happen, by the parameter that lists them. */
function listsOf({ model, resolved }: Vocabulary): Readonly<Record<string, readonly PartFault[]>> {
  const { faults, intensity } = activeFaults(resolved)
  const ofNetwork = (model.network && intensity > 0 ? resolved['network.faults'] : []) as readonly PartFault[]
  return {
    ...(model.parameters['faults']?.kind === 'faults' && { faults }),
    ...(ofNetwork.length > 0 && { 'network.faults': ofNetwork }),
  }
}

const listOf = (fault: PartFault, vocabulary: Vocabulary): string =>
  isOfNetwork(fault, vocabulary) ? 'network.faults' : 'faults'

const isOfNetwork = (fault: PartFault, vocabulary: Vocabulary): boolean =>
  listsOf(vocabulary)['network.faults']?.includes(fault) === true

/** The mean number of hosts of some roles at some sites; undefined stands for all. */
function hostsAt({ model, resolved }: Vocabulary, of?: readonly string[], at?: readonly string[]): number {
  const { roles, sites } = settingsOf(model.network!, resolved)
  const ends = sites.ends?.map((site) => sites.names[site]!) ?? sites.names
  return roles.reduce((sum, { name, count, place }) => {
    const own = typeof place === 'string' ? ends : place
    const share = at === undefined ? 1 : own.filter((site) => at.includes(site)).length / own.length
    return of?.includes(name) === false ? sum : sum + count * share
  }, 0)
}

/** The mean number of copies or hosts that a fault strikes. */
function targetsOf(fault: PartFault, vocabulary: Vocabulary): number {
  const { resolved } = vocabulary
  const { role, sites, hosts = 'all', pick } = fault as unknown as SiteFault
  if (isOfNetwork(fault, vocabulary)) {
    const among = hosts === 'all' ? hostsAt(vocabulary, role === undefined ? undefined : [role], sites) : hosts.length
    return typeof pick === 'object' ? pickedCount(pick, among) : (pick ?? among)
  }
  if (!Object.hasOwn(fault, 'parts')) return hosts === 'all' ? Number(resolved['hosts'] ?? 1) : hosts.length
  const named = copiesNamed(fault, vocabulary)
  return pick === undefined ? named : pickedCount(pick, named)
}

/** The mean number of copies among which a fault of parts picks. */
function copiesNamed(fault: PartFault, vocabulary: Vocabulary): number {
  const { model, resolved } = vocabulary
  if (fault.zones === undefined) return fault.parts.reduce((sum, part) => sum + copiesOf(part, resolved), 0)
  return [...flowsOf(model, resolved).values()].reduce((sum, part) => {
    const isDrawn = part.isRole && part.zones.length === 0 && fault.parts.includes(part.name)
    return (
      sum +
      (isDrawn
        ? hostsAt(vocabulary, [part.name], fault.zones)
        : struckBy(fault, part, copiesOf(part.name, resolved)).length)
    )
  }, 0)
}

function recurringOf(fault: PartFault, vocabulary: Vocabulary): Recurring | undefined {
  const { resolved } = vocabulary
  const [gap, duration = 0] = fault.kind === 'churn' ? [fault.up, fault.down] : [fault.every, fault.for]
  if (gap === undefined) return undefined
  const copies = fault.kind === 'churn' ? targetsOf(fault, vocabulary) : 1
  if (copies === 0) return undefined
  const cycle = (meanTime(gap) / activeFaults(resolved).intensity + meanTime(duration)) / copies
  return { fault, gap, duration, copies, cycle }
}

/** The share of the excursions of a plain run that begin during a fault, or that it interrupts. */
function shareOfExcursions(
  vocabulary: Vocabulary,
  level: Formula,
  { framing: { falls, warmUp, excursion }, excursions, events }: Paths,
  seed: string,
): (one: Recurring) => number {
  const { count, perSecond } = excursions!
  const seen = new Map<PartFault, { active: number; excursions: number }>()
  let total = 0
  const bind = (built: Built): (() => number) => {
    showTo(built.sim, {
      fault(_, fault) {
        const counts = getOrInsert(seen, fault, () => ({ active: 0, excursions: 0 }))
        counts.active++
        return () => counts.active--
      },
    })
    const read = withoutCounts(level, built)
    let isAway = true
    return () => {
      const wasAway = isAway
      isAway = falls ? read() < excursion!.from : read() > excursion!.from
      if (isAway && !wasAway) {
        total++
        for (const counts of seen.values()) if (counts.active > 0) counts.excursions++
      }
      return 0
    }
  }
  survey(vocabulary, { seed, warmUp, bind, isEnough: (done) => done >= events })
  const during = new Map(Array.from(seen, ([fault, counts]) => [faultsText([fault], vocabulary), counts.excursions]))
  // A network does not show its faults, so these count by their share of the time.
  const shareDuring = ({ fault, duration, cycle }: Recurring): number =>
    isOfNetwork(fault, vocabulary)
      ? meanTime(duration) / cycle
      : (during.get(faultsText([fault], vocabulary)) ?? 0) / total
  return (one) =>
    count / perSecond < fewestOccurrences * one.cycle ? 0 : shareDuring(one) + 1 / (one.cycle * perSecond)
}

/** About when a path ends that begins at a fixed time, s. */
function endOfPath(
  vocabulary: Vocabulary,
  { before }: ParsedQuestion,
  { framing, excursions }: Paths,
  seed: string,
): number {
  const { warmUp, within = Infinity } = framing
  if (before === undefined) return warmUp + (excursions === undefined ? within : 1 / excursions.perSecond)
  const isEnough = (events: number, values: readonly number[]): boolean =>
    values.lastIndexOf(1) > 0 || events > maxEventsToWait
  return Math.min(warmUp + within, survey(vocabulary, { seed, warmUp, bind: before.bind, isEnough }).end)
}

/** The share of the paths between two times that meet a fault. A periodic one begins alike in all paths, so none misses it. */
function shareOfPaths({ resolved }: Vocabulary, start: number, end: number): (one: Recurring) => number {
  const stream = new RandomStream('1', 'first faults')
  const paths = 1000
  return ({ fault, gap, duration, copies, cycle }) => {
    const { at = 0 } = fault
    if (typeof gap === 'number' || at >= end) return 1
    const last = fault.kind === 'churn' ? Math.min(end, at + (fault.for ?? Infinity)) : end
    const firsts = Array.from({ length: paths * copies }, () => gap.sample(stream))
    const begun = firsts.filter((first) => at + first / activeFaults(resolved).intensity < last).length / paths
    return Math.min(begun, (last - start + meanTime(duration)) / cycle)
  }
}

function faultsText(faults: readonly object[], { model }: Vocabulary, list = 'faults'): string {
  const parameter = model.parameters[list]!
  return parameter.format(parameter.parse(faults))
}

/** Says how to estimate each cause by itself. */
function refusalOf(missed: readonly Recurring[], vocabulary: Vocabulary): string {
  const { intensity } = activeFaults(vocabulary.resolved)
  /**
   * Leaves only the other faults.
   * @param added to one of the lists
   */
  const option = (added: Readonly<Record<string, object>> = {}): string => {
    const lists = Object.entries(listsOf(vocabulary)).map(([list, faults]) => {
      const others = faults.filter((fault) => !missed.some((one) => one.fault === fault))
      return [list, faultsText(added[list] === undefined ? others : [...others, added[list]], vocabulary, list)]
    })
    const changes = replacingFaults(vocabulary.model, vocabulary.values, Object.fromEntries(lists))
    const words = Object.entries(changes).map(([name, value]) =>
      value === UNCHANGED ? `${name}=${value}` : `'${name}=${value}'`,
    )
    return `--set ${words.join(' ')}`
  }
  const each = missed.map(({ fault, duration, cycle }) => {
    const at = toDigits(meanTime(duration), 2)
    const fields = Object.entries(fault).filter(([key]) => !['every', 'up', 'down', 'start'].includes(key))
    const kind = fault.kind === 'churn' && { kind: 'crash', pick: 1 }
    const once = option({ [listOf(fault, vocabulary)]: { ...Object.fromEntries(fields), ...kind, at, for: duration } })
    const within = `${intensity === 1 ? '' : ' intensity=1'} --period ${shownLevel(10 * at, 's')}`
    return `  one ${fault.kind} fault, which occurs once in ${shownDuration(cycle)} (divide the probability by that time): ${once}${within}`
  })
  const which = missed.length === 1 ? 'a fault' : `${missed.length} faults`
  return [
    `Too few paths would meet ${which} of the study, so the estimate would leave out a cause of the event. Ask about each cause by itself, and add their rates:`,
    `  all other causes: ${option()}`,
    ...each,
  ].join('\n')
}
