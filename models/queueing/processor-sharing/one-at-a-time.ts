import type { EventHandle, Simulation } from '../../../engine/index.ts'

/** A job on its way through the processor. */
interface Job {
  /** Remaining work, s. */
  left: number
  /** Called when the job completes. */
  readonly onDone: () => void
}

/** How a processor that serves one job at a time picks the next. */
export type Choice = 'round-robin' | 'lcfs-preemptive' | 'shortest-remaining'

/**
 * One processor that serves one job at a time and switches at no cost: after a time slice (round robin), at every
 * arrival (last come, first served), or when a job arrives with less work than remains (shortest remaining).
 * @param slice its length under round robin, s, > 0
 */
export function oneAtATime(sim: Simulation, choice: Choice, slice: number) {
  const quantum = choice === 'round-robin' ? slice : Infinity
  /** 1 while the processor works. */
  const busy = sim.timeWeighted('busy')
  /** Waiting jobs, the next one last. */
  const waiting: Job[] = []
  let current: Job | undefined
  let since = 0
  let end: EventHandle | undefined

  /** A job arrives. */
  function submit(job: Job): void {
    if (current === undefined) {
      busy.set(1)
      return start(job)
    }
    const left = current.left - (sim.now - since)
    if (choice === 'lcfs-preemptive' || (choice === 'shortest-remaining' && job.left < left)) {
      sim.cancel(end!)
      current.left = Math.max(0, left)
      waiting.push(current)
      start(job)
    } else queue(job)
  }

  function queue(job: Job): void {
    if (choice === 'round-robin') waiting.unshift(job)
    else {
      let place = waiting.length
      // Ties are broken in order of arrival.
      while (place > 0 && waiting[place - 1]!.left <= job.left) place--
      waiting.splice(place, 0, job)
    }
  }

  function start(job: Job): void {
    current = job
    since = sim.now
    end = sim.schedule(Math.min(job.left, quantum), stop)
  }

  function stop(): void {
    const job = current!
    job.left -= quantum
    const done = !(job.left > 0)
    // The callback runs last: a job that arrives at this instant finds this one gone and queues behind the others.
    if (!done) waiting.unshift(job)
    const next = waiting.pop()
    if (next === undefined) {
      current = undefined
      busy.set(0)
    } else start(next)
    if (done) job.onDone()
  }

  return { busy, submit }
}
