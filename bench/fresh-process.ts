import { execFileSync, spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { distRoot } from '../models/framework/package-root.ts'

/**
 * Runs a compiled program of ours in a process of its own, so that no benchmark inherits the heap or the compiler's
 * guesses of another, and returns the JSON it prints.
 * @param program its path below `bench` of the compiled tree `dist`
 * @throws Error with the first line of what the program complained about
 */
export function runFresh<T>(program: string, args: readonly string[], dist = distRoot): T {
  try {
    const output = execFileSync(process.execPath, ['--expose-gc', join(dist, 'bench', program), ...args], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    return JSON.parse(output) as T
  } catch (error) {
    const stderr = (error as { stderr?: string }).stderr ?? ''
    const complaint = stderr.split('\n').find((line) => /Error/.test(line))
    throw new Error(complaint?.trim() ?? (error as Error).message.split('\n')[0], { cause: error })
  }
}

/**
 * Runs a command. Its `cpu` is the user and system time of all its threads and children, and `wall` its duration, s.
 * @throws Error with what it printed, when it fails
 */
export function timeCommand(command: readonly string[]): { wall: number; cpu: number; output: string } {
  const script = 'TIMEFORMAT=" %R %U %S"; time "$@"'
  // Node would otherwise parse these certificates at its start, which takes as long as a short program.
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: '', LC_NUMERIC: 'C' }
  const options = { encoding: 'utf8', maxBuffer: Infinity, env } as const
  const { status, stdout, stderr, error } = spawnSync('bash', ['-c', script, 'bash', ...command], options)
  if (status !== 0) throw error ?? new Error(`${command.join(' ')} failed:\n${stdout}${stderr}`)
  const [wall, user, system] = stderr.trim().split(/\s/).slice(-3).map(Number) as [number, number, number]
  return { wall, cpu: user + system, output: stdout }
}
