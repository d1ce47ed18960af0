import { expect, it } from 'vitest'
import { Simulation } from '../../../engine/index.ts'
import type { Job } from '../../systems/calls/job.ts'
import { answered, type Service } from '../../systems/calls/service.ts'
import { Balancer } from '../balancer/part.ts'
import { Station } from '../station/part.ts'
import { OpenClients } from './part.ts'

type Way = (sim: Simulation, last: Service) => Service

const station = (sim: Simulation, name: string, calls?: Service | Service[]): Station =>
  new Station(sim, { name, work: '1ms', ...(calls && { calls }) })

const ways: Record<string, Way> = {
  'a station': (sim, last) => station(sim, 'web', last),
  'a balancer': (sim, last) => new Balancer(sim, { name: 'balancer', calls: [last] }),
  'calls in turn': (sim, last) => station(sim, 'web', [station(sim, 'cache'), last]),
}

/** The jobs that reach the last part, of the first ten requests. These take 2 ms and come 1000 s apart, so none overlap. */
function reaching(way: Way, lastOf: (sim: Simulation, call: Service['call']) => Service): Job[] {
  const sim = new Simulation({ seed: 'reuse' })
  const jobs: Job[] = []
  const last = lastOf(sim, (job) => (jobs.push(job), answered))
  const clients = new OpenClients(sim, { name: 'clients', rate: 0.001, calls: way(sim, last) })
  while (clients.seen.succeeded.count < 10) sim.run(sim.now + 1000)
  return jobs.slice(0, 10)
}

const upToTen = Array.from({ length: 10 }, (_, i) => i)

it.each(Object.entries(ways))('leaves its jobs as they are to a part of the user behind %s', (_, way) => {
  const own = reaching(way, (_sim, call) => ({ name: 'own', inside: 0, call }))
  const observed = reaching(way, (sim, call) => Object.assign(station(sim, 'observed'), { call }))
  expect([own, observed].map((jobs) => jobs.map(({ number }) => number))).toEqual([upToTen, upToTen])
})

it.each(Object.entries(ways))('uses a request again that no part behind %s keeps', (_, way) => {
  const jobs = reaching(way, (_sim, call) => ({ name: 'forgetful', inside: 0, call, dropsJobs: true }))
  expect(new Set(jobs).size).toBe(1)
})
