import { EventEmitter } from 'node:events'
import { runCode } from './run-code.ts'

/** For each simulated module, patterns of the functions that stay those of Node: they neither tell the time nor wait. */
const timeless: Readonly<Record<string, string>> = {
  async_hooks: 'execution.* triggerAsyncId AsyncResource',
  child_process: '',
  console: '',
  crypto: '.*Sync (create|get|set|private|public|[A-Z]).* hash parsePKCS12 secureHeapUsed timingSafeEqual',
  dgram: '',
  diagnostics_channel: '(Bounded)?Channel',
  dns: '[gs]et(Servers|DefaultResultOrder)',
  'dns/promises': '[gs]et(Servers|DefaultResultOrder)',
  fs: 'Dirent Stats',
  'fs/promises': '',
  http: '.*Message .*Event ServerResponse validateHeader.* isValidHeader.* websocket(M|Unm)ask setMaxIdleHTTPParsers',
  http2: '',
  https: '',
  module: 'isBuiltin SourceMap',
  net: 'BlockList SocketAddress isIP.* [gs]etDefaultAutoSelectFamily.*',
  os: 'endianness',
  perf_hooks: 'PerformanceResourceTiming',
  process: '',
  timers: '',
  'timers/promises': '',
  tls: 'getCiphers [gs]et.*Certificate.* convertALPNProtocols checkServerIdentity .*Secure(Context|Pair)',
  tty: '',
  util: `(is|get|parse|format|debug|transferable|Text|MIME).* aborted callbackify convertProcessSignalToExitCode deprecate
    diff inherits inspect markPromiseAsHandled promisify stripVTControlCharacters styleText toUSVString`,
  v8: '.*[sS]erializer? cachedDataVersionTag isStringOneByteRepresentation',
  vm: '(create|is)Context',
  worker_threads: 'markAsUncloneable',
  zlib: '.*Sync crc32c? [gs]etMaxZipContentSize',
}

/** Internals, and what only a forked process has. */
const absent = /\._|^process\.(binding|reallyExit|send|disconnect)$/

/** The functions of the running Node that simulated code lacks, or gets unchanged although they are not `timeless`. */
export async function unreviewedExports(): Promise<string[]> {
  const found: string[] = []
  const compare = (name: string, own: object, real: object): void => {
    const isKept = new RegExp(`^(${(timeless[name] ?? '.*Event(Listener)?').replaceAll(/\s+/g, '|')})$`)
    for (const key in real) {
      const ours: unknown = Reflect.get(own, key)
      const theirs: unknown = Reflect.get(real, key)
      if (typeof theirs !== 'function' || absent.test(`${name}.${key}`) || key in EventEmitter.prototype) continue
      if (typeof ours !== 'function') found.push(`${name}.${key} is missing`)
      else if (ours === theirs && !isKept.test(key)) found.push(`${name}.${key} is that of Node`)
    }
  }
  const handed: { load?: (name: string) => object; performance?: object } = {}
  Reflect.set(globalThis, 'handed', handed)
  await runCode('Object.assign(handed, { load: process.getBuiltinModule, performance })')
  Reflect.deleteProperty(globalThis, 'handed')
  for (const name of Object.keys(timeless)) compare(name, handed.load!(name), process.getBuiltinModule(name)!)
  compare('performance', handed.performance!, performance)
  return found
}
