import { describe, expect, it } from 'vitest'
import { Simulation } from '../../../engine/index.ts'
import { workIn } from './measure.ts'
import { Pacer } from './pacer.ts'
import { lateRemarks } from './real-run.ts'

function paced(): { sim: Simulation; pacer: Pacer; run: () => Promise<void> } {
  const sim = new Simulation({ seed: '1' })
  const pacer = new Pacer(sim)
  function* stretches(): Generator<void, void, void> {
    while (sim.run() === 'stopped' && sim.isPaused) yield
  }
  return { sim, pacer, run: () => pacer.run(stretches()) }
}

describe('a paced simulation', () => {
  it('keeps the exact times of its events, and runs none before the wall clock has reached it', async () => {
    const { sim, run } = paced()
    const start = performance.now()
    const seen: [number, boolean][] = []
    for (const time of [0.0003, 0.02])
      sim.scheduleAt(time, () => seen.push([sim.now, performance.now() - start >= 1000 * time]))
    sim.scheduleAt(0.021, () => sim.stop())
    await run()
    expect(seen).toEqual([
      [0.0003, true],
      [0.02, true],
    ])
  })

  it('stands at 0 while it is held, and takes reports meanwhile', async () => {
    const { sim, pacer, run } = paced()
    const release = pacer.hold()
    const seen: string[] = []
    sim.scheduleAt(0.001, () => (seen.push('event'), sim.stop()))
    setTimeout(() => pacer.report(() => (seen.push(`report at ${sim.now}`), release())), 10)
    await run()
    expect(seen).toEqual(['report at 0', 'event'])
  })

  it('notes how far it has fallen behind', async () => {
    const { sim, pacer, run } = paced()
    sim.scheduleAt(0.001, () => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 30)
      pacer.report(() => sim.stop())
      pacer.afterwards(() => sim.schedule(0, () => {}))
    })
    await run()
    expect(pacer.lateness.longest).toBeGreaterThan(0.029)
    expect(pacer.lateness.total).toBeGreaterThan(0.024)
  })

  it('notes a stall between two events too', async () => {
    const { sim, pacer, run } = paced()
    sim.scheduleAt(3600, () => {})
    const stall = (): void => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 40)
      pacer.report(() => sim.stop())
    }
    sim.scheduleAt(0.001, () => setImmediate(stall))
    await run()
    expect(pacer.lateness.longest).toBeGreaterThan(0.029)
  })

  it('is remarked on when it is late for more than 1 % of the measured time', () => {
    const window = { warmUp: 10, horizon: 20 }
    expect(lateRemarks({ total: 0.09, longest: 0.04 }, window)).toEqual([])
    expect(lateRemarks({ total: 0.15, longest: 0.04 }, window)[0]!.text).toContain(
      'late for 1.5 % of the time, and up to 40ms',
    )
  })
})

describe('the work of a request', () => {
  it('is the lower of processor time and active time, unless processor time comes in ticks', () => {
    expect(
      workIn([
        [3, 2, []],
        [1, 4, []],
      ]),
    ).toEqual([2, 1])
    expect(
      workIn([
        [0, 2, []],
        [1, 4, []],
      ]),
    ).toEqual([2, 4])
  })
})
