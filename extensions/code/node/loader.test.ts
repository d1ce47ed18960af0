import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { buildBundle } from '../bundle/build-bundle.ts'
import { upgradedProgram } from '../../../analysis/upgrade/sources.ts'
import { hasPgPool } from '../bundle/bundle.ts'
import { bundleOf, failureOf, runCode, writeFiles } from '../testing/run-code.ts'

type Files = Readonly<Record<string, string>>

const root = mkdtempSync(join(tmpdir(), 'meanwhile-loader-'))
afterAll(() => rmSync(root, { recursive: true }))

/** Bundles a project whose first file is its entry. */
async function projectOf(files: Files, listed: string[] = []) {
  const folder = mkdtempSync(join(root, 'app-'))
  const code = Object.keys(files)[0]!
  writeFiles(folder, files)
  return { folder, code, bundle: await buildBundle(folder, { code, files: listed }) }
}

it.each<[string, Files]>([
  [
    'files are named in JSON and by the key of an object',
    {
      'main.js': `for (const name of [require('./settings.json').file, ...Object.keys({ '.well-known/b.txt': 1 })])
        console.log(require('fs').readFileSync(name, 'utf8'))`,
      'settings.json': '{ "file": "./a.csv" }',
      'a.csv': 'a',
      '.well-known/b.txt': 'b',
    },
  ],
  [
    'what is named and never loaded need not be code for Node',
    {
      'main.js': `console.log('./public', 'native', typeof require.resolve('./logo.png'))`,
      'logo.png': '((',
      'public/a.js': 'import logo from "../logo.png"; alert(logo)',
      'public/b.js': 'import draw from "https://example.invalid/draw.js"; draw()',
      'package.json': '{ "dependencies": { "native": "1" } }',
      'node_modules/native/index.js': 'export default ((',
    },
  ],
  [
    'a folder is scanned, and each module in it required',
    {
      'main.js': `const { join } = require('path')
        for (const name of require('fs').readdirSync(join(__dirname, 'models'))) console.log(require(join(__dirname, 'models', name)))
        for (const language of ['en', 'xx']) try { console.log(require('./words/' + language).yes) } catch (error) { console.log(error.code) }`,
      'models/a.js': 'module.exports = "a"',
      'models/b/index.js': 'module.exports = require("../a") + "b"',
      'words/en.json': '{ "yes": "yes" }',
    },
  ],
  [
    'import() takes a computed URL, and a module may await at its top level',
    {
      'main.mjs': `import { readdir } from 'node:fs/promises'
        import { count } from './count.mjs'
        const folder = new URL('./routes/', import.meta.url)
        for (const name of await readdir(folder)) console.log((await import(new URL(name, folder))).default, count.n)`,
      'count.mjs': 'export const count = { n: 0 }',
      'routes/a.mjs': 'import { count } from "../count.mjs"; export default await Promise.resolve(++count.n)',
      'routes/b.cjs': 'module.exports = "b"',
    },
  ],
  [
    'a module may be a data: URL',
    {
      'main.mjs': `import a from 'data:text/javascript,export default "a"'
        import b from './b.cjs'
        const c = await import('data:text/javascript;base64,${btoa(`export { sep } from "node:path"${' '.repeat(1000)}`)}')
        console.log(a, (await b).default, c.sep)`,
      'b.cjs': `module.exports = import('data:text/javascript,export%20default await 3')`,
    },
  ],
  [
    'a package loads its peer by a computed name, and reads a file beside it',
    {
      'main.js': 'console.log(require("orm"))',
      'node_modules/orm/package.json': '{ "peerDependenciesMeta": { "driver": {}, "other": {} } }',
      'node_modules/orm/index.js': `const load = (name) => { try { return require(name) } catch (error) { return error.code } }
        module.exports = [load('driver'), load('other'), require('fs').readFileSync(__dirname + '/data/types.txt')].join()`,
      'node_modules/orm/data/types.txt': 'int',
      'node_modules/driver/index.js': 'module.exports = "driver"',
    },
  ],
  [
    'a script for browsers in a folder that is served may declare "module"',
    { 'main.js': 'console.log(require("fs").readdirSync(__dirname + "/public"))', 'public/a.js': 'const module = 1' },
  ],
  [
    'an import may have a comment with a quote',
    {
      'main.mjs': 'import { a } from "p"; console.log(a)',
      'node_modules/p/package.json': '{ "type": "module", "main": "index.js" }',
      'node_modules/p/index.js': `export { a, // it's\n /* "b"; */ } from './a.js'`,
      'node_modules/p/a.js': 'export const a = typeof import.meta.url',
    },
  ],
  [
    'CommonJS is sloppy unless it says otherwise',
    {
      'main.js': `function protected() { with ({ a: 010 }) return a }
        function strict() { 'use strict'; return this }
        console.log(protected(), strict(), (function () { return this.setTimeout === setTimeout })())
        return`,
    },
  ],
  [
    'module and require have their fields, and a cycle sees unfinished exports',
    {
      'main.js': `exports.early = 1
        const first = require('./a')
        delete require.cache[require.resolve('./a')]
        console.log(first === require('./a'), require.main === module, module.id, module.filename === __filename, module.loaded)
        console.log(module.paths[0] === __dirname + '/node_modules', typeof require.extensions['.js'], Array.isArray(require('module').globalPaths))`,
      'a.js': 'console.log(require("./main").early, require.main === module, module.parent === require.main)',
    },
  ],
  [
    'hooks see what is required, also through createRequire',
    {
      'main.js': `const Module = require('module'), { _load } = Module, { require: usual } = Module.prototype
        Module._load = (name, ...rest) => (name === 'made-up' ? 'mock' : _load(name, ...rest))
        Module.prototype.require = function (name) { console.log(name); return usual.call(this, name) }
        require('./a')`,
      'a.js': 'console.log(require("made-up"), require("module").createRequire(__filename)("./b"))',
      'b.js': 'module.exports = "b"',
    },
  ],
  [
    'a script that an ES module imports for its exports is not the main module',
    {
      'main.mjs': 'import seed from "./seed.cjs"; import { is } from "./task.mjs"; console.log(seed, is)',
      'seed.cjs': 'module.exports = require.main === module',
      'task.mjs': 'export const is = import.meta.main === true',
    },
  ],
  [
    'the entry "module" of a package is for bundlers',
    {
      'main.mjs': 'import p from "p"; import q from "./q.cjs"; console.log(p, q)',
      'q.cjs': 'module.exports = require("p")',
      'node_modules/p/package.json': '{ "exports": { "module": "./b.mjs", "default": "./a.js" } }',
      'node_modules/p/a.js': 'module.exports = "a"',
      'node_modules/p/b.mjs': 'export default "b"',
    },
  ],
])('as in Node, %s', async (_, files) => {
  const { folder, code, bundle } = await projectOf(files)
  const inNode = execFileSync(process.execPath, [code], { cwd: folder, encoding: 'utf8', env: {} })
  const { log, remarks } = await runCode(bundle)
  expect(log.map((line) => `${line.slice('0 '.length)}\n`).join('')).toBe(inNode)
  expect(remarks ?? []).toEqual([])
  expect(JSON.stringify(bundle)).not.toContain(root)
})

