import nodeModule from 'node:module'
import nodeTimers from 'node:timers'
import { Script } from 'node:vm'
import { type CodeBundle, hooks } from '../bundle/bundle.ts'
import { scriptName } from '../bundle/places.ts'
import { Answers, type AnswerTable } from '../network/answers.ts'
import { fetchOf, withDispatchers } from '../network/fetch.ts'
import { Hosts, type Reachable } from '../network/hosts.ts'
import { httpOf } from '../network/http.ts'
import { netOf, type Network } from '../network/net.ts'
import { protocols } from '../protocols/index.ts'
import { builtinsOf, type Modules } from '../node/builtins.ts'
import { clocksOf } from '../node/clock.ts'
import { insteadOfAddOn, thrownText } from '../node/code-error.ts'
import type { CodeProcess } from '../node/code-process.ts'
import { cryptoOf } from '../node/crypto.ts'
import { fsOf } from '../node/files.ts'
import { globalObjectOf, languageGlobals, lendSharedState } from '../node/globals.ts'
import { loaderOf, replacementsIn, scriptOf } from '../node/loader.ts'
import { consoleOf, environmentOf, outputOf, processOf } from '../node/node-process.ts'
import { performanceOf } from '../node/perf-hooks.ts'
import { ignored, unusable, warn } from '../node/warnings.ts'
import { zlibOf } from '../node/thread-pool.ts'
import { Timers } from '../node/timers.ts'

export type Exports = Readonly<Record<string, unknown>>

/** What a process is started with. */
export interface CodeSetting extends Reachable {
  readonly env: Readonly<Record<string, string>>
  readonly respond: AnswerTable
}

/** Each bundle is compiled once. Its function takes the simulated globals as parameters, so that the real ones stay as they are. */
const compiled = new WeakMap<CodeBundle, (...globals: unknown[]) => () => Promise<void>>()

/**
 * Evaluates the bundle of a process anew, with timers, clocks, random numbers and a network of its own.
 * @param started is called when a server begins to listen, and with the exports once the top level of the code has run; either may be in a later event
 */
export function startCode(host: CodeProcess, setting: CodeSetting, started: (exports?: Exports) => void): Network {
  const { bundle } = host
  Object.assign(host.env, environmentOf(host, setting.env))
  lendSharedState(host)
  for (const what of replacementsIn(bundle)) warn(host, what)
  const timers = new Timers(host)
  const answers = new Answers(setting.respond)
  const network: Network = {
    timers,
    hosts: new Hosts(host, setting),
    answers,
    protocols,
    listeners: [],
    onListening: started,
  }
  const globals = {
    ...globalsOf(network),
    [hooks.step]: host.step,
    [hooks.bind]:
      (callback: (...given: unknown[]) => unknown, request = host.request) =>
      (...given: unknown[]) =>
        host.onBehalfOf(request, () => callback(...given)),
    [hooks.handOver]: started,
    [hooks.respond](responders: Exports): void {
      answers.functions = { ...(responders['default'] as object), ...responders }
      checkAnswered(host, setting, answers)
    },
  }
  if (!compiled.has(bundle)) {
    const text = scriptOf(bundle, Object.keys(globals))
    compiled.set(bundle, new Script(text, { filename: scriptName(bundle), lineOffset: -1 }).runInThisContext())
  }
  host.enter(undefined, () => {
    const run = compiled.get(bundle)!(...Object.values(globals))
    run().catch((error: unknown) => host.failWith('fails while it starts', error, remedyAtStart(host, error)))
  })
  return network
}

/**
 * Ends the run with an error if the user's `respond` module, which supplies the bodies of responses, covers none of the
 * parts that the code calls.
 */
export function checkAnswered(host: CodeProcess, setting: CodeSetting, answers: Answers): void {
  const parts = setting.services.map(({ name }) => name)
  const isAnswered = (name: string): boolean => typeof answers.functions[name] === 'function' || name in setting.respond
  if (parts.length > 0 && !parts.some(isAnswered))
    host.refuse(
      'has a module under "respond" that answers for no part that it calls',
      `Export a function with the name of a part: ${parts.join(', ')}`,
      '',
    )
}

/** Advice for an error that the user's code threw while its top level ran. */
export function remedyAtStart({ addOn }: CodeProcess, error: unknown): string {
  // Some packages catch the error of their add-on, and throw one of their own.
  if (addOn !== undefined && thrownText(error).includes(addOn))
    return `${addOn} has a native add-on, which cannot run in simulated time. ${insteadOfAddOn(addOn)}`
  return 'If it starts in Node, check "env" and "files" of the box: it has no other environment variables and files'
}

/** A function that makes its value when it is first called. */
function once<T>(make: () => T): () => T {
  let made: T | undefined
  return () => (made ??= make())
}

/** The simulated globals of one process, including a `require` that returns the simulated Node modules. */
function globalsOf(network: Network): Record<string, unknown> {
  const { timers } = network
  const { host } = timers
  const clocks = clocksOf(host)
  const performance = performanceOf(timers, clocks)
  const { promises, ...timing } = timers.module
  const output = outputOf(host)
  const crypto = cryptoOf(host, timers, host.sim.stream(`${host.name}.crypto`))
  const sockets = once(() => netOf(network))
  const web = once(() => httpOf(network, sockets()))
  const files = once(() => fsOf(host, timers))
  const modules: Modules = {
    timers: () => ({ ...timers.module, ...unusable(host, 'timers', nodeTimers, 'active enroll unenroll') }),
    'timers/promises': () => promises,
    crypto: () => crypto,
    process: () => members.process,
    console: () => members.console,
    perf_hooks: performance.module,
    zlib: () => zlibOf(timers),
    fs: files,
    'fs/promises': () => files().promises,
    net: () => sockets().net,
    tls: () => sockets().tls,
    dns: () => sockets().dns,
    'dns/promises': () => sockets().dns.promises,
    http: () => web().http,
    https: () => web().https,
  }
  const builtin = builtinsOf(host, timers, modules)
  const loader = loaderOf({
    bundle: host.bundle,
    builtin,
    warn: (what) => warn(host, what),
    onAddOn: (name) => (host.addOn = name),
  })
  Object.assign(
    loader.getBuiltinModule('module') as object,
    ignored(
      host,
      'module',
      nodeModule,
      'findPackageJSON flushCompileCache getCompileCacheDir getSourceMapsSupport setSourceMapsSupport',
    ),
    unusable(host, 'module', nodeModule, 'runMain stripTypeScriptTypes'),
  )
  const members = {
    ...timing,
    ...languageGlobals(host, timers, clocks.age),
    Date: clocks.Date,
    Intl: clocks.Intl,
    ...(clocks.Temporal && { Temporal: clocks.Temporal }),
    ...performance.globals,
    crypto: crypto.webcrypto,
    fetch: withDispatchers(fetchOf(network), (): object => global),
    console: consoleOf(host, output),
    process: processOf(host, { clocks, output, require: loader.getBuiltinModule }),
  }
  const global = globalObjectOf(host, members)
  return { ...members, global, globalThis: global, ...loader.names }
}
