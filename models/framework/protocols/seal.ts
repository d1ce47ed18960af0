/** The receiver of a message gets the sender's own objects. So they are frozen, and whoever changes one fails in that line. */
import { SimulationError } from '../../../engine/index.ts'
import { Address } from './address.ts'
import type { HiddenState } from './hidden-state.ts'
import { isNode } from './snapshot.ts'
import type { Tasks } from './task.ts'

/** What sealing needs of the transport of a run. */
interface Transport {
  readonly tasks: Tasks
  readonly hidden: HiddenState
}

function refuseChange(): never {
  throw new SimulationError('this Map or Set was sent')
}

const unchangeable = Object.fromEntries(
  ['set', 'add', 'delete', 'clear'].map((name) => [name, { value: refuseChange }]),
)

/** The frozen objects whose content is frozen too. Most objects are sent once, and never get here. */
const sealed = new WeakSet<object>()

/**
 * Freezes a value and all that it holds.
 * @param name of the message
 */
export function seal(value: unknown, name: string, transport: Transport): void {
  if (typeof value === 'function')
    transport.tasks.refuse(
      `the message "${name}" holds a function, which cannot cross a network. Send data and addresses.`,
    )
  if (typeof value !== 'object' || value === null || value instanceof Address || sealed.has(value)) return
  // An empty list is sealed again in less time than it is remembered.
  const isEmpty = Array.isArray(value) && value.length === 0
  if (!isEmpty && !Object.isExtensible(value)) sealed.add(value)
  const prototype: unknown = Object.getPrototypeOf(value)
  if (prototype !== Object.prototype && prototype !== Array.prototype) sealInstance(value, name, transport)
  Object.freeze(value)
  // V8 is slow to iterate over a frozen array.
  if (Array.isArray(value)) for (let i = 0; i < value.length; i++) seal(value[i], name, transport)
  else for (const key in value) seal((value as Record<string, unknown>)[key], name, transport)
}

function sealInstance(value: object, name: string, transport: Transport): void {
  const { tasks, hidden } = transport
  if (isNode(value))
    tasks.refuse(`the message "${name}" holds a node, whose state others must not see. Send its address.`)
  if (ArrayBuffer.isView(value))
    tasks.refuse(
      `the message "${name}" holds a typed array, which cannot be protected from change. Send Array.from(...) of it.`,
    )
  if (value instanceof Map || value instanceof Set) {
    if (Object.isExtensible(value)) Object.freeze(Object.defineProperties(value, unchangeable))
    for (const item of value) seal(item, name, transport)
  } else if (Symbol.iterator in value && ('next' in value || 'scheduler' in value))
    tasks.refuse(
      `the message "${name}" holds a wait or an iterator, and not its result. Write yield* before a wait, or [...iterator].`,
    )
  hidden.noteSealed(value, name)
}
