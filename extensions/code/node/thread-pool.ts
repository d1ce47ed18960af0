import { Transform, type TransformOptions } from 'node:stream'
import zlib from 'node:zlib'
import { changed, constructorOf } from './changed.ts'
import type { Timers } from './timers.ts'
import { doubtful, unusable } from './warnings.ts'

// Node runs compression, key derivation and file access on other threads, and their results come in real time. Here their synchronous twins do the
// work, and the callback comes in a later event of the same instant.

type Members = Readonly<Record<string, (...given: unknown[]) => unknown>>

/**
 * Makes callback versions of the synchronous functions of a module: `gzip` from `gzipSync`, for example.
 * @param isAll whether to make them also where the module has no function of that name
 */
export function withCallbacks(module: object, timers: Timers, isAll = false): Members {
  const names = Object.keys(module).filter((name) => name.endsWith('Sync') && (isAll || name.slice(0, -4) in module))
  const twins = names.map((name) => [
    name.slice(0, -4),
    (...given: unknown[]): void => {
      const done = given.pop() as () => void
      try {
        timers.immediate(done, [null, (module as Members)[name]!(...given)])
      } catch (error) {
        timers.immediate(done, [error])
      }
    },
  ])
  return Object.fromEntries(twins) as Members
}

/** `node:zlib`. A stream gives all its output when its input ends. */
export function zlibOf(timers: Timers): typeof zlib {
  const callbacks = withCallbacks(zlib, timers)
  const streams = Object.keys(callbacks).flatMap((name) => {
    const ofClass = name[0]!.toUpperCase() + name.slice(1)
    if (!(ofClass in zlib)) return []
    const create = constructorOf(ofClass, Transform.prototype, (stream, options?: object) => {
      const chunks: Buffer[] = []
      const steps: TransformOptions = {
        transform: (chunk: Buffer, _, done) => (chunks.push(chunk), done()),
        flush: (done) => void callbacks[name]!(Buffer.concat(chunks), options, done),
      }
      Reflect.apply(Transform, stream, [steps])
      const flush = (...given: unknown[]): void =>
        (given.find((one) => typeof one === 'function') as (() => void) | undefined)?.()
      Object.assign(stream, { flush, close: () => stream.destroy() })
    })
    return [
      [`create${ofClass}`, create],
      [ofClass, create],
    ]
  })
  return changed(zlib, {
    ...callbacks,
    ...Object.fromEntries(streams),
    ...unusable(timers.host, 'zlib', zlib, 'ZipFile zipFiles createZipArchive'),
    ...doubtful(timers.host, 'zlib', zlib, 'ZipEntry ZipBuffer createZipArchiveSync'),
  })
}
