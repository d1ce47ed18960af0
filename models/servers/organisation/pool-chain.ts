import { equilibrium } from '../../shared/formulas/markov-chain.ts'

/** A pool whose requests compute and then block, both for exponential times; all times in seconds. */
export interface PoolChain {
  /** Rate of the Poisson arrivals, 1/s. */
  readonly rate: number
  /** Mean CPU part, > 0. */
  readonly cpu: number
  /** Mean blocking part, > 0. */
  readonly blocking: number
  /** Cores, shared equally by the threads that compute; >= 1. */
  readonly cores: number
  /** Threads, >= 1. */
  readonly threads: number
  /** Maximum number of requests waiting for a thread, an integer >= 0; use a large value for no limit. */
  readonly backlog: number
}

/** The equilibrium of the Markov chain of requests in the pool and threads that compute, solved numerically. */
export function poolEquilibrium({ rate, cpu, blocking, cores, threads, backlog }: PoolChain) {
  // State n (threads + 1) + c: n requests, of which c compute.
  const width = threads + 1
  const room = threads + backlog
  const flow = (from: number, to: number): number => {
    const [n, computing] = [Math.floor(from / width), from % width]
    const working = Math.min(n, threads)
    // An idle thread starts on a new arrival; a thread that finishes starts on a waiting request.
    const comes = n < room && to === from + width + (n < threads ? 1 : 0) ? rate : 0
    const answered = to === from - width + (n > threads ? 1 : 0) ? Math.max(0, working - computing) / blocking : 0
    const computed = to === from - 1 ? Math.min(computing, cores) / cpu : 0
    return comes + answered + computed
  }
  const shares = equilibrium((room + 1) * width, width + 1, flow)
  const mean = (of: (n: number) => number): number =>
    shares.reduce((sum, share, state) => sum + share * of(Math.floor(state / width)), 0)
  const rejection = mean((n) => (n === room ? 1 : 0))
  const throughput = rate * (1 - rejection)
  const queued = mean((n) => Math.max(0, n - threads))
  return { throughput, rejection, meanResponse: mean((n) => n) / throughput, meanWait: queued / throughput }
}
