/**
 * The TypeScript of the bundled models, for `meanwhile new model --from`. What the package exports is imported from
 * there, and other code that a model needs is copied with it. A model is left out if it needs internals that cannot be
 * copied, because a run must share them with the package.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import type { ModelSources } from '../cli/commands/models/copy-model.ts'
import { packageRoot } from '../models/framework/package-root.ts'

const entries = {
  'models/framework/index.ts': 'meanwhile/models',
  'models/parts/index.ts': 'meanwhile/parts',
  'models/framework/protocols/index.ts': 'meanwhile/protocols',
  'models/framework/policies/index.ts': 'meanwhile/policies',
}

/** Code without state of its own, by the start of its path below `models/`. */
const copyable = [
  'algorithms/',
  'framework/formulas/',
  'framework/model/claims/verdict',
  'framework/network/constants',
  'framework/network/sending',
  'framework/network/site-fault',
  'framework/network/stated',
  'framework/network/timer-wheel',
  'framework/parameters/data/traced',
  'framework/parameters/faults/up-and-down',
  'framework/policies/',
  'framework/real-programs/',
  'framework/run-length/open-queue',
  'framework/run-length/slow-times',
  'framework/values/durations',
  'framework/values/extremes',
  'framework/values/free-list',
  'framework/values/maps',
  'framework/values/numbers',
  'parts/crashing-replicas',
]

const statement = /^(?:import|export) ([^;'"`=]*?) from '([^']+)'/gm

const readSource = (path: string): string => readFileSync(join(packageRoot, path), 'utf8')
const targetOf = (path: string, specifier: string): string => posix.join(posix.dirname(path), specifier)

/** The names that a statement takes from its module. */
const namesIn = (clause: string): string[] =>
  clause
    .replaceAll(/\btype\b|[{}]/g, '')
    .split(',')
    .flatMap((name) => name.trim().split(' ')[0] || [])

/** By `file name`: the path of the package that exports this name of this file. */
function publicNames(): Map<string, string> {
  const found = new Map<string, string>()
  const add = (path: string, entry: string): void => {
    if (!found.has(path)) found.set(path, entry)
    for (const [words, clause, specifier] of readSource(path).matchAll(statement)) {
      if (!words.startsWith('export')) continue
      const target = targetOf(path, specifier!)
      if (clause === '*') add(target, entry)
      else
        for (const name of namesIn(clause!)) if (!found.has(`${target} ${name}`)) found.set(`${target} ${name}`, entry)
    }
  }
  for (const [path, entry] of Object.entries(entries)) add(path, entry)
  return found.set('engine/index.ts', 'meanwhile')
}

/** @param names of the bundled models */
export function modelSources(names: readonly string[]): ModelSources {
  const exported = publicNames()
  const entryOf = (target: string, clause: string): string | undefined => {
    const [first, ...others] = namesIn(clause).map((name) => exported.get(target) ?? exported.get(`${target} ${name}`))
    return others.every((entry) => entry === first) ? first : undefined
  }
  const files: Record<string, string> = {}
  const models: Record<string, string[]> = {}
  for (const name of names.filter((one) => !one.startsWith('parts/'))) {
    const folder = `models/${name}/`
    const needed = new Set(
      [`${folder}model.ts`, `${folder}validation.ts`].filter((path) => existsSync(join(packageRoot, path))),
    )
    const texts: Record<string, string> = {}
    let isWhole = true
    // A set visits what is added to it on the way.
    for (const path of needed)
      texts[path] = readSource(path).replaceAll(statement, (words, clause: string, specifier: string) => {
        const target = targetOf(path, specifier)
        const entry = entryOf(target, clause)
        if (entry !== undefined) return words.replace(`'${specifier}'`, `'${entry}'`)
        if (target.startsWith(folder) || copyable.some((start) => target.startsWith(`models/${start}`)))
          needed.add(target)
        else isWhole = false
        if (!path.startsWith(folder) || target.startsWith(folder)) return words
        const up = posix.relative(posix.dirname(path), folder) || '.'
        return words.replace(`'${specifier}'`, `'${up}/lib/${target.slice('models/'.length)}'`)
      })
    if (!isWhole) continue
    models[name] = [...needed].sort()
    Object.assign(files, texts)
  }
  return { models, files }
}