it('a module that the entry imports without a name counts as the main module', async () => {
  const { bundle } = await projectOf({
    'main.ts': 'import "./server.cjs"\nimport "./worker.mjs"',
    'server.cjs': 'console.log(require.main === module)',
    'worker.mjs': 'console.log(import.meta.main)',
  })
  expect((await runCode(bundle)).log).toEqual(['0 true', '0 true'])
})

it('a compiled file sees the NODE_ENV of its box', async () => {
  const { bundle } = await projectOf({ 'main.ts': 'console.log(process.env.NODE_ENV, __dirname)' })
  expect((await runCode(bundle, { box: { env: { NODE_ENV: 'staging' } } })).log).toEqual(['0 staging /app'])
})

it('a variable that sloppy code does not declare ends with the run', async () => {
  const { bundle } = await projectOf({ 'main.js': 'console.log(typeof undeclared); undeclared = 1' })
  for (const _ of [1, 2]) expect((await runCode(bundle)).log).toEqual(['0 undefined'])
})

it('a module of a scanned folder fails only when it is loaded', async () => {
  const { bundle } = await projectOf({
    'main.js': 'try { require("./jobs/" + process.env.HOSTNAME) } catch (error) { console.log(error.name) }',
    'jobs/app.js': 'var ;',
    'jobs/other.mjs': 'import "not-installed"',
  })
  expect((await runCode(bundle)).log).toEqual(['0 SyntaxError'])
})

