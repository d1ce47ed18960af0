import { describe, expect, it } from 'vitest'
import { Simulation } from '../../../engine/index.ts'
import { Cpu, observePeriods } from './cpu.ts'
import { cpuParameters } from './extension.ts'

/** Runs jobs, each with its arrival and work in ms. */
function run(settings: object, jobs: readonly (readonly number[])[], phase = 0) {
  const sim = new Simulation({ seed: '1' })
  const cpu = new Cpu(sim, 'cpu', { cores: Infinity, cpu: Infinity, cpuPeriod: 0.1, ...settings }, phase)
  const ends: number[] = []
  for (const [i, [at, work]] of jobs.entries())
    sim.schedule(at! / 1000, () => cpu.cores.run(work! / 1000, () => (ends[i] = Math.round(1e6 * sim.now) / 1000)))
  sim.run()
  const { periods, throttledPeriods } = observePeriods(sim, 'cpu')
  return { ends, periods: [periods.count, throttledPeriods.count], throttledTime: cpu.throttledTime }
}

const atOnce = (jobs: number, work: number) => Array.from({ length: jobs }, () => [0, work])

describe('a CPU limit', () => {
  it('stops the work until the next period, and counts one idle period after the last', () => {
    const { ends, periods, throttledTime } = run({ cpu: 0.2 }, [[0, 50]])
    expect([ends, periods]).toEqual([[210], [4, 2]])
    expect(throttledTime).toBeCloseTo(0.16, 7)
  })

  it('does not throttle a job that needs exactly the quota, but the next', () => {
    expect(
      run({ cpu: 0.2 }, [
        [0, 20],
        [50, 1],
      ]).ends,
    ).toEqual([20, 101])
  })

  it('lets a job run across the end of a period, and saves no quota', () => {
    expect(run({ cpu: 0.2 }, [[585, 35]]).ends).toEqual([620])
    expect(
      run({ cpu: 0.2 }, [
        [0, 1],
        [100, 30],
      ]).ends,
    ).toEqual([1, 210])
  })

  it('keeps its phase while it is idle', () => {
    expect(
      run(
        { cpu: 0.2 },
        [
          [0, 1],
          [1040, 25],
        ],
        0.3,
      ).ends,
    ).toEqual([1, 1135])
  })

  it('is used up sooner by more cores', () => {
    expect(run({ cpu: 2, cpuPeriod: 0.5 }, atOnce(4, 300)).ends).toEqual([550, 550, 550, 550])
    expect(run({ cpu: 2, cpuPeriod: 0.5, cores: 2 }, atOnce(4, 300)).ends).toEqual([600, 600, 600, 600])
  })

  it('never throttles as many threads as it has cores', () => {
    const { ends, periods } = run({ cpu: 1, cpuPeriod: 0.25 }, [[0, 10_000]], 0.37)
    expect([ends, periods[1]]).toEqual([[10_000], 0])
  })

  it('reads and writes millicores', () => {
    const { parse, format } = cpuParameters.cpu
    expect(['200m', '1.5', 2, '2000m', 'unlimited'].map(parse).map(format)).toEqual([
      '200m',
      '1500m',
      '2',
      '2',
      'unlimited',
    ])
  })
})
