/**
 * Mistakes in a user's model, part or policy that would give a wrong number without an error. `catalogue/add-checks.ts`
 * puts calls of `Checks` into the program when it is imported. Each place is examined only the first few times that a run
 * passes it, so the rest of the run pays one comparison. The checks change no result.
 */
import type { Remark } from '../metrics/remarks.ts'
import { didYouMean } from '../values/suggest.ts'

/** A place in a program that is checked. */
export interface CheckedPlace {
  /** Such as `model.ts:12`. */
  readonly place: string
  /**
   * `statement`, `result`: a value that is thrown away, by a statement or by the caller of a callback; `callback`: a
   * function whose result is; `await`, `spawn`: what is given to these; `operand`: a field in arithmetic; `field`: any other.
   */
  readonly kind: 'statement' | 'result' | 'callback' | 'await' | 'spawn' | 'operand' | 'field'
  /** Of the field. */
  readonly name?: string
}

/** Examinations of a place in each run. */
const examinations = 64

const all: Checks[] = []
const found = new Map<string, Remark>()
let parameters: object | undefined

/** Forgets the mistakes of the run before. @param resolved the parameters of the run that begins */
export function beginChecks(resolved: object): void {
  parameters = resolved
  found.clear()
  for (const { left } of all) left.fill(examinations)
}

/** The mistakes of this run so far. */
export const mistakes = (): Remark[] => [...found.values()]

export class Checks {
  readonly left: Uint8Array
  private readonly places: readonly CheckedPlace[]
  /** The names of the classes that the program declares. */
  private readonly classes: ReadonlySet<string>

  constructor(places: readonly CheckedPlace[], classes: ReadonlySet<string>) {
    this.places = places
    this.classes = classes
    this.left = new Uint8Array(places.length)
    all.push(this)
  }

  /** Passes a value on. @param owner of a field that has no value */
  see<T>(value: T, index: number, owner?: unknown): T {
    if (this.left[index]! > 0) this.examine(value, index, owner)
    return value
  }

  private examine(value: unknown, index: number, owner: unknown): void {
    this.left[index]!--
    const { place, kind, name } = this.places[index]!
    const problem = name === undefined ? problemOf(kind, value) : this.missingField(owner, name, kind === 'operand')
    if (problem === undefined) return
    // The engine would fail a moment later, without the line.
    if (kind === 'spawn') throw new TypeError(`${place}: ${problem}`)
    found.set(`${place} ${problem}`, { kind: 'mistake', subject: place, text: `${place}: ${problem}` })
  }

  /** The parameters and the objects of Meanwhile have all their fields. Any other object may lack one, except in arithmetic. */
  private missingField(owner: unknown, name: string, isOperand: boolean): string | undefined {
    if (typeof owner !== 'object' || owner === null || name in owner) return undefined
    const type = (Object.getPrototypeOf(owner) as object | null)?.constructor?.name ?? 'Object'
    const isOfMeanwhile = !(type in globalThis || this.classes.has(type) || owner instanceof Error)
    if (!isOperand && !isOfMeanwhile && owner !== parameters) return undefined
    const what =
      owner === parameters ? 'the model has no parameter' : `this ${type === 'Object' ? 'object' : type} has no field`
    const names = fieldsOf(owner)
    const alike = names.filter((one) => one.slice(0, 4) === name.slice(0, 4))
    const hint = alike.length > 0 ? ` Did you mean "${alike.slice(0, 3).join('" or "')}"?` : didYouMean(name, names)
    return `${what} "${name}", so its value is undefined.${hint || ' To see the fields, check the types: npx tsc --noEmit.'}`
  }
}

const asGenerator = 'Declare the process with function*, and wait with yield*.'

function problemOf(kind: CheckedPlace['kind'], value: unknown): string | undefined {
  const tag = (value as { [Symbol.toStringTag]?: string } | undefined)?.[Symbol.toStringTag]
  if (kind === 'spawn')
    return tag === 'Promise' || tag === 'AsyncGenerator' ? `a process cannot be async. ${asGenerator}` : undefined
  if (kind === 'callback')
    return tag === 'GeneratorFunction'
      ? 'this callback is a generator function, and calling it runs nothing. Give () => sim.spawn(process()) instead.'
      : undefined
  const what = tag === 'Generator' ? 'generator' : isUnusedWait(value) ? 'wait' : undefined
  if (what === undefined) return undefined
  if (kind === 'await') return `await does not wait in simulated time. ${asGenerator}`
  const remedy = kind === 'result' ? 'Start it' : 'Write yield* before it to wait for it, or start it'
  return `this ${what} is made and never run. ${remedy} with sim.spawn(...).`
}

/** Whether it is a `Wait` or a `Delay` of the engine that nothing has begun, or an object that only makes a wait, as `anyOf` gives. */
const isUnusedWait = (value: unknown): boolean =>
  typeof value === 'object' &&
  value !== null &&
  Symbol.iterator in value &&
  ('begun' in value
    ? value.begun === false
    : Object.hasOwn(value, Symbol.iterator) && Reflect.ownKeys(value).length === 1)

/** Its own fields and those of its classes, without methods. */
function fieldsOf(owner: object): string[] {
  const names = Array.isArray(owner) ? ['length'] : Object.keys(owner)
  for (
    let at: unknown = Object.getPrototypeOf(owner);
    at !== null && at !== Object.prototype;
    at = Object.getPrototypeOf(at)
  )
    for (const [name, { get }] of Object.entries(Object.getOwnPropertyDescriptors(at))) if (get) names.push(name)
  return [...new Set(names)]
}
