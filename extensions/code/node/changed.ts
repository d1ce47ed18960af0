/** A copy of a module with some members replaced. Its getters are not called, and what a package does to the copy ends with the process. */
export function changed<T extends object>(module: T, members: object = {}): T {
  const copy = Object.create(Object.getPrototypeOf(module) as object | null) as T
  for (const key of Reflect.ownKeys(module)) {
    const { value, get, enumerable = false } = Object.getOwnPropertyDescriptor(module, key)!
    if (get === undefined) define(copy, key, value, enumerable)
    else {
      const set = (given: unknown): void => define(copy, key, given, enumerable)
      Object.defineProperty(copy, key, { get: () => get.call(module), set, enumerable, configurable: true })
    }
  }
  for (const [key, value] of Object.entries(members)) define(copy, key, value, true)
  return copy
}

function define(object: object, key: PropertyKey, value: unknown, enumerable: boolean): void {
  Object.defineProperty(object, key, { value, enumerable, writable: true, configurable: true })
}

/** What `constructorOf` makes. */
export type Constructor<T, A extends unknown[]> = ((...given: A) => T) & { prototype: T }

/**
 * A constructor like the older ones of Node. Unlike a class, it also works without `new`, and as `Parent.call(this)`.
 * @param parent the prototype from which its own inherits
 */
export function constructorOf<T extends object, A extends unknown[]>(
  name: string,
  parent: T,
  initialise: (self: T, ...given: A) => unknown,
): Constructor<T, A> {
  function construct(this: unknown, ...given: A): T {
    const self = (
      Object.prototype.isPrototypeOf.call(construct.prototype, this as object)
        ? this
        : Object.create(construct.prototype)
    ) as T
    initialise(self, ...given)
    return self
  }
  Object.setPrototypeOf(construct.prototype, parent)
  return Object.defineProperty(construct, 'name', { value: name })
}
