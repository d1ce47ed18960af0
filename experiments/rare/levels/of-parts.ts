import { Copies } from '../../../models/contract/parts/copies.ts'
import { FaultGate } from '../../../models/contract/parts/fault-gate.ts'
import type { Service } from '../../../models/contract/parts/service.ts'
import type { Model, PlainValue } from '../../../models/definition.ts'
import { type Built, limit, type Quantity } from './quantity.ts'

type Combine = (members: readonly Service[]) => number

/** The quantities of the parts of a system: the jobs inside each, its copies, and how many of these are down. */
export function ofParts({ system }: Model, values: Readonly<Record<string, PlainValue>>, { parts }: Built): Quantity[] {
  const isScaled = Object.values(system?.parts ?? {}).some((part) => 'scales' in part)
  return parts.flatMap((part, index) => {
    const { name } = part
    const first = (part instanceof Copies ? part.members[0] : part) as Service & { readonly room?: number }
    if (typeof first?.inside !== 'number') return []
    const over = (unit: string, combine: Combine): Pick<Quantity, 'kind' | 'unit' | 'bind'> => ({
      kind: 'state',
      unit,
      bind(built) {
        const own = built.parts[index]!
        const alone = [own as unknown as Service]
        return own instanceof Copies ? () => combine(own.members) : () => combine(alone)
      },
    })
    const hasCopies = part instanceof Copies
    const canCrash = (hasCopies ? part.members : [first]).some((member) => FaultGate.of(member) !== undefined)
    const count = !hasCopies ? 1 : isScaled ? Infinity : part.members.length
    const { only, byClass } = system!.parts[name]!
    // A fault may hold further jobs, and a caller that does the work itself needs no room.
    const isExceeded = canCrash || (only ?? byClass) !== undefined || values[`${name}.whenFull`] === 'caller-runs'
    const room = isExceeded ? Infinity : (first.room ?? Infinity)
    const inside = {
      name: `${name}.inside`,
      doc: `the number of jobs waiting or in service at ${hasCopies ? 'all copies of ' : ''}${name}`,
      ...limit(count * room, `${name} has room for ${count * room} jobs`),
      ...over('jobs', (members) => members.reduce((sum, member) => sum + member.inside, 0)),
    }
    const ofCopies = [
      {
        name: `${name}.maxInside`,
        doc: `the number of jobs waiting or in service at the fullest copy of ${name}`,
        ...limit(room, `each copy of ${name} has room for ${room} jobs`),
        ...over('jobs', (members) => members.reduce((most, member) => Math.max(most, member.inside), 0)),
      },
      { name: `${name}.copies`, doc: `the number of copies of ${name}`, ...over('copies', ({ length }) => length) },
    ]
    const ofFaults = [
      {
        name: `${name}.down`,
        doc: `the number of copies of ${name} that are down`,
        ...limit(count, `${name} has ${count} ${count === 1 ? 'copy' : 'copies'}`),
        ...over('copies', countDown),
      },
      {
        name: `${name}.up`,
        doc: `the number of copies of ${name} that are up`,
        ...over('copies', (members) => members.length - countDown(members)),
      },
    ]
    return [inside, ...(hasCopies ? ofCopies : []), ...(canCrash ? ofFaults : [])]
  })
}

function countDown(members: readonly Service[]): number {
  let down = 0
  for (const member of members) if (FaultGate.of(member)?.up.isOpen === false) down++
  return down
}
