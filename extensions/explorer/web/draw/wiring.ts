// Queries on the call graph of the system in the editor. `Read` is its parsed study file, which may not be valid yet. A
// kind's `calls` says whether it calls others: `nobody`, `optional`, `required`, or a `choice` among them.

import { isCodeKind } from '../../../../models/framework/model/description.ts'
import { callsOf } from '../../../../models/framework/model/flat-calls.ts'
import type { PartKind } from '../../../../models/framework/systems/parts/part.ts'
import type { Read } from './read-text.ts'

/** Undefined for a kind that does not exist. */
export const kindOf = ({ parts, kinds }: Read, name: string): PartKind | undefined => kinds.get(parts[name]?.part ?? '')

/** The parts that one calls, as far as they exist. */
export const calledBy = ({ drawn }: Read, name: string): readonly string[] =>
  drawn.find((part) => part.name === name)?.calls ?? []

export const callersOf = ({ drawn }: Read, name: string): string[] =>
  drawn.filter(({ calls }) => calls.includes(name)).map((part) => part.name)

/** Whether a part is a source of requests: it calls others, and cannot be called. */
export function isClients(read: Read, name: string): boolean {
  const kind = kindOf(read, name)
  return kind?.isCalled === false && kind.calls !== 'nobody'
}

/** Whether a part does work of its own. */
export const isService = (read: Read, name: string): boolean =>
  read.parts[name]?.part === 'station' || isCodeKind(read.parts[name]?.part ?? '')

/** Only its name tells a database from other stations. */
export const isDatabase = (read: Read, name: string): boolean =>
  isService(read, name) && /[dD]atabase|^db|Db|postgres|mysql/.test(name)

/** Whether a part has to call another, and does not. */
export function isLooseEnd(read: Read, name: string): boolean {
  const calls = kindOf(read, name)?.calls
  return (calls === 'required' || calls === 'choice') && callsOf(read.parts[name]!).length === 0
}

/** The callers of a part that could not choose among its copies. */
export function callersWithoutChoice(read: Read, name: string): string[] {
  // The copies of a box of code take calls in turn, and need no balancer.
  if (isCodeKind(read.parts[name]!.part)) return []
  // A fallback with a list of calls chooses among those, and not among the copies of one.
  const chooses = (caller: string): boolean =>
    kindOf(read, caller)?.calls === 'choice' &&
    !(read.parts[caller]!.part === 'fallback' && Array.isArray(read.parts[caller]!.calls))
  return callersOf(read, name).filter((caller) => !chooses(caller))
}

/** Some parts and all that their calls reach, the nearest first. */
export function downstream(read: Read, from: readonly string[]): string[] {
  const reached = new Set(from)
  // The set grows during the iteration.
  for (const name of reached) for (const next of calledBy(read, name)) reached.add(next)
  return [...reached]
}

/** All parts from left to right; those that no request reaches come last. */
export function inOrder(read: Read): string[] {
  const names = Object.keys(read.parts)
  const clients = names.filter((name) => isClients(read, name))
  return [...new Set([...downstream(read, clients), ...names])]
}

/** Where calls for a part go: to the part that chooses among its copies, if it has one. */
export function entranceOf(read: Read, name: string): string {
  const hasCopies = read.parts[name]!.copies !== undefined
  const isItsOwn = (caller: string): boolean =>
    hasCopies
      ? kindOf(read, caller)?.calls === 'choice'
      : read.parts[caller]!.part === 'balancer' && calledBy(read, caller).length === 1
  return callersOf(read, name).find(isItsOwn) ?? name
}

/** The parts that pass calls on to one, back to the previous service or the clients. */
export function inFrontOf(read: Read, name: string): string[] {
  const found = new Set([name])
  for (const one of found)
    for (const caller of callersOf(read, one))
      if (!isService(read, caller) && !isClients(read, caller)) found.add(caller)
  return [...found].slice(1)
}

/** `database2` where there is a `database`. */
export function freeName({ parts }: Read, name: string): string {
  for (let number = 1; ; number++) {
    const free = number === 1 ? name : `${name}${number}`
    if (!Object.hasOwn(parts, free)) return free
  }
}
