import crypto from 'node:crypto'
import { EventEmitter } from 'node:events'
import vm from 'node:vm'
import { runningCode } from '../../../models/framework/model/running-code.ts'
import { stackHere } from '../bundle/places.ts'

/** A way in which code has got past its simulated globals, with the remedy. */
export type Escape = string

type Trap = readonly [owner: object, names: readonly string[], says: (name: string) => string]

const bypassed =
  'Use the global by its name or through globalThis: Function(), an indirect eval and node:vm bypass the simulated one'
const ofOpenSsl = 'whose random numbers ignore the seed'
const newContext = (name: string): string =>
  `calls ${name} of node:vm, and a new context has the real Date and Math.random. Hand it those of the code`

/** Functions that are not simulated, and that the code can reach. The real clock and `Math.random` are noticed in every run: see `notingUnseeded`. */
const traps: readonly Trap[] = [
  [
    crypto,
    [
      'generateKeyPairSync',
      'generateKeySync',
      'generatePrimeSync',
      'createECDH',
      'createDiffieHellman',
      'getDiffieHellman',
    ],
    (name) => `calls crypto.${name}, ${ofOpenSsl}. Give the code a fixed key, under "env" or "files"`,
  ],
  [
    crypto,
    ['publicEncrypt', 'sign', 'createSign'],
    (name) =>
      `calls crypto.${name}; with ECDSA, RSA-PSS or RSA encryption its bytes ignore the seed. Keep them out of paths, keys and orders`,
  ],
  [
    Object.getPrototypeOf(crypto.webcrypto) as object,
    ['getRandomValues', 'randomUUID'],
    (name) => `calls the real crypto.${name}. ${bypassed}`,
  ],
  [globalThis, ['setTimeout', 'setInterval', 'setImmediate'], (name) => `calls the real ${name}. ${bypassed}`],
  [vm, ['createContext', 'runInNewContext'], newContext],
  [vm.Script.prototype, ['runInNewContext'], newContext],
]

/** The built-in objects that all runs of a process share, by name. */
function sharedObjects(): [name: string, object: object][] {
  // Reading a global also loads those that Node defines lazily, which would look like a change later.
  const globals = Object.getOwnPropertyNames(globalThis)
    .filter((name) => /^[A-Z]/.test(name))
    .map((name) => [name, Reflect.get(globalThis, name) as unknown] as const)
  const all = [...globals, ['EventEmitter', EventEmitter] as const].flatMap(([name, value]) => [
    [name, value],
    [`${name}.prototype`, (value as { prototype?: object } | undefined)?.prototype],
  ])
  return [['globalThis', globalThis], ...all].filter(([, value]) => Object(value) === value) as [string, object][]
}

/** The values of their properties, by path: `Array.prototype.map`. */
function stateOf(objects: ReturnType<typeof sharedObjects>): Map<string, unknown> {
  const entries = objects.flatMap(([name, object]) =>
    Reflect.ownKeys(object).map((key) => {
      const { value, get } = Object.getOwnPropertyDescriptor(object, key)!
      return [`${name}.${String(key)}`, get ?? value] as const
    }),
  )
  return new Map(entries)
}

/** Meanwhile may load the library zod during a run, which registers itself globally. */
const isOfZod = (path: string): boolean => path.startsWith('globalThis.__zod_')

/** Node uses some of these functions itself: `util.inspect` makes a context. The frames are those of `stackHere`, this function, the trap, and its caller. */
const isCalledByNode = (): boolean => /[( ]node:/.test(stackHere().split('\n')[4] ?? '')

/**
 * Notes where the user's code does what no seed governs, and what it leaves on built-in objects. To be called before a run, in a process of its own.
 * @returns ends the watch, and gives what was found
 */
export function watchEscapes(): () => Escape[] {
  const found = new Map<string, Escape>()
  const objects = sharedObjects()
  const before = stateOf(objects)
  const restorers = traps.flatMap(([owner, names, says]) =>
    names.map((name) => {
      const real = Reflect.get(owner, name) as (...given: unknown[]) => unknown
      const apply = (_: unknown, self: unknown, given: unknown[]): unknown => {
        const place = found.has(name) || isCalledByNode() ? undefined : runningCode.placeHere()
        if (place !== undefined) found.set(name, `${place} ${says(name)}.`)
        return Reflect.apply(real, self, given)
      }
      Reflect.set(owner, name, new Proxy(real, { apply }))
      return () => Reflect.set(owner, name, real)
    }),
  )
  return () => {
    for (const restore of restorers) restore()
    const left = [...stateOf(objects)].flatMap(([path, value]) =>
      Object.is(before.get(path), value) || isOfZod(path) ? [] : path,
    )
    if (left.length === 0) return [...found.values()]
    const names = `${left.slice(0, 3).join(', ')}${left.length > 3 ? ` and ${left.length - 3} more` : ''}`
    return [
      ...found.values(),
      `The code changes ${names}, which all copies and all later runs of a process share. Keep state in variables of a module.`,
    ]
  }
}
