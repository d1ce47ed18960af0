import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { makeFleet, until, type Fleet } from '../../testing/fleet.ts'
import { slurmProblem, startSlurm, type SlurmServer } from '../../testing/servers.ts'

/** Jobs that run or wait. */
const queue = ({ env }: SlurmServer): string =>
  spawnSync('squeue', ['--noheader', '--states=PENDING,RUNNING'], { env: { ...process.env, ...env }, encoding: 'utf8' })
    .stdout

/** Kills a task that has written results: their name has the number of its process. */
function killTask(folder: string): void {
  const [, pid] = /^results\.\d+\.[\w-]+\.(\d+)\./m.exec(readdirSync(folder).join('\n'))!
  process.kill(Number(pid), 'SIGKILL')
}

/** Takes most of a minute, so that it is still running when a test stops it. */
const longStudy = 'model: faulty/moody\ntitle: long\nfix: { work: 2000000 }\nrun: { replications: 1000 }\n'

const skipped = slurmProblem === undefined ? '' : ` (skipped: ${slurmProblem})`

describe.skipIf(slurmProblem !== undefined)(`a sweep on a real Slurm${skipped}`, () => {
  let fleet: Fleet
  let slurm: SlurmServer

  beforeAll(async () => {
    fleet = makeFleet()
    slurm = await startSlurm()
  }, 60_000)

  afterAll(async () => {
    await slurm.stop()
    fleet.remove()
  })

  it('gives the bytes of a local one, though a task is killed in the middle and the sweep itself, too', async () => {
    const sweep = ['sweep', 'fleet.yaml', '--out', 'slurm', '--executor', 'slurm', '--tasks', '3']
    const first = fleet.start(slurm.env, ...sweep)
    const folder = fleet.file('slurm', 'slurm')
    const results = (): string[] =>
      existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.ndjson')) : []
    await fleet.whileSlow(async () => {
      // The cluster takes no array of three.
      await until(() => first.said().includes(`${fleet.total} runs in 2 tasks`))
      await until(() => results().some((name) => fleet.runsIn('slurm', 'slurm', name) > 0))
      killTask(folder)
      first.child.kill('SIGKILL')
      await first.ended
    })
    expect(existsSync(fleet.file('slurm', 'runs.csv'))).toBe(false)
    const second = fleet.start(slurm.env, ...sweep)
    expect([await second.ended, second.said()]).toEqual([0, expect.stringContaining(`= ${fleet.total} runs`) as string])
    expect(fleet.tables('slurm')).toEqual(fleet.tables('alone'))
  })

  it.for(['own', 'two'])('runs a model that is a file of the one who sweeps, in %s.yaml', async (name) => {
    const sweep = fleet.start(slurm.env, 'sweep', `${name}.yaml`, '--out', name, '--executor', 'slurm')
    expect([await sweep.ended, sweep.said()]).toEqual([0, expect.stringContaining('= 6 runs') as string])
    expect(fleet.run('sweep', `${name}.yaml`, '--out', `${name}-alone`).code).toBe(0)
    expect(fleet.tables(name)).toEqual(fleet.tables(`${name}-alone`))
  })

  it('cancels its jobs when it is stopped, whatever the user has set for other looks at the queue', async () => {
    fleet.write('slow.yaml', longStudy)
    const own = { ...slurm.env, SCANCEL_STATE: 'SUSPENDED', SQUEUE_STATES: 'SUSPENDED' }
    const sweep = fleet.start(own, 'sweep', 'slow.yaml', '--out', 'slow', '--executor', 'slurm', '--tasks', '1')
    await until(() => fleet.runsIn('slow', 'journal.ndjson') > 0)
    sweep.child.kill('SIGINT')
    expect(await sweep.ended).toBe(130)
    await until(() => queue(slurm) === '')
  })

  it('loses nothing when the controller of Slurm is killed in the middle and comes back', async () => {
    const sweep = fleet.start(slurm.env, 'sweep', 'fleet.yaml', '--out', 'headless', '--executor', 'slurm')
    await fleet.whileSlow(async () => {
      await until(() => fleet.runsIn('headless', 'journal.ndjson') > 0)
      await slurm.behead()
    })
    await slurm.restart()
    expect([await sweep.ended, sweep.said()]).toEqual([0, expect.stringContaining(`= ${fleet.total} runs`) as string])
    expect(fleet.tables('headless')).toEqual(fleet.tables('alone'))
  })

  it('says why when Slurm does not take the job', async () => {
    const sweep = ['sweep', 'fleet.yaml', '--out', 'bad', '--executor', 'slurm', '--sbatch=--partition=none']
    const { ended, said } = fleet.start(slurm.env, ...sweep)
    expect([await ended, said()]).toEqual([
      1,
      expect.stringMatching(/error: Slurm refused the job: .*partition/i) as string,
    ])
  })

  it('can be left while the controller is away, and says what becomes of the job', async () => {
    // One of its own: a controller that was killed may give a job the number of an earlier one, which a node does not take.
    const other = await startSlurm()
    fleet.write('long.yaml', longStudy)
    const words = ['sweep', 'long.yaml', '--out', 'left', '--executor', 'slurm', '--tasks', '1']
    const sweep = fleet.start(other.env, ...words)
    await until(() => fleet.runsIn('left', 'journal.ndjson') > 0)
    await other.behead()
    const began = performance.now()
    sweep.child.kill('SIGINT')
    expect(await sweep.ended).toBe(130)
    expect(performance.now() - began).toBeLessThan(4000)
    expect(sweep.said()).toMatch(/Slurm is not responding, so job \d+ keeps running/)
    killTask(fleet.file('left', 'slurm'))
    await other.restart()
    await other.stop()
  })
})
