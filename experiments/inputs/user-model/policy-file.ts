/**
 * A user's policy as a module that can be evaluated afresh for each run. Its text exports a function, whose body is the
 * user's file with all that it imports. Every loop in it calls a watchdog, and `Math.random` draws from the run's stream.
 */
import { existsSync, statSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { basename, relative } from 'node:path'
import { RandomStream } from '../../../engine/index.ts'
import { adviceOn, placeOfError } from '../../../models/framework/user-code/errors-of-programs.ts'
import { evaluating, loadProgram, ownCopy } from '../../../models/framework/user-code/import-program.ts'
import { fileValue, textOfValue } from '../../../models/framework/parameters/data/input-texts.ts'
import { decidedByFile, isOfPolicy } from '../../../models/framework/model/policy/policy.ts'
import { type PolicyCall, PolicyError } from '../../../models/framework/model/policy/start.ts'
import { type PolicySource, unused, withPolicies } from '../../../models/framework/model/with-policies.ts'
import type { Model, PlainValue } from '../../../models/framework/model/definition.ts'
import { patience, stepHook, Watchdog } from './watchdog.ts'
import { compileModule, type FilesRead } from './compile.ts'
import { noteCompiled } from './compiled-data.ts'
import { lineAndCall } from './show-error.ts'

/** Globals that would make a run depend on more than its seed, as parameters with defaults. */
const replaced = [
  `process = { get env() { throw new Error('a policy cannot read the environment; give it a parameter') } }`,
  `setTimeout = () => { throw new Error('a policy has no real timers; use after or every of its context') }`,
  'setInterval = setTimeout',
  // What a policy puts there is gone with its run.
  'globalThis = Object.create(__meanwhileGlobal)',
  'global = globalThis',
].join(', ')

/**
 * Compiles the file of a policy.
 * @throws when it is not there, or does not compile
 */
export async function compilePolicy(file: string, read?: FilesRead): Promise<PolicySource> {
  // Also if it does not compile: a sweep in watch mode must notice when it is fixed.
  read?.add(file)
  if (!existsSync(file) || !statSync(file).isFile())
    throw new Error(`there is no policy file "${relative(process.cwd(), file)}"`)
  const { withGuardedLoops } = await import('./guard-loops.ts')
  const compiled = new Set<string>()
  const body = await compileModule(file, {
    read: compiled,
    explain,
    build: {
      format: 'cjs',
      // Without Node's modules, so that a policy reads no file and opens no socket.
      platform: 'neutral',
      mainFields: ['module', 'main'],
      define: { 'Math.random': '__meanwhileRandom', 'process.env.NODE_ENV': '"production"' },
      banner: {
        js: `export default (${stepHook}, __meanwhileRandom, ${replaced}) => { const module = { exports: {} }, exports = module.exports;`,
      },
      footer: { js: ';return module.exports }' },
    },
  })
  const imported = [...new Set(body.match(new RegExp(`(?<=require\\()"${ownCopy}[^"]*"`, 'g')))]
  const imports = imported.map((path, i) => `import * as __meanwhile${i} from ${path}\n`).join('')
  const table = imported.map((path, i) => `${path}: __meanwhile${i}`).join(', ')
  const text = `${withGuardedLoops(body)}${imports}const __meanwhileGlobal = globalThis\nconst require = (path) => ({ ${table} })[path]\n`
  for (const path of compiled) read?.add(path)
  noteCompiled(text, compiled)
  return await importPolicy(fileValue({ name: basename(file), text }))
}

/** The rule of policies that is behind an error of the bundler, if one is. */
function explain(error: string): string | undefined {
  if (error.startsWith('Top-level await'))
    return 'a policy cannot use await at the top level, because each run loads it synchronously. Import what it needs with an import statement'
  const [, path = ''] = /^Could not resolve "(.*)"$/.exec(error) ?? []
  if (!path.startsWith('node:') && !isBuiltin(path)) return undefined
  return `a policy cannot import "${path}" or any other module of Node. Import data as a .json, .csv or .txt file, or give it a parameter`
}

/** Calls of the hook in a loop between two looks at the clock. */
const stepsPerLook = 4096

/** @param file `name@hash` of a compiled policy, whose text is at hand */
export async function importPolicy(file: string): Promise<PolicySource> {
  type Evaluate = (step: () => void, random: () => number) => { readonly default?: unknown }
  const program = await loadProgram(textOfValue(file)!)
  const plain = program.evaluate()
  return {
    file,
    load(call, sim) {
      const evaluate = ((sim && program.join?.(sim)) ?? plain)['default'] as Evaluate
      const outsideRuns = (): RandomStream => new RandomStream('1', 'declaration')
      const random = (): number => (call.context ??= { random: outsideRuns() }).random.uniform01()
      try {
        const exported = evaluating(() => evaluate(loopGuard(call), random))
        return typeof exported === 'function' ? exported : exported.default
      } catch (cause) {
        const name = file.slice(0, file.lastIndexOf('@'))
        const place = cause instanceof Error && placeOfError(cause)
        const where = place ? ` (${place})${adviceOn(cause)}${lineAndCall(cause)}` : ''
        throw new PolicyError(
          `the policy ${name} cannot be loaded: ${(cause as Error)?.message ?? String(cause)}${where}`,
          {
            cause,
          },
        )
      }
    },
  }
}

/** What each loop of a policy calls. It throws once a single call has taken too long, and from then on. */
function loopGuard(call: PolicyCall): () => void {
  const watchdog = new Watchdog()
  let left = stepsPerLook
  let looked = NaN
  const look = (): void => {
    if (call.number !== looked) watchdog.enter((looked = call.number))
    if (left < 0 || watchdog.runsTooLong())
      throw new Error(
        `a loop has not ended within ${patience.seconds} s of real time and ${patience.bytes / 2 ** 20} MiB`,
      )
    left = stepsPerLook
  }
  return () => {
    if (--left <= 0) look()
  }
}

/**
 * A model with the policies that some runs use. Their files must be at hand.
 * @param runs values of their parameters
 */
export async function withPoliciesOfRuns(
  model: Model,
  runs: readonly Readonly<Record<string, PlainValue>>[],
): Promise<Model> {
  const added = [...new Set(runs.flatMap(Object.keys))].filter((name) => isOfPolicy(model, name))
  const sources = new Map<string, PolicySource[]>()
  for (const name of new Set(added.flatMap((key) => decidedByFile(key) ?? []))) {
    const keys = added.filter((key) => decidedByFile(key) === name)
    const files = new Set(runs.flatMap((run) => keys.map((key) => String(run[key] ?? unused))))
    const known = model.parameters[keys[0]!]?.choices ?? []
    // A model may bring a function of its own, which has no file.
    const policyFiles = [...files].filter((file) => file !== unused && !known.includes(file))
    const missing = policyFiles.find((file) => textOfValue(file) === undefined)
    if (missing !== undefined) throw new Error(`The policy ${missing} is not available: sweep its study again.`)
    if (policyFiles.length > 0) sources.set(name, await Promise.all(policyFiles.map(importPolicy)))
  }
  return withPolicies(model, sources, added)
}
