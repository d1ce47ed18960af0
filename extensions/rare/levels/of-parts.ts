import { hasRollout } from '../../../models/framework/model/has-services.ts'
import { Copies } from '../../../models/framework/systems/calls/copies.ts'
import { FaultGate } from '../../../models/framework/systems/calls/fault-gate.ts'
import { poolOf } from '../../../models/framework/systems/calls/seen.ts'
import type { Service } from '../../../models/framework/systems/calls/service.ts'
import type { Model, PlainValue } from '../../../models/framework/model/definition.ts'
import type { Station } from '../../../models/parts/station/station.ts'
import { type Built, limit, type Quantity } from './quantity.ts'
import { keyOf } from '../../../models/parts/setting-of.ts'

/** A part that others call, as the quantities need it. */
interface Called {
  readonly name: string
  /** Its place in `Built.parts`. */
  readonly index: number
  readonly hasCopies: boolean
  /** Number of its copies; Infinity if that changes. */
  readonly count: number
  /** The most jobs in one copy; Infinity if there is no such limit for certain. */
  readonly room: number
}

/**
 * The quantities that a rare-event question can read from the parts of a system: the jobs inside each, its copies, and
 * how many of these are down.
 */
export function ofParts({ system }: Model, values: Readonly<Record<string, PlainValue>>, built: Built): Quantity[] {
  const isScaled = hasRollout(values['faults']) || Object.values(system?.parts ?? {}).some((part) => 'scales' in part)
  return built.parts.flatMap((part, index) => {
    const { name } = part
    const members = membersOf(built, index)()
    // Only a part that others call counts the jobs inside it.
    if (typeof members[0]?.inside !== 'number') return []
    const { part: kind, only, byClass } = system!.parts[name]!
    const hasCopies = part instanceof Copies
    const isStation = kind === 'station' || (kind === 'service' && 'servers' in members[0])
    const canCrash = members.some((member) => FaultGate.of(member) !== undefined)
    // A fault may hold further jobs, and a caller that does the work itself needs no room.
    const isExceeded =
      canCrash || (only ?? byClass) !== undefined || values[keyOf(name, 'station.whenFull')] === 'caller-runs'
    const room = isStation && !isExceeded ? (members[0] as Station).room : Infinity
    const called = { name, index, hasCopies, count: hasCopies && isScaled ? Infinity : members.length, room }
    return [
      ...ofJobs(called, 'inside', 'waiting or in service', room, (member) => member.inside),
      ...(isStation ? ofStation(called, members[0] as Station) : []),
      ...(hasCopies ? [ofCopies(called, 'copies', '', ({ length }) => length)] : []),
      ...(canCrash ? [ofCopies(called, 'down', ' that are down', countDown)] : []),
      ...(canCrash ? [ofCopies(called, 'up', ' that are up', (all) => all.length - countDown(all))] : []),
    ]
  })
}

function membersOf({ parts }: Built, index: number): () => readonly Service[] {
  const part = parts[index]!
  const alone = [part as unknown as Service]
  return part instanceof Copies ? () => part.members : () => alone
}

const state = (index: number, unit: string, of: (members: readonly Service[]) => number) =>
  ({
    kind: 'state',
    unit,
    bind(built: Built) {
      const members = membersOf(built, index)
      return () => of(members())
    },
  }) as const

/**
 * A number of jobs: in all copies together, and in the fullest.
 * @param most in one copy
 */
function ofJobs(
  { name, index, hasCopies, count }: Called,
  word: 'inside' | 'waiting',
  what: string,
  most: number,
  of: (member: Service) => number,
): Quantity[] {
  const room = (jobs: number): string => `has room for ${jobs} ${word === 'waiting' ? 'waiting ' : ''}jobs`
  const total = {
    name: `${name}.${word}`,
    doc: `the number of jobs ${what} at ${hasCopies ? 'all copies of ' : ''}${name}`,
    ...limit(count * most, `${name} ${room(count * most)}`),
    ...state(index, 'jobs', (members) => members.reduce((sum, member) => sum + of(member), 0)),
  }
  const fullest = {
    name: `${name}.${word === 'inside' ? 'maxInside' : 'maxWaiting'}`,
    doc: `the largest number of jobs ${what} at one copy of ${name}`,
    ...limit(most, `each copy of ${name} ${room(most)}`),
    ...state(index, 'jobs', (members) => members.reduce((largest, member) => Math.max(largest, of(member)), 0)),
  }
  return hasCopies ? [total, fullest] : [total]
}

function ofStation(called: Called, { servers }: Station): Quantity[] {
  const { name, index, room } = called
  const places = room === Infinity ? room : Math.max(0, room - servers.capacity)
  const rejected: Quantity = {
    name: `${name}.rejected`,
    doc: `the number of jobs that ${name} has rejected`,
    kind: 'count',
    unit: 'jobs',
    // A station counts its rejections together with the failures of the parts that it calls.
    bind(built) {
      const { seen } = membersOf(built, index)()[0] as Station
      const { count } = seen
      let total = 0
      built.sim.onWarmUpEnd(() => (total = 0))
      seen.count = (outcome) => {
        count.call(seen, outcome)
        if (outcome?.reason === 'refused' && poolOf(outcome.part) === name) total++
      }
      return () => total
    },
  }
  return [...ofJobs(called, 'waiting', 'waiting', places, (one) => (one as Station).servers.queueLength), rejected]
}

function ofCopies({ name, index, count }: Called, word: string, which: string, of: typeof countDown): Quantity {
  return {
    name: `${name}.${word}`,
    doc: `the number of copies of ${name}${which}`,
    ...limit(count, `${name} has ${count} ${count === 1 ? 'copy' : 'copies'}`),
    ...state(index, 'copies', of),
  }
}

function countDown(members: readonly Service[]): number {
  let down = 0
  for (const member of members) if (FaultGate.of(member)?.up.isOpen === false) down++
  return down
}
