// Builds the targets that its arguments name, `package` and `explorer`, unless their inputs are as the last build found them.
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'

interface Target {
  readonly inputs: readonly string[]
  /** A file whose absence asks for a build. */
  readonly output: string
  /** The arguments of Node for each step. */
  readonly steps: readonly string[]
}

const sources = [
  '{engine,models,experiments,analysis,bench,cli,tools}/**',
  'extensions/{*,*/*,*/!(web)/**}',
  '{package,tsconfig*}.json',
]

const targets: Readonly<Record<string, Target>> = {
  package: {
    inputs: sources,
    // A command that recompiles a model removes it: see cli/rebuild.ts.
    output: 'dist/models/facts.json.gz',
    steps: ['node_modules/typescript/bin/tsc -p tsconfig.build.json --noCheck', 'build/tools/finish-build.js'],
  },
  explorer: {
    inputs: [...sources, '{extensions/explorer/web,docs,examples,results/published}/**', '*.md'],
    output: 'dist/web/index.html',
    steps: ['node_modules/vite/bin/vite.js build --config extensions/explorer/web/vite.config.ts --logLevel warn'],
  },
}

const readIfThere = (file: string): string => (existsSync(file) ? readFileSync(file, 'utf8') : '')

function stampOf(inputs: readonly string[]): string {
  // By content, since each `npm ci` writes this list of the installed packages again.
  const hash = createHash('sha256').update(readIfThere('node_modules/.package-lock.json'))
  for (const file of globSync(inputs, { exclude: ['**/*.test.ts', '**/node_modules'] }).sort()) {
    const stats = statSync(file)
    if (stats.isFile()) hash.update(`${file} ${stats.size} ${stats.mtimeMs}\n`)
  }
  return hash.digest('hex')
}

/**
 * `npm ci` and `npm link` only renew an explorer that is there, and leave the first to cli/build-explorer.ts. A package always gets
 * one: it is prepared under `npm pack` or `npm publish`, and from a git URL under `npm install`.
 */
const canWait = (name: string): boolean =>
  name === 'explorer' && ['ci', 'link'].includes(process.env['npm_command'] ?? '')

for (const name of process.argv.slice(2)) {
  if (targets[name] === undefined) throw new Error(`Unknown target "${name}": expected package or explorer.`)
  const { inputs, output, steps } = targets[name]
  if (!existsSync(output) && canWait(name)) continue
  const stampFile = `build/${name}.stamp`
  const stamp = stampOf(inputs)
  if (existsSync(output) && readIfThere(stampFile) === stamp) continue
  console.error(`Building the ${name} ...`)
  rmSync(stampFile, { force: true })
  for (const step of steps) {
    const { status } = spawnSync(process.execPath, step.split(' '), { stdio: 'inherit' })
    if (status !== 0) process.exit(status ?? 1)
  }
  mkdirSync('build', { recursive: true })
  writeFileSync(stampFile, stamp)
}