describe('a module whose name only a run can tell', () => {
  const files = {
    'main.js': '\ntry { console.log(require(process.env.PLUGIN)) } catch {}',
    'extra/a.js': 'module.exports = 1',
  }
  const around = { box: { env: { PLUGIN: './extra/a' } } }

  const message =
    'loads "extra/a" by a computed name, and it is not in its bundle. List it, or its folder, under "files" of the box, if it exists.'

  it('ends the run', async () => {
    const { bundle } = await projectOf({ ...files, 'main.js': '\nrequire(process.env.PLUGIN)' })
    expect(await failureOf(bundle, around)).toBe(`app (main.js:2) ${message}`)
  })

  it('gives a warning if the code catches the error', async () => {
    expect((await runCode((await projectOf(files)).bundle, around)).remarks).toMatchObject([{ text: `app ${message}` }])
  })

  it('is loaded once it is listed', async () => {
    expect((await runCode((await projectOf(files, ['extra'])).bundle, around)).log).toEqual(['0 1'])
  })

  it('can be a package', async () => {
    const all = {
      ...files,
      'package.json': '{ "dependencies": { "a": "1" } }',
      'node_modules/a/index.js': 'module.exports = 2',
    }
    const box = { env: { PLUGIN: 'a' } }
    const { remarks } = await runCode((await projectOf(all)).bundle, { box })
    expect(remarks![0]!.text).toContain('List node_modules/a under "files"')
    expect((await runCode((await projectOf(all, ['node_modules/a'])).bundle, { box })).log).toEqual(['0 2'])
  })
})

it('a folder that the code names brings its code and no secrets, and a read of the rest is a warning', async () => {
  const { bundle } = await projectOf({
    'main.js': `const fs = require('fs'), folder = __dirname + '/config'
      for (const name of fs.readdirSync(folder)) try { fs.readFileSync([folder, name].join('/')) } catch {}`,
    'config/page.hbs': '',
    'config/.env': 'secret',
    'config/site.key': 'secret',
    'config/account.json': '"secret"',
    'unused.js': '"secret"',
  })
  expect(Object.keys(bundle.files)).toEqual(['config/page.hbs'])
  expect(bundle.text).not.toContain('secret')
  expect((await runCode(bundle)).remarks![0]!.text).toContain('did not find config/account.json, which exists')
})

it.each(['client.p12', '.data/prices.json', 'site.key', 'keys/id'])(
  'code can read %s, which it names',
  async (name) => {
    const { bundle } = await projectOf({
      'main.js': `console.log(require("fs").readFileSync("./${name}", "utf8"))`,
      [name]: 'content',
    })
    expect((await runCode(bundle)).log).toEqual(['0 content'])
  },
)

it('a folder that the code names stays behind if it is too large', async () => {
  const dumps = Array.from({ length: 8 }, (_, i) => [`dumps/${i}.sql`, ' '.repeat(9e6)])
  const { bundle } = await projectOf({
    'main.js': 'console.log("./dumps", "a.csv")',
    'a.csv': '',
    ...Object.fromEntries(dumps),
  })
  expect([Object.keys(bundle.files), bundle.graph.leftOut.length]).toEqual([['a.csv'], 8])
})

it('bcrypt is replaced by bcryptjs, once that is installed', async () => {
  const files = { 'main.js': 'console.log(require("bcrypt"))', 'node_modules/bcrypt/index.js': 'require("bindings")' }
  expect(await failureOf((await projectOf(files)).bundle)).toContain('Install bcryptjs')
  const { bundle } = await projectOf({ ...files, 'node_modules/bcryptjs/index.js': 'module.exports = "twin"' })
  const { log, remarks } = await runCode(bundle, { parts: { app: { copies: 2 } } })
  expect(log).toEqual(['0 twin', '0 twin'])
  expect(remarks).toMatchObject([{ text: expect.stringMatching(/^app runs bcryptjs in place of bcrypt/) as string }])
})

it('what pino would send to a transport goes to the log', async () => {
  const files = { 'main.js': 'require("pino/lib/transport")().write("line")', 'node_modules/pino/lib/transport.js': '' }
  expect((await runCode((await projectOf(files)).bundle)).log).toEqual(['0 line'])
})

it('a stored bundle without a graph runs in strict mode with the modules of Node and its JSON files', async () => {
  const text = 'console.log((function () { return this })(), require("node:path").sep, require("./a.json"))'
  const bundle = { entry: 'app.js', text, map: '{ "sources": [], "mappings": "" }', files: { 'a.json': btoa('1') } }
  const migrated = JSON.parse(upgradedProgram(JSON.stringify({ bundle }, undefined, 2)))
  expect((await runCode(migrated.bundle)).log).toEqual(['0 undefined / 1'])
})

it('only the package of the pool of pg ties callbacks to requests, and no text that resembles it', async () => {
  const text = 'class PendingItem { constructor(callback) { this.callback = callback } }'
  const { bundle } = await projectOf({ 'main.ts': `console.log('${text}', '__meanwhileBind')` })
  expect((await runCode(bundle)).log).toEqual([`0 ${text} __meanwhileBind`])
  expect([hasPgPool(bundle), hasPgPool(await bundleOf("import 'pg'"))]).toEqual([false, true])
})
