// A reporter that ends Vitest when a file of tests hangs, and says what is running then.
// The time limit of a test cannot do that: it needs the event loop, which an endless loop or spawnSync blocks.
import { spawnSync } from 'node:child_process'

/** Three times what the longest file takes on two cores. */
const mostSeconds = Number(process.env.MEANWHILE_FILE_SECONDS ?? 900)

/** The processes that this one has started, directly or not, with their age, CPU time and state. */
function descendants() {
  const { stdout } = spawnSync('ps', ['-eHo', 'pid,ppid,etime,time,stat,args', '--cols', '200'], { encoding: 'utf8' })
  const family = new Set([String(process.pid)])
  // Parents come before their children.
  const lines = (stdout ?? '').split('\n').filter((line) => {
    const [pid, parent] = line.trim().split(/ +/)
    return family.has(parent) && family.add(pid)
  })
  return lines.join('\n')
}

export default class Watchdog {
  timers = new Map()

  onTestModuleQueued({ moduleId }) {
    const giveUp = () => {
      console.error(`${descendants()}\n${moduleId} has not ended after ${mostSeconds} s.`)
      process.exit(124)
    }
    this.timers.set(moduleId, setTimeout(giveUp, 1000 * mostSeconds).unref())
  }

  onTestModuleEnd({ moduleId }) {
    clearTimeout(this.timers.get(moduleId))
  }
}
