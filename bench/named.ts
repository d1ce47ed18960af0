// The benches that `npm run bench -- NAME` starts.
import { spawnSync } from 'node:child_process'
import { packageRoot } from '../models/framework/package-root.ts'

interface Bench {
  /** What it measures. */
  readonly subject: string
  /** The arguments of Node that start it in the root of the package. */
  readonly command: string
  /** The arguments of npm that install or build what it needs. */
  readonly before?: string
}

const libraries = 'run libraries'

export const benches: Readonly<Record<string, Bench>> = {
  boutique: {
    subject: 'examples/boutique.yaml against a recording',
    command: 'build/bench/real-systems/boutique.js',
  },
  calibrate: {
    subject: 'how closely calibrate finds known values',
    command: 'build/bench/statistics/calibrate.js',
  },
  code: {
    subject: "the speed of a user's code in simulated time",
    command: 'build/bench/speed/code/main.js',
    before: libraries,
  },
  rows: {
    subject: 'the time and memory of ten million rows of --requests',
    command: 'build/bench/speed/rows.js',
  },
  connections: {
    subject: 'the time and memory of messages over TCP, against datagrams',
    command: 'build/bench/speed/connections.js',
  },
  coverage: {
    subject: 'how often confidence intervals hold the true value',
    command: 'build/bench/statistics/coverage/main.js',
  },
  designs: {
    subject: 'the search for the cheapest design against a full search',
    command: 'build/bench/statistics/designs/main.js',
  },
  'false-alarms': {
    subject: 'how often compare reports a change between equal studies',
    command: 'build/bench/statistics/false-alarms.js',
  },
  fit: {
    subject: 'how often fit identifies a distribution',
    command: 'build/bench/statistics/fit.js',
  },
  formulas: {
    subject: 'answers by formula against simulation',
    command: 'build/bench/statistics/formulas/main.js',
    before: libraries,
  },
  gate: {
    subject: 'instructions and allocated bytes against the accepted commit, as CI counts them',
    command: 'build/bench/core/compare/gate.js',
  },
  hosts: {
    subject: 'random systems, protocols and main models against the laws of hosts and messages, under faults',
    command: 'build/bench/properties/hosts/main.js',
  },
  import: {
    subject: 'random systems and clusters, imported from their own traces',
    command: 'build/bench/statistics/import.js',
  },
  'latency-network': {
    subject: 'messages among a million hosts',
    command: 'build/bench/speed/latency-network.js',
  },
  llm: {
    subject: 'the presets of llm-server against measurements of vLLM',
    command: 'build/bench/real-systems/llm/main.js',
  },
  'llm-server': {
    subject: 'the speed of a simulated LLM server',
    command: 'dist/bench/speed/llm-server.js',
  },
  measured: {
    subject: 'four real services against their calibrated models',
    command: 'build/bench/real-systems/measured/main.js',
    before: libraries,
  },
  networks: {
    subject: 'the three levels of a network against each other, under random faults',
    command: 'build/bench/properties/networks/main.js',
  },
  overlays: {
    subject: 'the overlays at a million nodes',
    command: 'build/bench/speed/overlay-scale/main.js',
  },
  parts: {
    subject: 'a system of parts against the same one written by hand',
    command: 'dist/bench/speed/parts.js',
  },
  peers: {
    subject: 'speed against the other simulators that are installed',
    command: 'build/bench/simulators/peers/run.js',
  },
  policies: {
    subject: "a user's policy against the same built-in one",
    command: 'build/bench/speed/policies.js',
  },
  queries: {
    subject: 'SQL over a million runs',
    command: 'build/bench/speed/query-scale.js',
  },
  rare: {
    subject: 'the coverage and cost of splitting',
    command: 'build/bench/statistics/rare.js',
  },
  real: {
    subject: 'libtorrent, Linux, Java and gRPC against their models',
    command: 'build/bench/real-systems/real/main.js',
    before: 'ci --ignore-scripts --prefix bench/real-systems/real',
  },
  relations: {
    subject: 'random settings of the models against relations that need no known answer',
    command: 'build/bench/properties/relations/main.js',
  },
  replay: {
    subject: 'the time and memory of a run on a CSV trace of a million rows',
    command: 'build/bench/speed/replay.js',
  },
  requests: {
    subject: 'wrong answers without a flag, and false alarms, on random queues, lookups and downloads',
    command: 'build/bench/properties/requests/main.js',
  },
  runs: {
    subject: 'default runs of random loads and faults against relations that need no known answer',
    command: 'build/bench/properties/runs/main.js',
  },
  scale: {
    subject: 'the cost of a job at ten times the servers, clients, nodes or sites',
    command: 'build/bench/speed/scale/main.js',
  },
  soak: {
    subject: 'the growth of memory in a long run',
    command: '--expose-gc build/bench/speed/soak.js',
  },
  start: {
    subject: 'the start-up time of commands',
    command: 'build/bench/speed/start/main.js',
    before: libraries,
  },
  studies: {
    subject: 'whole commands and the five main studies against simjs, SimPy and plain programs',
    command: 'build/bench/simulators/studies/main.js',
  },
  'whole-study': {
    subject: 'a whole study of M/M/4 from command to chart, here and with SimPy',
    command: 'build/bench/simulators/whole-study/main.js',
  },
  sweep: {
    subject: 'the overhead of a sweep of many short runs',
    command: '--expose-gc build/bench/speed/sweep/overhead.js',
  },
  traces: {
    subject: 'import against five real services',
    command: 'build/bench/real-systems/traces/main.js',
    before: 'ci --prefix bench/real-systems/traces',
  },
  verdicts: {
    subject: 'check, limit, plan and best against known answers',
    command: 'build/bench/statistics/verdicts/main.js',
  },
  web: {
    subject: 'the speed and download size of the explorer',
    command: 'node_modules/vitest/vitest.mjs run --config extensions/explorer/web/bench.config.ts',
    before: 'run build:web',
  },
}

const inRoot = { cwd: packageRoot, stdio: 'inherit' } as const

/** @returns the exit code */
function runNode(words: readonly string[]): number {
  return spawnSync(process.execPath, words, inRoot).status ?? 1
}

/** @returns the exit code */
function runNpm(command: string): number {
  const words = ['--silent', ...command.split(' ')]
  // By the path of its script, npm needs no shell on Windows.
  const npm = process.env['npm_execpath']
  return npm ? runNode([npm, ...words]) : (spawnSync('npm', words, inRoot).status ?? 1)
}

/**
 * Runs a bench, after what it needs beside the build of the package.
 * @returns its exit code
 */
export function runNamed(name: string, args: readonly string[]): number {
  if (!Object.hasOwn(benches, name)) {
    console.error(`There is no bench "${name}". There are: ${Object.keys(benches).join(', ')}.`)
    return 1
  }
  const { command, before } = benches[name]!
  const code = before === undefined ? 0 : runNpm(before)
  return code === 0 ? runNode([...command.split(' '), ...args]) : code
}
