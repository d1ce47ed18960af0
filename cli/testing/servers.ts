import { type ChildProcess, spawn, spawnSync, type SpawnSyncReturns } from 'node:child_process'
import { once } from 'node:events'
import {
  chmodSync,
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { until } from './fleet.ts'

export interface Server {
  /** What its clients need in their environment. */
  readonly env: Readonly<Record<string, string>>
  stop(): Promise<void>
}

const isThere = (command: string): boolean => spawnSync('which', [command]).status === 0

/** What keeps a test from having a Redis of its own; undefined when nothing does. */
export const redisProblem = isThere('redis-server') ? undefined : 'redis-server is not installed'

/** What keeps a test from having a Slurm of its own; undefined when nothing does. */
export const slurmProblem = ['slurmctld', 'slurmd', 'munged', 'setpriv'].every(isThere)
  ? process.getuid?.() === 0
    ? undefined
    : 'Slurm can be started by root only'
  : 'slurm-wlm or munge is not installed'

export interface RedisServer extends Server {
  readonly url: string
  /** Has `redis-cli` ask it something. */
  ask(...words: string[]): string
  /** Starts it again, with nothing in it, after a stop. */
  start(): Promise<void>
}

/**
 * Starts a Redis that keeps nothing on disk, on a free port.
 * @param more further options of `redis-server`
 */
export async function startRedis(...more: string[]): Promise<RedisServer> {
  const port = String(await freePort())
  const words = ['--port', port, '--bind', '127.0.0.1', '--save', '', '--appendonly', 'no', ...more]
  const url = `redis://127.0.0.1:${port}`
  const ask = (...question: string[]): string =>
    spawnSync('redis-cli', ['-p', port, ...question], { encoding: 'utf8' }).stdout.trim()
  let server: ChildProcess
  const start = async (): Promise<void> => {
    server = spawn('redis-server', [...words, '--maxmemory-policy', 'noeviction'], { stdio: 'ignore' })
    await until(() => ask('ping') === 'PONG', 'Redis answers')
  }
  await start()
  return { url, env: { MEANWHILE_REDIS: url }, ask, start, stop: () => end(server) }
}

/** What keeps a test from having a Prometheus of its own; undefined when nothing does. */
export const prometheusProblem = ['prometheus', 'promtool', 'curl'].every(isThere)
  ? undefined
  : 'prometheus or curl is not installed'

/**
 * Starts a Prometheus that scrapes nothing, on a free port.
 * @param samples its data, as lines of OpenMetrics
 */
export async function startPrometheus(samples: readonly string[]): Promise<Server & { readonly url: string }> {
  const cwd = mkdtempSync(join(tmpdir(), 'meanwhile-prometheus-'))
  writeFileSync(join(cwd, 'samples'), `${samples.join('\n')}\n# EOF\n`)
  writeFileSync(join(cwd, 'empty.yaml'), '')
  spawnSync('promtool', ['tsdb', 'create-blocks-from', 'openmetrics', 'samples', 'data'], { cwd })
  const address = `127.0.0.1:${await freePort()}`
  const options = ['--config.file=empty.yaml', '--storage.tsdb.path=data', '--storage.tsdb.retention.time=100y']
  const server = spawn('prometheus', [...options, `--web.listen-address=${address}`], { cwd, stdio: 'ignore' })
  const url = `http://${address}`
  await until(() => spawnSync('curl', ['-f', '--noproxy', '*', `${url}/-/ready`]).status === 0, 'Prometheus is ready')
  return { url, env: {}, stop: () => end(server).then(() => rmSync(cwd, { recursive: true })) }
}

/** The programs of Debian's PostgreSQL, which are not on the path. */
const postgresBin = existsSync('/usr/lib/postgresql')
  ? join('/usr/lib/postgresql', readdirSync('/usr/lib/postgresql').at(-1) ?? '', 'bin')
  : ''

/** What keeps a test from having a PostgreSQL of its own; undefined when nothing does. */
export const postgresProblem = isThere(join(postgresBin, 'initdb')) ? undefined : 'postgresql is not installed'

/** Starts an empty PostgreSQL on a free port. It refuses to run as root, so then it runs as the user postgres. */
export async function startPostgres(): Promise<Server> {
  const folder = mkdtempSync(join(tmpdir(), 'meanwhile-postgres-'))
  chmodSync(folder, 0o777)
  const id = (option: string): number => Number(spawnSync('id', [option, 'postgres']).stdout)
  const options = {
    cwd: folder,
    stdio: 'ignore',
    ...(process.getuid?.() === 0 && { uid: id('-u'), gid: id('-g') }),
  } as const
  const port = String(await freePort())
  spawnSync(join(postgresBin, 'initdb'), ['data', '-U', 'postgres', '-A', 'trust', '-E', 'UTF8', '--no-sync'], options)
  const server = spawn(
    join(postgresBin, 'postgres'),
    ['-D', 'data', '-F', '-h', '127.0.0.1', '-p', port, '-k', ''],
    options,
  )
  const isReady = (): boolean =>
    spawnSync(join(postgresBin, 'pg_isready'), ['-h', '127.0.0.1', '-p', port]).status === 0
  await until(isReady, 'PostgreSQL answers')
  const stop = async (): Promise<void> => {
    // An immediate shutdown, in which it ends its own processes.
    server.kill('SIGQUIT')
    await once(server, 'exit')
    rmSync(folder, { recursive: true })
  }
  return { env: { PGHOST: '127.0.0.1', PGPORT: port }, stop }
}

export interface SlurmServer extends Server {
  /** Kills its controller. */
  behead(): Promise<void>
  /** Starts another controller, which knows what was saved. */
  restart(): Promise<void>
}

/** Starts a Slurm of one node, this machine, with two processors, whether it has them or not. */
export async function startSlurm(): Promise<SlurmServer> {
  const folder = mkdtempSync(join(tmpdir(), 'meanwhile-slurm-'))
  for (const name of ['state', 'spool', 'log']) mkdirSync(join(folder, name))
  const config = join(folder, 'slurm.conf')
  const controller = await freePort()
  const node = await freePort()
  writeFileSync(config, slurmConfig(folder, hostname().split('.')[0]!, controller, node))
  const munge = await startMunge()
  const env = { SLURM_CONF: config }
  const control = (): ChildProcess => daemon('slurmctld', ['-D', '-f', config], env, folder)
  let head = control()
  const worker = daemon('slurmd', ['-D', '-f', config, '-N', hostname().split('.')[0]!], env, folder)
  const ask = (command: string, ...words: string[]): SpawnSyncReturns<string> =>
    spawnSync(command, words, { env: { ...process.env, ...env }, encoding: 'utf8' })
  const state = (): string => ask('sinfo', '--noheader', '--format', '%T').stdout.trim()
  await until(() => state() === 'idle', 'Slurm has an idle node')
  const restart = async (): Promise<void> => {
    head = control()
    await until(() => ask('squeue').status === 0, 'Slurm answers')
  }
  const stop = async (): Promise<void> => {
    ask('scancel', '--user', 'root')
    // Waits for the jobs to end first: a task's supervisor process lingers if it has no daemon to report to.
    // After the death of a controller a node may refuse a job whose number it knows, and is then out of use.
    await until(() => /^(idle|drained|down)/.test(state()), 'Slurm has ended its jobs')
    await Promise.all([head, worker].map(end))
    await munge?.()
    rmSync(folder, { recursive: true, force: true })
  }
  return { env, behead: () => end(head), restart, stop }
}

/** Slurm's tokens of identity need munge; one that runs already is used. */
async function startMunge(): Promise<(() => Promise<void>) | undefined> {
  const works = (): boolean => spawnSync('sh', ['-c', 'munge -n | unmunge']).status === 0
  if (works()) return undefined
  for (const folder of ['/run/munge', '/var/log/munge', '/var/lib/munge']) {
    mkdirSync(folder, { recursive: true })
    spawnSync('chown', ['munge:munge', folder])
  }
  if (!existsSync('/etc/munge/munge.key')) spawnSync('mungekey', ['--create'])
  const asMunge = ['--reuid=munge', '--regid=munge', '--clear-groups']
  const server = spawn('setpriv', [...asMunge, '/usr/sbin/munged', '--foreground'], { stdio: 'ignore' })
  await until(works, 'munge answers')
  return () => end(server)
}

function daemon(command: string, words: string[], env: Record<string, string>, folder: string): ChildProcess {
  const log = openSync(join(folder, 'log', command), 'a')
  const child = spawn(command, words, { env: { ...process.env, ...env }, stdio: ['ignore', 'ignore', log] })
  closeSync(log)
  return child
}

const slurmConfig = (folder: string, host: string, controller: number, node: number): string => `
ClusterName=local
SlurmctldHost=${host}(127.0.0.1)
SlurmUser=root
SlurmdUser=root
AuthType=auth/munge
CryptoType=crypto/munge
MpiDefault=none
ProctrackType=proctrack/pgid
TaskPlugin=task/none
JobAcctGatherType=jobacct_gather/none
AccountingStorageType=accounting_storage/none
MaxArraySize=3
SelectType=select/cons_tres
SelectTypeParameters=CR_Core
ReturnToService=2
SlurmctldPort=${controller}
SlurmdPort=${node}
SlurmctldPidFile=${folder}/slurmctld.pid
SlurmdPidFile=${folder}/slurmd.pid
StateSaveLocation=${folder}/state
SlurmdSpoolDir=${folder}/spool
SlurmctldLogFile=${folder}/log/slurmctld.log
SlurmdLogFile=${folder}/log/slurmd.log
SlurmdParameters=config_overrides
MinJobAge=10
SchedulerParameters=batch_sched_delay=0,sched_min_interval=0,sched_interval=1,bf_interval=1
NodeName=${host} NodeAddr=127.0.0.1 CPUs=2 Boards=1 SocketsPerBoard=1 CoresPerSocket=2 ThreadsPerCore=1 RealMemory=1000 State=UNKNOWN
PartitionName=sim Nodes=${host} Default=YES MaxTime=INFINITE State=UP
`

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  return port
}

async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return
  const ended = once(child, 'exit')
  child.kill('SIGKILL')
  await ended
}
