import type { Remark } from '../../../models/framework/metrics/remarks.ts'
import { onRunEnd } from '../../../models/framework/metrics/run-end.ts'
import { poolOf, sharedBy } from '../../../models/framework/systems/calls/seen.ts'
import type { CodeProcess } from './code-process.ts'

/** Limit on warnings with the same first two words, apart from a quoted word: a folder scan can cause one per file. */
const mostAlike = 5

/**
 * Gives a remark at the end of the run on what the code of a box did, once for all its copies.
 * @param what after the name of the box, with a remedy
 */
export function warn({ sim, name }: CodeProcess, what: string): void {
  const all = sharedBy(sim, `${poolOf(name)}.warnings`, () => {
    const texts = new Set<string>()
    const remarkOf = (text: string): Remark => ({ kind: 'code', subject: poolOf(name), text })
    onRunEnd(sim, { remarks: () => Array.from(texts, (text) => remarkOf(`${poolOf(name)} ${text}.`)) })
    return texts
  })
  if (all.has(what)) return
  const [start] = /^\S+ [^\s"]*/.exec(what)!
  if ([...all].filter((one) => one.startsWith(start)).length < mostAlike) all.add(what)
}

/** A function of Node whose value is not simulated. Calling it gives a warning. */
export function constant<T>(host: CodeProcess, name: string, value: T): () => T {
  const what = `reads ${name}, which is a constant here: it is not simulated. Code that acts on it behaves otherwise in Node`
  return () => (warn(host, what), structuredClone(value))
}

type Original = (...given: unknown[]) => unknown

/**
 * Replaces some functions of a module, as far as this version of Node has them.
 * @param prefix the name of the module
 * @param names separated by white space
 */
type StandIns = (host: CodeProcess, prefix: string, real: object, names: string) => object

const standIns =
  (make: (host: CodeProcess, name: string, original: () => Original) => unknown): StandIns =>
  (host, prefix, real, names) => {
    const present = names.split(/\s+/).filter((name) => name in real)
    return Object.fromEntries(
      present.map((name) => [name, make(host, `${prefix}.${name}`, () => Reflect.get(real, name))]),
    )
  }

/** They do nothing, with a warning. */
export const ignored: StandIns = standIns(
  (host, name) => () => warn(host, `calls ${name}, which is not simulated and has no effect`),
)

/** They throw. Code may catch that and do without them, and then a warning remains. */
export const unusable: StandIns = standIns(
  (host, name) =>
    function (): never {
      warn(host, `calls ${name}, which is not simulated and throws an error`)
      throw new Error(`${name} is not simulated`)
    },
)

/** They are those of Node, with a warning. */
export const doubtful: StandIns = standIns((host, name, original) =>
  watched(original(), () => warn(host, `uses ${name}, which is not simulated and can depend on real time`)),
)

/** A function or class that reports its calls, and those of its static methods, with their arguments. */
export function watched<F extends object>(original: F, onCall: (given: unknown[]) => void): F {
  return new Proxy(original, {
    apply: (target, self, given) => (onCall(given), Reflect.apply(target as Original, self, given)),
    construct: (target, given, subclass) => (onCall(given), Reflect.construct(target as Original, given, subclass)),
    get(target, key) {
      const member: unknown = Reflect.get(target, key)
      return typeof member === 'function' && Object.hasOwn(target, key) ? watched(member, onCall) : member
    },
  })
}
