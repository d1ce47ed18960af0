// Compares what the package declares with public-api.txt, so that a change to it shows in a review.
// To accept one: npm run build && npx vitest run .ci/public-api.test.ts --update
import { globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseSync } from 'rolldown/utils'
import { expect, it } from 'vitest'
import { getOrInsert } from '../models/framework/values/maps.ts'
import { packageRoot } from '../models/framework/package-root.ts'

interface DeclarationFile {
  /** Texts by name, without comments and private members. */
  readonly own: Map<string, string>
  /** The names that come from other files, by their names here. */
  readonly others: Map<string, readonly [file: string, name: string]>
  readonly exported: string[]
}

const files = new Map<string, DeclarationFile>()

function parse(file: string): DeclarationFile {
  const text = readFileSync(file, 'utf8').replaceAll(/^ *\/\*\*[^]*?\*\/\n|^ *(private |#private).*\n/gm, '')
  const found: DeclarationFile = { own: new Map(), others: new Map(), exported: [] }
  const { program, module } = parseSync(file, text)
  const beside = (path: string) => join(dirname(file), path.replace(/\.[jt]s$/, '.d.ts'))
  for (const { moduleRequest, entries } of module.staticImports)
    for (const { localName, importName } of moduleRequest.value.startsWith('.') ? entries : [])
      if (importName.name !== null) found.others.set(localName.value, [beside(moduleRequest.value), importName.name])
  for (const { moduleRequest, exportName, importName } of module.staticExports.flatMap(({ entries }) => entries)) {
    const from = moduleRequest && beside(moduleRequest.value)
    const names = exportName.name ?? (from === null ? [] : read(from).exported)
    for (const name of [names].flat()) {
      found.exported.push(name)
      if (from !== null) found.others.set(name, [from, importName.name ?? name])
    }
  }
  for (const { start, end } of program.body) {
    const declaration = text.slice(start, end).replace(/^(export )?(declare )?/, '')
    const name = /^(?:abstract )?(?:class|interface|type|function|const|let) (\w+)/.exec(declaration)?.[1]
    if (name !== undefined) found.own.set(name, `${found.own.get(name) ?? ''}${declaration}\n`)
  }
  return found
}

const read = (file: string): DeclarationFile => getOrInsert(files, file, () => parse(file))

/** The file and the text that a name stands for. */
function lookUp(file: string, name: string): { file: string; text: string } | undefined {
  const { own, others } = read(file)
  if (own.has(name)) return { file, text: own.get(name)! }
  return others.has(name) ? lookUp(...others.get(name)!) : undefined
}

const textOf = (path: string): string => readFileSync(join(packageRoot, path), 'utf8')
const { exports } = JSON.parse(textOf('package.json'))

it('declares what it did when its declarations were last reviewed', async () => {
  const lists: string[] = []
  const declarations = new Map<string, string>()
  const add = (file: string, name: string) => {
    const found = lookUp(file, name)
    if (found !== undefined) declarations.set(found.text, found.file)
  }
  // The parameters and metrics of the bundled models are in the schema of studies, which has a test of its own.
  for (const [entry, { types }] of Object.entries<{ types?: string }>(exports)) {
    if (types === undefined || entry.includes('*')) continue
    const names = [...new Set(read(join(packageRoot, types)).exported)].toSorted()
    lists.push(`meanwhile${entry.slice(1)}\n${names.map((name) => `    ${name}\n`).join('')}`)
    for (const name of names) add(join(packageRoot, types), name)
  }
  // With the types that they mention. A map visits what is added to it on the way.
  for (const [text, file] of declarations) for (const [name] of text.matchAll(/\b[A-Z]\w*/g)) add(file, name)
  // Without paths, so that moving a file changes nothing.
  const texts = [...declarations.keys()].map((text) => text.replaceAll(/import\(["'][^)]*\)\./g, '')).toSorted()
  await expect([...lists, ...texts].join('\n')).toMatchFileSnapshot('public-api.txt')
})

/** What the docs write as a call, though it is no function of the package. */
const otherCalls = {
  distributions: 'beta boundedPareto constant deterministic empirical exp percentiles triangular truncated',
  arrivals: 'bursts hourly profile ramp steps trace',
  expressions: 'max median min percentile round variance',
  designs: 'lhs morris sobol',
  topologies: 'line mesh ring star',
  ofPrometheus: 'increase sum',
  ofNode: 'Function',
  ofPolicies: 'now',
  ofTheUser: 'helper onArrival',
}

// Samples are compiled by their own test. This one reads the prose.
it('exports every function that the docs tell a user to call', () => {
  const names = (text: string, form: RegExp): string[] => Array.from(text.matchAll(form), ([, name]) => name!)
  const exported = Object.values<{ types?: string }>(exports).flatMap(({ types }) =>
    types === undefined || types.includes('*') ? [] : read(join(packageRoot, types)).exported,
  )
  const methods = names(textOf('.ci/public-api.txt'), /^ +(\w+)\??[(<]/gm)
  // These two pages are about the interfaces of other products.
  const exclude = ['docs/systems/products.md', 'docs/code/code-protocols.md']
  const pages = globSync(['{.,engine,examples}/README.md', 'docs/{,guide/,studies/,systems/,code/,engine/}*.md'], {
    cwd: packageRoot,
    exclude,
  })
  const called = new Set(pages.flatMap((page) => names(textOf(page), /`(?:new |yield\* |await )?(\w+)\(/g)))
  const unknown = [...called].filter((name) => !exported.includes(name) && !methods.includes(name))
  expect(unknown.toSorted()).toEqual(Object.values(otherCalls).join(' ').split(' ').toSorted())
})
