import { expect, it } from 'vitest'
import { Simulation } from '../../../engine/index.ts'
import { copies, Job, Station } from '../index.ts'
import { Starter } from './part.ts'

it('has a job wait until a copy is up, and knows how long', () => {
  const sim = new Simulation({ seed: '1' })
  const web = copies('web', 1, (name) => new Station(sim, { name, work: '1s' }))
  web.remove()
  const starter = new Starter(sim, web, () => {
    sim.schedule(3, () => {
      web.add()
      starter.copyIsUp()
    })
  })
  const job = Object.assign(new Job(0, 2), { frame: { waited: 0 } })
  sim.schedule(2, () => sim.spawn(starter.call(job)))
  sim.run(4)
  expect(starter.inside).toBe(1)
  sim.run()
  expect([starter.inside, job.frame.waited, sim.now]).toEqual([0, 3, 6])
})
