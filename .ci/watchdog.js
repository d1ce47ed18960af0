// A reporter that ends Vitest when a file of tests hangs, and says what is running then.
// The time limit of a test cannot do that: it needs the event loop, which an endless loop or spawnSync blocks.
import { spawnSync } from 'node:child_process'

/** For so long a file may go without a result. The longest time limit of a test is 600 s. */
const mostSeconds = Number(process.env.MEANWHILE_HANG_SECONDS ?? 900)

/** The processes that this one has started, directly or not: lines of `ps` by id. */
function descendants() {
  const ps = spawnSync('ps', ['-eHo', 'pid,ppid,etime,time,stat,args', '--cols', '200'], { encoding: 'utf8' })
  const found = new Map()
  // Parents come before their children.
  for (const line of (ps.stdout ?? '').split('\n')) {
    const [id, parent] = line.trim().split(/ +/).map(Number)
    if (id !== ps.pid && (parent === process.pid || found.has(parent))) found.set(id, line)
  }
  return found
}

function giveUp(file) {
  const running = descendants()
  console.error([...running.values(), `No test of ${file} has ended for ${mostSeconds} s.`].join('\n'))
  spawnSync('sh', ['-c', `kill -9 ${[...running.keys()].join(' ')}`])
  process.exit(124)
}

export default class Watchdog {
  timers = new Map()

  onTestModuleQueued({ moduleId }) {
    this.timers.set(moduleId, setTimeout(giveUp, 1000 * mostSeconds, moduleId).unref())
  }

  onTestCaseResult({ module }) {
    this.timers.get(module.moduleId)?.refresh()
  }

  onTestModuleEnd({ moduleId }) {
    clearTimeout(this.timers.get(moduleId))
    this.timers.delete(moduleId)
  }
}
