// Installs the libraries of this folder's package.json, unless they are there. They go to node_modules/.libraries and are linked into
// node_modules, so every file of the checkout finds them, and so does a folder that links to its node_modules.
import { execSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'

const here = import.meta.dirname
const packages = join(here, '..', '..', 'node_modules')
const store = join(packages, '.libraries')

const names = Object.keys(JSON.parse(readFileSync(join(here, 'package.json'), 'utf8')).devDependencies)
const lockIn = (folder) => readFileSync(join(folder, 'package-lock.json'), 'utf8')

// `npm install` removes the links, and `npm ci` the store too.
const isLinked = names.every((name) => existsSync(join(packages, name)))

if (!isLinked || !existsSync(store) || lockIn(store) !== lockIn(here)) {
  console.error('Installing the libraries of tests and examples ...')
  // The links are made last, so an installation that was interrupted is repeated.
  for (const name of names) rmSync(join(packages, name), { recursive: true, force: true })
  for (const file of ['package.json', 'package-lock.json']) cpSync(join(here, file), join(store, file))
  execSync('npm ci --prefix . --ignore-scripts --loglevel error', {
    cwd: store,
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  for (const name of names) {
    const link = join(packages, name)
    mkdirSync(dirname(link), { recursive: true })
    symlinkSync(relative(dirname(link), join(store, 'node_modules', name)), link, 'junction')
  }
}
