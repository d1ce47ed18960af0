import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join, posix, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'

const root = resolve(dirname(fileURLToPath(import.meta.url)), '..')

interface SourceFile {
  /** Path from the root, with forward slashes. */
  path: string
  text: string
  /** Own files imported, as paths from the root; packages as written. */
  imports: string[]
  /** The imports that remain when the file runs, which excludes imports of types. */
  atRunTime: string[]
}

const folders = ['engine', 'models', 'experiments', 'analysis', 'cli', 'extensions', 'bench', 'tools']

/** The list of the extensions: the one way from the core to them, and so the one import that runs upwards. */
const extensionList = 'extensions/index.ts'

const sources: SourceFile[] = folders
  .flatMap((folder) => globSync(`${folder}/**/*.{ts,tsx}`, { cwd: root, exclude: ['**/*.d.ts', '**/node_modules'] }))
  .toSorted()
  .map((path) => {
    const text = readFileSync(join(root, path), 'utf8')
    const statement =
      /^\s*(?:import|export)\b[^;'"`]*?\bfrom\s+'([^']+)'|^\s*import\s+'([^']+)'|\bimport\('([^']+)'\)/gm
    const found = [...text.matchAll(statement)].map(([words, ...groups]) => {
      const specifier = groups.find((group) => group !== undefined)!
      const own = specifier.startsWith('.')
      return {
        target: own ? posix.join(dirname(path), specifier) : specifier,
        isType: /^\s*(?:import|export) type\b/.test(words),
      }
    })
    const imports = found.map(({ target }) => target)
    return { path, text, imports, atRunTime: found.flatMap(({ target, isType }) => (isType ? [] : [target])) }
  })

const production = sources.filter(({ path }) => !path.endsWith('.test.ts'))
const inFolder = (folder: string): SourceFile[] => production.filter(({ path }) => path.startsWith(`${folder}/`))
const isOwn = (target: string): boolean => folders.some((folder) => target.startsWith(`${folder}/`))

/** Imports that break a rule, as `file -> target`. */
function offenders(files: readonly SourceFile[], allowed: (target: string, file: SourceFile) => boolean): string[] {
  return files.flatMap((file) =>
    file.imports.filter((target) => !allowed(target, file)).map((target) => `${file.path} -> ${target}`),
  )
}

it('has a first page in every folder of three or more sources: a comment with @module, or a README', () => {
  const byFolder = Map.groupBy(production, ({ path }) => dirname(path))
  const bare = [...byFolder].filter(
    ([folder, files]) =>
      files.length >= 3 &&
      !folder.endsWith('/testing') &&
      !existsSync(join(root, folder, 'README.md')) &&
      !files.some(({ text }) => /^\/\*\*\n(?: \*.*\n)*? \* @module\n/.test(text)),
  )
  expect(bare.map(([folder]) => folder)).toEqual([])
})

it('finds every source file that a first page names', () => {
  const missing = production.flatMap(({ path, text }) =>
    Array.from(/^\/\*\*[^]*?@module/.exec(text)?.[0].match(/(?:\.ci\/)?\w[\w./-]*\.tsx?\b/g) ?? [])
      .filter((name) => !sources.some((one) => `/${one.path}`.endsWith(`/${name}`)))
      .filter((name) => !existsSync(join(root, name)) && !existsSync(join(root, dirname(path), name)))
      .map((name) => `${path}: ${name}`),
  )
  expect(missing).toEqual([])
})

describe('the dependency rule', () => {
  it('finds the sources it is about', () => {
    expect(inFolder('engine').length).toBeGreaterThan(20)
    expect(inFolder('engine').some(({ imports }) => imports.length > 0)).toBe(true)
  })

  it('keeps the engine free of everything but itself, heap-js, seedrandom, a hash and numeric libraries', () => {
    const small = /^(heap-js|seedrandom|@noble\/hashes\/|@stdlib\/)/
    expect(offenders(inFolder('engine'), (target) => target.startsWith('engine/') || small.test(target))).toEqual([])
  })

  it('lets the subfolders of a folder depend on those before them only', () => {
    const subfolders: Record<string, string[]> = {
      engine: ['time', 'monitor', 'random', 'process', 'resource', 'network', 'determinism'],
      analysis: [
        'statistics',
        'csv',
        'fit',
        'query',
        'upgrade',
        'compare',
        'pack',
        'chart',
        'claims',
        'paper',
        'report',
        'testing',
      ],
      // Not the bundled studies, which are data.
      experiments: ['inputs', 'study', 'run', 'checks', 'api'],
      'experiments/inputs': ['table', 'measurements', 'topology', 'user-model'],
      'experiments/run': ['store', 'executor', 'precision', 'sweep', 'messages', 'rows'],
      'experiments/checks': ['publish', 'reproduce', 'validate', 'revision', 'lint'],
      'models/framework': [
        'values',
        'formulas',
        'parameters',
        'metrics',
        'run-length',
        'network',
        'model',
        'testing',
        'real-programs',
        'systems',
        'protocols',
        'policies',
        'solver',
        'user-code',
        'catalogue',
      ],
      'models/framework/parameters': ['data', 'arrivals', 'faults'],
      'models/framework/systems': ['calls', 'parts', 'capacity'],
      bench: ['core', 'simulators', 'speed', 'real-systems', 'statistics', 'properties'],
      'extensions/code': [
        'bundle',
        'node',
        'network',
        'protocols',
        'box',
        'study',
        'real',
        'api',
        'commands',
        'testing',
      ],
      'extensions/capacity': ['search', 'limit', 'plan', 'explain', 'diagnose', 'commands'],
      'extensions/import': ['cluster', 'calibrate', 'traces', 'commands'],
      'extensions/explorer': ['workers', 'commands', 'web'],
      cli: ['terminal', 'options', 'testing', 'commands'],
      'extensions/explorer/web': [
        'words',
        'runs',
        'fields',
        'setting',
        'findings',
        'system',
        'stage',
        'network',
        'watch',
        'limit',
        'sweep',
        'draw',
        'subject',
        'docs',
        'search',
        'shell',
        'home',
        'build',
      ],
    }
    for (const [folder, order] of Object.entries(subfolders)) {
      const below = (path: string): string[] => path.slice(folder.length + 1).split('/')
      const place = (path: string): number => order.indexOf(below(path)[0]!)
      const files = inFolder(folder).filter(({ path }) => below(path).length > 1)
      expect(files.filter(({ path }) => place(path) < 0).map(({ path }) => path)).toEqual([])
      const legal = (target: string, { path }: SourceFile): boolean =>
        !target.startsWith(`${folder}/`) || place(target) <= place(path)
      expect(offenders(files, legal)).toEqual([])
    }
  })

  it('lets others import the engine through its index only, except for the edit distance', () => {
    const outside = production.filter(({ path }) => !path.startsWith('engine/'))
    const entries = ['engine/index.ts', 'engine/edit-distance.ts']
    expect(offenders(outside, (target) => !target.startsWith('engine/') || entries.includes(target))).toEqual([])
  })

  it('lets a model import the engine, the framework, the algorithms and its own folder', () => {
    const models = inFolder('models').filter(
      ({ path }) => path.split('/').length > 3 && !path.startsWith('models/framework/'),
    )
    const legal = (target: string, { path }: SourceFile): boolean => {
      const [, area, name] = path.split('/')
      return (
        target === 'engine/index.ts' ||
        /^models\/framework\/(?!(?:protocols|solver|user-code|catalogue)\/)[^/]+\//.test(target) ||
        target === 'models/framework/protocols/index.ts' ||
        target.startsWith(`models/${area}/${name}/`) ||
        // Systems are put together from parts; a part stands for itself.
        (/^models\/parts\/(index|crashing-replicas)\.ts$/.test(target) && !path.endsWith('/part.ts')) ||
        // The service is the one part that is made of others.
        (path.startsWith('models/parts/service/') &&
          /^models\/parts\/(station|retry|balancer|bulkhead|remote)\//.test(target)) ||
        target.startsWith('models/algorithms/')
      )
    }
    expect(offenders(models, legal)).toEqual([])
  })

  it('lets no import run upwards in models/: see its README', () => {
    const layers = [/^models\/framework\//, /^models\/algorithms\//, /^models\/parts\//, /^models\//]
    const layer = (path: string): number => layers.findIndex((one) => one.test(path))
    expect(offenders(inFolder('models'), (target, { path }) => layer(target) <= layer(path))).toEqual([])
  })

  it('keeps the run-time of boxes of code apart from studies', () => {
    const files = ['bundle', 'node', 'network', 'protocols', 'box'].flatMap((name) =>
      inFolder(`extensions/code/${name}`),
    )
    // What models and policies need too, and the types of a box's sources.
    const shared = [
      'inputs/hidden-values',
      'inputs/user-model/compiled-data',
      'inputs/user-model/guard-loops',
      'inputs/user-model/mend-using',
      'inputs/user-model/watchdog',
      'study/system/code-box',
    ].map((name) => `experiments/${name}.ts`)
    const legal = (target: string): boolean =>
      !isOwn(target) || shared.includes(target) || /^(engine|models|analysis|extensions\/code)\//.test(target)
    expect(offenders(files, legal)).toEqual([])
  })

  it('keeps analysis apart from engine, models, experiments and cli', () => {
    const shared = [
      'metrics/metric',
      'metrics/remark',
      'values/extremes',
      'values/former-names',
      'values/hash',
      'values/numbers',
    ].map((name) => `models/framework/${name}.ts`)
    const files = [...inFolder('analysis'), ...production.filter(({ path }) => shared.includes(path))]
    expect(
      offenders(files, (target) => !isOwn(target) || target.startsWith('analysis/') || shared.includes(target)),
    ).toEqual([])
  })

  it('lets no import circle be, of types neither', () => {
    const open = new Map(production.map(({ path, imports }) => [path, imports]))
    open.delete(extensionList)
    const known = (imports: readonly string[]): string[] => imports.filter((target) => open.has(target))
    // What imports nothing that is left is in no circle, nor is what nothing left imports.
    for (let size = Infinity; open.size < size;) {
      size = open.size
      const imported = new Set([...open.values()].flat())
      for (const [path, imports] of open) if (known(imports).length === 0 || !imported.has(path)) open.delete(path)
    }
    expect([...open].map(([path, imports]) => `${path} -> ${known(imports).join(', ')}`)).toEqual([])
  })

  it('loads the chart libraries when the first chart is drawn, and not before', () => {
    const eager = /^import (?!type).* from '(?:vega|vega-lite|@resvg\/resvg-js|pdfkit|svg-to-pdfkit)'/m
    expect(production.filter(({ text }) => eager.test(text)).map(({ path }) => path)).toEqual([])
  })

  it('lets the core import no file of an extension, but only their list', () => {
    const core = ['engine', 'models', 'analysis', 'experiments', 'cli'].flatMap(inFolder)
    expect(offenders(core, (target) => !target.startsWith('extensions/') || target === extensionList)).toEqual([])
  })

  it('lets only the explorer import other extensions, and only their commands import the command line', () => {
    const extensionOf = (path: string): string | undefined => /^extensions\/(\w+)\//.exec(path)?.[1]
    const legal = (target: string, { path }: SourceFile): boolean => {
      if (target.startsWith('cli/')) return path.includes('/commands/')
      const [from, to = from] = [path, target].map(extensionOf)
      return from === undefined || from === to || from === 'explorer'
    }
    expect(offenders(inFolder('extensions'), legal)).toEqual([])
  })

  it('lets nobody import the page of the explorer', () => {
    const others = production.filter(({ path }) => !path.startsWith('extensions/explorer/web/'))
    expect(offenders(others, (target) => !target.startsWith('extensions/explorer/web/'))).toEqual([])
  })

  it('lets experiments, cli, extensions, bench and tools import in that order', () => {
    const order = ['experiments', 'cli', 'extensions', 'bench', 'tools']
    const place = (path: string): number => order.indexOf(path.split('/')[0]!)
    // The settings of the page's build list its licences.
    const files = order.flatMap(inFolder).filter(({ path }) => !path.endsWith('/vite.config.ts'))
    expect(offenders(files, (target, { path }) => target === extensionList || place(target) <= place(path))).toEqual([])
  })
})

it("reads no part's parameter by a built name, which the type checker cannot follow: see models/parts/setting-of.ts", () => {
  // The framework itself gives `copies` to every part, and `utilisation` is a metric.
  const builtName = /\b(?:p|resolved|values)\[`\$\{[\w.]+\}\.(?!copies`|utilisation`)\w+`\]/g
  const files = ['models/framework/systems', 'models/framework/solver', 'experiments', 'cli', 'extensions'].flatMap(
    inFolder,
  )
  const found = files.flatMap(({ path, text }) => (text.match(builtName) ?? []).map((read) => `${path}: ${read}`))
  expect(found).toEqual([])
})

describe('the shape of objects', () => {
  /** Fields of the classes of a file that neither have an initial value nor are set where every way through the constructor comes. */
  function unset({ path, text }: SourceFile): string[] {
    return text.split(/^(?:export )?(?:abstract )?class /m).flatMap((part, i) => {
      if (i === 0) return []
      const body = part.slice(0, part.search(/^}/m))
      const start = body.search(/^ {2}(?:private )?constructor\(/m)
      const constructor =
        start < 0 ? '' : body.slice(start, start + body.slice(start).search(/^ {2}}$|^ {2}\S.*\{\}$/m))
      const fields = body.matchAll(/^ {2}(?:(?:private|protected|readonly|override) )*(\w+): (?!.* = ).*[^{,]$/gm)
      return [...fields]
        .filter(([, name]) => !new RegExp(`^ {4}(?:this\\.\\w+ = )*this\\.${name} =`, 'm').test(constructor))
        .map(([, name]) => `${path}: ${part.split(' ', 1)[0]}.${name}`)
    })
  }

  it('is the same from the start: see docs/decisions/0003', () => {
    const text =
      'class A {\n  x: B | undefined\n  y: () => void\n  z = 0\n  w: number\n' +
      '  constructor(w: number) {\n    this.w = w\n    if (w > 0) {\n      this.y = f\n    }\n  }\n}\n'
    expect(unset({ path: 'a.ts', text, imports: [], atRunTime: [] })).toEqual(['a.ts: A.x', 'a.ts: A.y'])
    expect([...inFolder('engine'), ...inFolder('models')].flatMap(unset)).toEqual([])
  })
})

describe('determinism', () => {
  // Elementary functions differ between engines in the last bit, Math.pow even between versions of Node.
  const forbidden =
    /\bMath\.(random|pow|exp|expm1|log|log1p|log2|log10|sin|cos|tan|asin|acos|atan|atan2|sinh|cosh|tanh|cbrt|hypot)\b|\bnew Date\b|\bDate\.now\b|\bperformance\.now\b|\*\*/
  const stripped = (text: string): string =>
    text.replace(/\/\*[\s\S]*?\*\/|\/\/[^\n]*|`(?:\\.|[^`\\])*`|'(?:\\.|[^'\\\n])*'/g, '')

  it('bars what differs between machines from engine, models and statistics', () => {
    const files = production.filter(({ path }) => /^(engine|models|analysis\/(?:statistics|fit))\//.test(path))
    const found = files.flatMap(({ path, text }) => {
      const match = forbidden.exec(stripped(text))
      return match === null ? [] : [`${path}: ${match[0]}`]
    })
    expect(found).toEqual([])
  })

  it('keeps node: modules out of engine and models, but for the registry and what it serves', () => {
    const nodeOnly =
      /^models\/framework\/(package-root|user-code\/(import|checked)-program|catalogue\/(registry|readme|shared-code|modules|source-files|facts-index))\.ts$/
    // It imports only types, and does without the inspector where there is none.
    const optional = 'models/framework/protocols/private-fields.ts'
    const files = [...inFolder('engine'), ...inFolder('models')].filter(
      ({ path }) => !nodeOnly.test(path) && path !== optional,
    )
    expect(offenders(files, (target) => !target.startsWith('node:'))).toEqual([])
  })
})

describe('the size of the input', () => {
  /** Functions that take any number of values as arguments, of which a call has room for some 100 000. */
  const variadic = /\.(?:push|unshift|splice|concat|allOf|anyOf)\(|\b(?:Math\.\w+|Object\.assign|String\.from\w+)\(/g

  /** Calls of them that are handed a list of any length. */
  function spreads(text: string): string[] {
    return Array.from(text.matchAll(variadic)).flatMap(({ 0: called, index }) => {
      let depth = 1
      let end = index + called.length
      for (; depth > 0 && end < text.length; end++) {
        if (depth === 1 && /^\.{3}[\w([]/.test(text.slice(end, end + 4))) return [`${called}...`]
        if ('([{'.includes(text[end]!)) depth++
        else if (')]}'.includes(text[end]!)) depth--
      }
      return []
    })
  }

  it('finds lists that are spread into arguments', () => {
    expect(spreads('all.push(first, ...others.map((x) => x))')).toEqual(['.push(...'])
    expect(spreads('Math.max(\n  0,\n  ...values)')).toEqual(['Math.max(...'])
    expect(spreads('all.push([...a], { ...b }, f(...c))')).toEqual([])
  })

  it('is no number of arguments: lists are walked through, and extremes.ts finds the largest and smallest of them', () => {
    const found = production.flatMap(({ path, text }) => spreads(text).map((call) => `${path}: ${call}`))
    expect(found).toEqual([])
  })
})

describe('a browser', () => {
  /** In these folders whatever reads or writes files stands in the folder `files`. */
  const room =
    /^(?:experiments\/(?:study(?!\/measured\/)|run\/precision|inputs\/(?:table|measurements))|analysis\/(?:csv|chart))\/(?!files\/)/
  /** What pages import, beside models: bundlers take the first for `meanwhile/experiments`. */
  const pages = ['experiments/api/on-page.ts', 'experiments/inputs/topology/index.ts', 'analysis/index.ts']
  const model = /^models\/\w[^/]*\/[^/]+\/model\.ts$/
  /** Packages that run in browsers; package.json says which build of those with a # they get. */
  const packages =
    /^(?:#csv-parse|#csv-stringify|@exodus\/bytes|@noble\/hashes|@stdlib|fflate|heap-js|saxes|seedrandom|vega|vega-lite|yaml|zod)(?:\/|$)/

  const entries = production.filter(({ path }) => room.test(path) || pages.includes(path) || model.test(path))

  it('is given the files that it is about', () => {
    expect(entries.map(({ path }) => path)).toEqual(expect.arrayContaining(pages))
    expect(entries.filter(({ path }) => room.test(path)).length).toBeGreaterThan(80)
    expect(entries.filter(({ path }) => model.test(path)).length).toBeGreaterThan(30)
  })

  it('can read, plan, run, summarise and draw a study: no import leads to Node', () => {
    const byPath = new Map(production.map((file) => [file.path, file]))
    const reached = new Map(entries.map((file) => [file.path, file.path]))
    const wrong: string[] = []
    // A map goes on to what is added while it is walked through.
    for (const [path, way] of reached) {
      for (const target of byPath.get(path)!.atRunTime) {
        if (!byPath.has(target) && !packages.test(target)) wrong.push(`${way} -> ${target}`)
        else if (byPath.has(target) && !reached.has(target)) reached.set(target, `${way} -> ${target}`)
      }
    }
    expect(wrong).toEqual([])
  })
})
