import fs from 'node:fs'
import { createRequire, isBuiltin } from 'node:module'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { appFolder, type CodeBundle, nativePrefix } from '../../../../runtime/bundle/bundle.ts'
import { dnsOf } from '../../../../runtime/network/net.ts'
import { changed } from '../../../../runtime/node/changed.ts'
import { insteadOfAddOn, Unavailable } from '../../../../runtime/node/code-error.ts'

type Refuse = (what: string, remedy: string) => never

/** In a bundle, `__dirname` is below a folder that is the same on every machine. Here that is the current folder. */
function located(folder: string, given: unknown): unknown {
  const path = given instanceof URL && given.protocol === 'file:' ? fileURLToPath(given) : given
  const isInside = typeof path === 'string' && `${path}/`.startsWith(`${appFolder}/`)
  return isInside ? join(folder, path.slice(appFolder.length)) : given
}

/** The functions of a module of files, for such paths. */
function relocated<M extends object>(folder: string, module: M, more: object = {}): M {
  const functions = Object.entries(module).filter(([name, one]) => /^[a-z]/.test(name) && typeof one === 'function')
  const apply = (one: () => unknown, self: unknown, [first, ...others]: unknown[]): unknown =>
    Reflect.apply(one, self, [located(folder, first), ...others])
  const wrapped = functions.map(([name, one]) => [name, new Proxy(one, { apply })])
  return changed(module, { ...Object.fromEntries(wrapped), ...more })
}

/** Writes the files of a bundle into the current folder. @returns its `require`, which gives Node's own modules */
export function unpack(bundle: CodeBundle, refuse: Refuse): (name: string) => unknown {
  const folder = process.cwd()
  for (const [path, bytes] of Object.entries(bundle.files)) {
    fs.mkdirSync(dirname(join(folder, path)), { recursive: true })
    fs.writeFileSync(join(folder, path), bytes, 'base64')
  }
  const real = createRequire(join(folder, 'bundle.js'))
  const dns = dnsOf({
    host: { refuse },
    immediate: (callback, given) => Reflect.apply(setImmediate, undefined, [callback, ...given]),
  })
  const promises = relocated(folder, fs.promises)
  function Socket(): never {
    return refuse('opens a UDP socket', 'Only TCP reaches the parts: switch this client off, for instance under "env"')
  }
  const own: Readonly<Record<string, unknown>> = {
    fs: relocated(folder, fs, { promises }),
    'fs/promises': promises,
    dns,
    'dns/promises': dns.promises,
    dgram: { Socket, createSocket: Socket },
    module: changed({ ...real('node:module') } as object, { createRequire: () => require }),
  }
  function require(given: string): unknown {
    const name = given.replace(/^node:/, '')
    if (Object.hasOwn(own, name)) return own[name]
    if (given.startsWith(nativePrefix))
      throw new Unavailable(
        given,
        `loads a native add-on (${given.slice(nativePrefix.length)}), which is not in its bundle`,
        insteadOfAddOn,
      )
    return real(isBuiltin(given) ? given : (located(folder, given) as string))
  }
  return Object.assign(require, { resolve: real.resolve, cache: {}, extensions: {} })
}
