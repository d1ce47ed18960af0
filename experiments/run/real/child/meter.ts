import type { Cycle } from '../messages.ts'

/** Between two reports of the utilisation, ms. */
const interval = 100

/** Reports again and again for what fraction of the time the event loop has been busy. */
export function reportUtilisation(tell: (level: number) => void): void {
  let before = performance.eventLoopUtilization()
  setInterval(() => {
    const now = performance.eventLoopUtilization()
    tell(performance.eventLoopUtilization(now, before).utilization)
    before = now
  }, interval)
}

/** Notes the work of this process from the start of each request to the start of the next. They have to come one at a time. */
export class CycleMeter {
  readonly cycles: Cycle[] = []
  private before: Cycle | undefined = undefined

  readonly begin = (): void => {
    const { user, system } = process.cpuUsage()
    const now: Cycle = [(user + system) / 1e6, performance.eventLoopUtilization().active / 1000]
    if (this.before !== undefined) this.cycles.push([now[0] - this.before[0], now[1] - this.before[1]])
    this.before = now
  }
}
