import type { Idle } from '../../../../models/framework/parameters/dependencies.ts'
import type { Overload } from '../../../../models/framework/model/load.ts'
import { roundedQuantity } from '../../../../models/framework/values/quantity.ts'
import { resolveParameters } from '../../../../models/framework/model/resolve.ts'
import type { Setting } from '../setting/setting.ts'
import { partLabel } from '../words.ts'
import { withBalancer, withCopies, withoutPartAndUses } from './edit-parts.ts'
import { withCall, withValueOf } from './edit-text.ts'
import { manyKeys } from './items.ts'
import type { Read } from './read-text.ts'
import {
  callersOf,
  callersWithoutChoice,
  downstream,
  inOrder,
  isClients,
  isLooseEnd,
  isService,
  kindOf,
} from './wiring.ts'

/** What is wrong with a part of a drawing. */
export interface Warning {
  readonly part: string
  /** A few words, which stand on the part. */
  readonly brief: string
  readonly text: string
  readonly remedies: readonly Remedy[]
}

export interface Remedy {
  readonly label: string
  readonly apply: (text: string) => string
}

/** Mistakes in the calls, with which a system cannot run. */
export function wiringWarnings(read: Read): Warning[] {
  return inOrder(read).flatMap((part): Warning[] => {
    const label = partLabel(part)
    const kind = kindOf(read, part)
    const warning = (brief: string, text: string, remedies: Remedy[] = []): Warning[] => [
      { part, brief, text, remedies },
    ]
    if (kind === undefined)
      return warning('Unknown kind of part', `${label} is of no known kind. Correct its key "part" in the study file.`)
    if (isLooseEnd(read, part))
      return warning(
        'Calls nothing',
        `${label} has nothing to call. Add servers, or select it and tick a part under Calls.`,
      )
    if (
      kind.isCalled !== false &&
      read.drawn.some(({ name, kind }) => name === part && kind !== 'code') &&
      callersOf(read, part).length === 0
    )
      return warning('Nobody calls it', `Nobody calls ${label}.`, [
        ...connecting(read, part),
        { label: 'Remove it', apply: (text) => withoutPartAndUses(text, part) },
      ])
    const [caller] = read.parts[part]!.copies === undefined ? [] : callersWithoutChoice(read, part)
    if (caller === undefined) return []
    return warning(
      'Needs a load balancer',
      `${label} has copies, and ${partLabel(caller)} does not choose among them.`,
      [{ label: 'Add a load balancer', apply: (text) => withBalancer(text, part) }],
    )
  })
}

/** A call from the first service that is not behind the part, or else from the clients. */
function connecting(read: Read, part: string): Remedy[] {
  const behind = downstream(read, [part])
  const others = inOrder(read).filter((name) => !behind.includes(name))
  const caller = others.find((name) => isService(read, name)) ?? others.find((name) => isClients(read, name))
  if (caller === undefined) return []
  return [{ label: `Call it from ${partLabel(caller)}`, apply: (text) => withCall(text, caller, part) }]
}

/** What is known of a sound setting before it runs: parts that are overloaded, and settings without effect. */
export function settingWarnings({ study: { model, points, description } }: Setting): Warning[] {
  const { values, resolved } = resolveParameters(model, points[0]!)
  const clients = Object.keys(values).flatMap((name) => /^(\w+)\.keys$/.exec(name)?.[1] ?? [])
  const overloads = (model.overloads?.(resolved, description.horizon) ?? []).filter(({ isHidden }) => !isHidden)
  // Clients may get their keys before the part that uses them.
  const idle = (model.idle?.(values) ?? []).filter(({ name }) => !name.endsWith('.keys'))
  return [...overloads.map(ofOverload), ...idle.map((one) => ofIdle(one, clients))]
}

function ofOverload({
  part,
  comes,
  does,
  from,
  until,
  lasts,
  places,
  enough,
  room,
  others,
  isBestCase,
}: Overload): Warning {
  const [arrive, handles] = [comes, does].map((rate) => roundedQuantity(rate, '1/s'))
  const seconds = (time: number): string => `${Math.round(time)} s`
  const period = `${from === undefined ? '' : ` from ${seconds(from)}`}${until === undefined ? '' : ` until ${seconds(until)}`}`
  const when = lasts === undefined ? period : ' during peaks'
  const [owner, key] = places.split('.') as [string, string]
  const further = Object.entries({ ...others, ...(room !== undefined && { room }) })
  const larger = (text: string): string =>
    key === 'copies' ? withCopies(text, owner, Number(enough)) : withValueOf(text, owner, key, enough)
  const apply = (text: string): string =>
    further.reduce((left, [name, value]) => withValueOf(left, part, name, value), larger(text))
  const slots = { size: 'connections', max: 'copies at most' }[key] ?? key
  return {
    part,
    brief: `Overloaded${when}`,
    text: `${partLabel(part)}: ${arrive} arrive${when}, but it handles ${isBestCase ? 'at most ' : ''}${handles}.`,
    remedies: [{ label: `Give it ${enough} ${slots}`, apply }],
  }
}

function ofIdle({ name, trait, consequence, text }: Idle, clients: readonly string[]): Warning {
  const part = name.split('.')[0]!
  if (trait !== 'key') return { part, brief: 'A setting has no effect', text, remedies: [] }
  const apply = (given: string): string =>
    clients.reduce((left, one) => withValueOf(left, one, 'keys', manyKeys), given)
  return {
    part,
    brief: 'Sees only one key',
    text: `All requests are for the same key, so ${partLabel(part)} ${consequence}.`,
    remedies: [{ label: 'Ask for many keys', apply }],
  }
}
