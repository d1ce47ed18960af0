import { withOtherCall, withPart, withValueOf } from './edit-text.ts'
import { balancer } from './items.ts'
import { type Read, readText } from './read-text.ts'
import { callersWithoutChoice, freeName, inFrontOf, inOrder, isService, kindOf } from './wiring.ts'

/** How many copies a part has; what the study fixes counts more than what the part says. */
export const copiesOf = ({ content, parts }: Read, name: string): number =>
  Number(content.fix?.[`${name}.copies`] ?? parts[name]!.copies) || 1

/** The text in which a balancer stands between a part and those of its callers that do not choose among copies. */
export function withBalancer(text: string, name: string): string {
  const read = readText(text)
  const callers = callersWithoutChoice(read, name)
  if (callers.length === 0) return text
  const existing = inFrontOf(read, name).find(
    (other) => read.parts[other]!.part === 'balancer' && read.parts[other]!.calls === name,
  )
  const isFirst = inOrder(read).find((other) => isService(read, other)) === name
  const chooser = existing ?? freeName(read, isFirst ? balancer.name : `${name}Balancer`)
  // A key that always goes to the same copy of a cache is stored only once.
  const values = kindOf(read, name)?.name === 'cache' ? { policy: 'hash' } : balancer.values
  const added = existing ? text : withPart(text, chooser, { part: 'balancer', ...values, calls: name }, callers[0])
  return callers.reduce((left, caller) => withOtherCall(left, caller, name, chooser), added)
}

/** The text with so many copies of a part, behind a balancer where one is needed. */
export const withCopies = (text: string, name: string, copies: number): string =>
  withBalancer(withValueOf(text, name, 'copies', copies), name)
