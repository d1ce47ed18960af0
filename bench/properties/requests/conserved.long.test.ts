// Random settings of parts and models, held to what follows from counting alone.
import seedrandom from 'seedrandom'
import { expect, it } from 'vitest'
import { sweep } from '../../../experiments/api/index.ts'
import type { Random } from '../reference/draw.ts'
import { pick } from './questions.ts'

const settings = <T>(seed: string, count: number, draw: (random: Random) => T): T[] =>
  Array.from({ length: count }, (_, i) => draw(seedrandom(`${seed} ${i}`)))

type Results = Awaited<ReturnType<typeof sweep>>

/** Expects a value within 2 % and three half-widths, or else a doubt: the flag SHORT, or a warning with these words. */
function expectOrDoubt(results: Results, metric: string, value: number, words: RegExp): void {
  const { estimate, high, flags } = results.estimate(metric)
  const isWarned = results.runs.some(({ remarks = [] }) => remarks.some(({ text }) => words.test(text)))
  const tolerance = flags.includes('SHORT') || isWarned ? Infinity : 0.02 * value + 3 * (high - estimate || 0)
  expect(Math.abs(estimate - value)).toBeLessThan(tolerance)
}

it.each(
  settings('tries', 16, (random) => ({
    timeout: pick(random, [0.5, 3, 100]),
    cancels: pick(random, ['all', 'all', 'queued', 'nothing']),
    attempts: pick(random, [2, 4]),
    backoffBase: pick(random, [0.3, 2]),
    share: pick(random, [0.3, 0.7]),
  })),
)(
  'counts each attempt of a retry once, at both ends: %j',
  async ({ timeout, cancels, attempts, backoffBase, share }) => {
    const results = await sweep({
      system: {
        clients: { part: 'open-clients', rate: 10, calls: 'outer' },
        outer: { part: 'retry', attempts: 1, timeout, cancels, calls: 'inner' },
        inner: { part: 'retry', attempts, backoff: 'fixed', backoffBase, calls: 'web' },
        web: { part: 'station', servers: 50, work: 'exponential(10ms)' },
      },
      faults: [{ kind: 'fail', part: 'web', share }],
      run: { warmUp: 20, horizon: 220, replications: 2 },
    })
    const of = (metric: string): number => results.estimate(metric).estimate
    expect((of('outer.calls') * of('inner.tries')) / of('web.calls')).toBeCloseTo(1, 1.4)
  },
)

it.each(
  settings('cycles', 16, (random) => ({
    think: pick(random, [7, 30, 130, 300]),
    spread: pick(random, [0, 0, 0.02, 1]),
    work: pick(random, [0.1, 3, 40]),
    starts: pick(random, ['thinking', 'calling']),
  })),
)('gives closed-loop clients N / (R + Z) in a default run: %j', async ({ think, spread, work, starts }) => {
  const law = spread === 0 ? think : `uniform(${think * (1 - spread)}, ${think * (1 + spread)})`
  const results = await sweep({
    system: {
      clients: { part: 'closed-clients', number: 40, think: law, starts, calls: 'web' },
      web: { part: 'station', servers: 'unlimited', work: `uniform(${work / 2}, ${1.5 * work})` },
    },
  })
  expectOrDoubt(results, 'clients.throughput', 40 / (think + work), /in a wave/)
})

it.each(
  settings('tails', 6, (random) => ({
    family: pick(random, ['lognormal', 'hyperexponential']),
    think: pick(random, [10, 30, 100]),
    cv: pick(random, [1.5, 2, 4]),
  })),
)(
  'gives a thread pool N / (R + Z) in a default run, if think times have a long tail: %j',
  async ({ family, think, cv }) => {
    const fix = { clients: 100, think: `${family}(${think}, ${cv})` }
    const results = await sweep({ model: 'threads/thread-pool', fix })
    expectOrDoubt(results, 'throughput', 100 / (think + results.estimate('meanLatency').estimate), /long tail/)
  },
)

it.each(
  settings('tokens', 8, (random) => ({
    errorShare: pick(random, [0.12, 0.15, 0.3]),
    maxTokens: pick(random, [10, 200, 1000]),
    arrivalRate: pick(random, [2, 10, 50]),
  })),
)('ends retries for good where errors take more tokens than successes return: %j', async (fix) => {
  const results = await sweep({ model: 'rpc/retries', fix: { like: 'grpc', tokenRatio: 0.1, ...fix } })
  expectOrDoubt(results, 'success', 1 - fix.errorShare, /^The tokens/)
})

it.each(
  settings('growth', 8, (random) => ({
    arrivalRate: pick(random, [0.05, 0.2]),
    oneClub: pick(random, [100, 300]),
    warmUp: pick(random, [0, 0, 50]),
  })),
)('lets a swarm grow by no more than its arrivals: %j', async ({ warmUp, ...fix }) => {
  const results = await sweep({
    model: 'p2p/bittorrent',
    fix: { arrivals: 'poisson', pieces: 10, fileSize: '1MB', seedUpload: '80kbps', ...fix },
    run: { warmUp, horizon: warmUp + 200, replications: 2 },
  })
  const arrivals = fix.arrivalRate * 200
  expect(results.estimate('growth').estimate * 200).toBeLessThan(arrivals + 5 * Math.sqrt(arrivals))
})
