/**
 * Compiles a git revision of Meanwhile, or the working tree, into a separate folder, and runs a study with that code in
 * a child process. The working tree and its `dist` stay as they are. Comparing the results is left to
 * `analysis/compare/`. The revisions of a user's project need no compiling: `user-project.ts` copies their files.
 * @module
 */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'

/** A compiled tree: `dist` inside it is what its revision compiles to. `using` removes it. */
export interface Checkout extends Disposable {
  readonly folder: string
  /** Full hash of the revision. */
  readonly revision: string
  /** First type error, where there are any: compiled code may be there nevertheless. */
  readonly typeError: string | undefined
}

/**
 * Full hash of a revision.
 * @throws Error when git knows no such revision, or there is no repository
 */
export function resolveRevision(root: string, name: string): string {
  try {
    return run(root, 'git', ['rev-parse', '--verify', '--quiet', `${name}^{commit}`])
  } catch {
    throw new Error(`${name}: git knows no such revision in ${root}. Expected a commit, a branch or a tag.`)
  }
}

/**
 * Checks a revision out into a folder of its own and compiles it. The working tree is left alone.
 * @param root a checkout with its packages installed
 * @param folder where to; must not exist
 * @throws Error when git knows no such revision, its packages cannot be had or it does not compile
 */
export function checkOut(root: string, name: string, folder: string): Checkout {
  const revision = resolveRevision(root, name)
  run(root, 'git', ['worktree', 'add', '--detach', folder, revision])
  const remove = (): void => void run(root, 'git', ['worktree', 'remove', '--force', folder])
  try {
    installPackages(root, folder)
    return { folder, revision, typeError: compileTree(folder, join(folder, 'dist')), [Symbol.dispose]: remove }
  } catch (error) {
    remove()
    throw error
  }
}

/** Equal lock files mean equal packages: then those of the working tree serve the checkout too. */
function installPackages(root: string, checkout: string): void {
  const lock = (folder: string): string => readFileSync(join(folder, 'package-lock.json'), 'utf8')
  // A junction takes no rights on Windows; elsewhere it is an ordinary link.
  if (lock(root) === lock(checkout)) symlinkSync(join(root, 'node_modules'), join(checkout, 'node_modules'), 'junction')
  else run(checkout, 'npm', ['ci', '--ignore-scripts'])
}

/**
 * Compiles a tree. A type error does not keep the compiler from writing what can be run, so only its output counts.
 * @returns the first type error, if any
 * @throws Error when nothing was written
 */
function compileTree(folder: string, outDir: string): string | undefined {
  const compiler = join(folder, 'node_modules', 'typescript', 'bin', 'tsc')
  try {
    run(folder, process.execPath, [compiler, '-p', 'tsconfig.build.json', '--outDir', outDir])
    return undefined
  } catch (error) {
    const said = error as { stdout?: string; stderr?: string }
    const first = (said.stdout || said.stderr || '').split('\n')[0] ?? ''
    // A compiler that was killed names no error, and may have written only some of the files.
    if (first === '' || !existsSync(join(outDir, 'engine/index.js'))) {
      throw new Error(`${folder} does not compile: ${first || 'the compiler was stopped'}`, { cause: error })
    }
    return first
  }
}

function run(cwd: string, program: string, args: readonly string[]): string {
  // On Windows npm is a script, which takes a shell.
  const shell = process.platform === 'win32' && program === 'npm'
  return execFileSync(program, args, { cwd, shell, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] }).trim()
}

/**
 * Compiles the working tree, as it is, into a folder of its own from which commands can be run. Neither the tree nor its
 * `dist` is touched.
 * @returns the first type error, if any
 * @throws Error when it does not compile
 */
export function copyWorkingTree(root: string, folder: string): string | undefined {
  mkdirSync(folder, { recursive: true })
  const typeError = compileTree(root, join(folder, 'dist'))
  cpSync(join(root, 'package.json'), join(folder, 'package.json'))
  cpSync(join(root, 'experiments', 'studies'), join(folder, 'experiments', 'studies'), { recursive: true })
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction')
  return typeError
}

/**
 * Runs a study with the compiled code of a folder, in a process of its own: `meanwhile sweep`, whose messages go to our
 * standard error. Saved runs of the same code are used again.
 * @param folder a tree with `dist`
 * @param study path of the study file
 * @param out results folder
 * @param options further words of the command
 * @throws Error when the command ends with an error; failed runs are no error
 */
export async function runStudyIn(
  folder: string,
  study: string,
  out: string,
  jobs: number,
  options: readonly string[] = [],
): Promise<void> {
  const main = join(folder, 'dist', 'cli', 'main.js')
  const words = [main, 'sweep', study, '--out', out, '--jobs', String(jobs), ...options]
  const child = spawn(process.execPath, words, { stdio: ['ignore', 'ignore', 'inherit'] })
  const [code] = (await once(child, 'exit')) as [number | null]
  // 2: some runs failed, which the comparison will tell.
  if (code === 0 || code === 2) return
  throw new Error(`The study could not be run (exit code ${code}): ${words.slice(1).join(' ')} in ${folder}`)
}
