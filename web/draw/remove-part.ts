import { poolOf } from '../../models/systems/calls/seen.ts'
import { faultsIn, partsOfFault, withFaultValue, withoutFault } from './edit-faults.ts'
import { withoutFixed, withoutPart } from './edit-text.ts'
import { readText } from './read-text.ts'
import { calledBy, callersOf, isClients, isLooseEnd, kindOf } from './wiring.ts'

/** The text without a part and all that needs it: its faults, what watches it, and what only passed calls on to it. */
export function withoutPartAndUses(given: string, name: string): string {
  const before = readText(given)
  const text = withoutFixed(withoutFaultsOf(withoutPart(given, name), name), name)
  const after = readText(text)
  const watchers = Object.keys(after.parts).filter((other) =>
    Object.keys(kindOf(after, other)?.refersTo ?? {}).some((word) => after.parts[other]![word] === name),
  )
  const passers = callersOf(before, name).filter(
    (caller) => caller !== name && isLooseEnd(after, caller) && !isClients(after, caller),
  )
  // A balancer that chose among the copies of the part has nothing to choose behind it.
  const choosers = callersOf(before, name).filter(
    (caller) =>
      before.parts[caller]!.part === 'balancer' &&
      calledBy(before, caller).length === 1 &&
      calledBy(after, caller).some((next) => after.parts[next]!.part === 'balancer'),
  )
  return [...watchers, ...passers, ...choosers].reduce(
    (left, other) => (Object.hasOwn(readText(left).parts, other) ? withoutPartAndUses(left, other) : left),
    text,
  )
}

function withoutFaultsOf(text: string, name: string): string {
  return faultsIn(readText(text).content).reduceRight((left, fault, index) => {
    const all = partsOfFault(fault)
    const rest = all.filter((part) => poolOf(part) !== name)
    if (rest.length === all.length) return left
    if (rest.length === 0) return withoutFault(left, index)
    return withFaultValue(left, index, 'parts' in fault ? 'parts' : 'part', rest)
  }, text)
}
