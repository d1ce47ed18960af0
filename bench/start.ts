import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { scratchFolder } from '../analysis/scratch-folder.ts'
import { compiledRoot } from '../experiments/package-root.ts'
import { median } from '../analysis/statistics/sample-quantile.ts'

// How long commands take to begin, the runs left out: npm run bench:start [-- rounds]

/** Seconds that a command may take on a machine without other work. */
const bar = 0.3
const rounds = Number(process.argv[2] ?? 11)

const system = `
title: A system of parts
system:
  clients: { part: open-clients, rate: 200/s, calls: retry }
  retry: { part: retry, attempts: 3, timeout: 500ms, calls: balancer }
  balancer: { part: balancer, calls: web }
  web: { part: station, copies: 4, servers: 2, work: exponential(20ms) }
`
// A run ends with its first event.
const begin = ['--until-event', '1']
const commands = [
  ['--help'],
  ['list'],
  ['describe', 'queueing/mmc'],
  ['describe', 'system.yaml'],
  ['run', 'queueing/mmc', ...begin],
  ['run', 'system.yaml', ...begin],
]

/** Tells the processor time of its process, in microseconds, when it ends. */
const meter = `import { writeSync } from 'node:fs'; process.on('exit', () => writeSync(3, String(process.cpuUsage().user)))`

/** Seconds on the clock and of user CPU time. */
function measure(words: readonly string[], cwd: string): { wall: number; user: number } {
  const began = performance.now()
  const { status, stderr, output } = spawnSync(
    process.execPath,
    ['--import', `data:text/javascript,${encodeURIComponent(meter)}`, ...words],
    { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe', 'pipe'] },
  )
  if (status !== 0) throw new Error(`${words.join(' ')}: ${stderr}`)
  return { wall: (performance.now() - began) / 1000, user: Number(output[3]) / 1e6 }
}

using folder = scratchFolder('start')
writeFileSync(join(folder.path, 'system.yaml'), system)
const main = join(compiledRoot, 'cli', 'main.js')
const all = [
  { name: 'node alone', words: ['-e', '0'] },
  ...commands.map((words) => ({ name: `meanwhile ${words.join(' ')}`, words: [main, ...words] })),
]
// In turn, so that other work on the machine meets all of them.
const figures = Array.from({ length: rounds }, () => all.map(({ words }) => measure(words, folder.path)))
console.log(`Medians of ${rounds} rounds, in seconds; at most ${bar} on the clock of a quiet machine.\n`)
console.log('clock   user CPU')
for (const [i, { name }] of all.entries()) {
  const wall = median(figures.map((round) => round[i]!.wall))
  const user = median(figures.map((round) => round[i]!.user))
  const isLate = i > 0 && wall > bar
  if (isLate) process.exitCode = 1
  console.log(`${wall.toFixed(2)}    ${user.toFixed(2)}       ${name}${isLate ? '   above the bar' : ''}`)
}
