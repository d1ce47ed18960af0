/**
 * Runs the real programs. Each has a driver in this folder. It reads a JSON list of runs from its standard input, each
 * with an `id`, a `seed`, `warmUp` and `horizon` in seconds, and the parameters of the model. It does them all at
 * once, and prints a line of JSON with its `version`, and one with the `id` and the metrics of each run.
 * A driver may also print the mean `lateness` of its timers, s.
 * Every driver gets a network namespace of its own, which reaches nothing.
 */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { packageRoot } from '../../../models/framework/package-root.ts'
import { largest } from '../../../models/framework/values/extremes.ts'
import { type ProgramName, realPrograms, type RealSetting } from '../../../models/framework/real-programs/settings.ts'

/** Debian's Python, which has python3-libtorrent. */
const python = '/usr/bin/python3'

interface Driver {
  readonly command: readonly string[]
  readonly needs: string
  /** The most runs side by side. */
  readonly atOnce?: number
  /** Whether it measures times so short that it should run before other processes. */
  readonly isUrgent?: boolean
}

/** Each cluster takes about a sixth of a core. */
const etcd: Driver = {
  command: [python, '-B', 'etcd.py'],
  needs:
    'python3, /dev/net/tun, and etcd on the PATH: "micromamba create -y -p DIR -c conda-forge etcd" puts it in DIR/bin',
  atOnce: 4,
  isUrgent: true,
}

const grpc: Driver = {
  command: [process.execPath, 'grpc.js'],
  needs: '"npm ci --prefix bench/real-systems/real"',
  atOnce: 24,
}

const sockets: Driver = { command: [python, '-B', 'sockets.py'], needs: 'python3 and /dev/net/tun', isUrgent: true }

const connection: Driver = {
  command: [python, '-B', 'connection.py'],
  needs: 'python3 and /dev/net/tun',
  atOnce: 12,
  isUrgent: true,
}

const restart: Driver = {
  command: [python, '-B', 'restart.py', process.execPath],
  needs: 'python3, /dev/net/tun and "npm ci --prefix bench/real-systems/real"',
  atOnce: 3,
  isUrgent: true,
}

const drivers: Record<ProgramName, Driver> = {
  // Each swarm takes a few per cent of a core.
  libtorrent: { command: [python, 'swarms.py'], needs: 'python3-libtorrent', atOnce: 24 },
  sockets,
  java: { command: ['java', 'Pools.java'], needs: 'default-jdk-headless' },
  grpc,
  tcp: { command: [python, 'tcp.py'], needs: 'python3 and /dev/net/tun', atOnce: 15 },
  connection,
  busy: { ...connection, command: [...connection.command, 'joined'], atOnce: 5 },
  etcd,
  replies: { command: [python, '-B', 'replies.py'], needs: 'python3 and /dev/net/tun', atOnce: 13, isUrgent: true },
  overflow: sockets,
  partition: etcd,
  restart,
  silence: restart,
  deadline: restart,
  reconnect: { ...grpc, atOnce: 80, isUrgent: true },
}

/**
 * What gives a command real-time priority, so that other work does not delay it. Only root may do that. It leaves the
 * lowest such priority for the programs that the command starts.
 */
function realTime(): string[] {
  return spawnSync('chrt', ['--rr', '2', 'true']).status === 0 ? ['chrt', '--rr', '2'] : []
}

/** The largest mean lateness at which a measurement counts, s. */
const mostLateness = 0.002

export type Values = Readonly<Record<string, number>>

export interface RealRuns {
  readonly version: string
  /** For each setting, the metrics of each run. */
  readonly values: readonly (readonly Values[])[]
}

/**
 * @param run another length, whose times are not judged
 * @throws if the driver fails, is late, or leaves a run out
 */
export function runProgram(
  name: ProgramName,
  settings: readonly RealSetting[],
  run = realPrograms[name].run,
): RealRuns {
  const { replications, ...length } = run
  const { command, needs, atOnce = Infinity, isUrgent } = drivers[name]
  const isJudged = run === realPrograms[name].run
  const [launcher, ...options] = [...(isUrgent && isJudged ? realTime() : []), 'unshare', '--map-root-user', '--net']
  const runs = settings
    .flatMap(({ parameters }) => Array.from({ length: replications }, () => parameters))
    .map((parameters, id) => ({ id, seed: id + 1, ...length, ...parameters }))
  const lines: ({ version?: string; id?: number } & Values)[] = []
  // Each batch mixes the settings: the largest swarms together would run out of file descriptors.
  const batches = Math.max(1, Math.ceil(runs.length / atOnce))
  for (let batch = 0; batch < batches; batch++) {
    const isolated = [...options, 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh', ...command]
    const { status, stdout } = spawnSync(launcher, isolated, {
      cwd: join(packageRoot, 'bench/real-systems/real'),
      input: JSON.stringify(runs.filter(({ id }) => id % batches === batch)),
      stdio: ['pipe', 'pipe', 'inherit'],
      encoding: 'utf8',
    })
    if (status !== 0)
      throw new Error(`${command.join(' ')} failed. It needs root or user namespaces, unshare, iproute2 and ${needs}.`)
    for (const line of stdout.trim().split('\n')) lines.push(JSON.parse(line) as (typeof lines)[number])
  }
  const lateness = largest(lines.map((line) => line['lateness'] ?? 0))
  if (lateness > mostLateness && isJudged)
    throw new Error(
      `The timers of ${name} were ${(1000 * lateness).toFixed(1)} ms late on average: use an idle machine.`,
    )
  if (lateness > 0)
    console.log(`Its timers were at most ${(1000 * lateness).toFixed(2)} ms late, in the mean of a run.`)
  const results = runs.map(({ id }) => {
    const { id: found, ...values } = lines.find((line) => line.id === id) ?? {}
    if (found === undefined) throw new Error(`A run of "${settings[Math.floor(id / replications)]!.name}" did not end.`)
    return values as Values
  })
  return {
    version: lines[0]!.version!,
    values: settings.map((_, i) => results.slice(i * replications, (i + 1) * replications)),
  }
}
