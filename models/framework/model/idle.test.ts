import { describe, expect, it } from 'vitest'
import { system } from '../../parts/index.ts'
import { loaded } from '../catalogue/every-model/loaded.ts'
import { idleSettings } from './idle.ts'
import { resolveParameters } from './resolve.ts'

const clients = { part: 'open-clients', calls: 'web' }
const told = (parts: object, given: object = {}): string[] => {
  const model = system({ name: 'test/idle', title: 'Idle settings', parts: parts as never })
  return idleSettings(model, [resolveParameters(model, { ...given }).values]).map(({ text }) => text)
}

describe('a setting without effect', () => {
  it('is told with what it would need', () => {
    const web = { part: 'retry', backoff: 'fixed', backoffFactor: 3, cancels: 'all', calls: 'db' }
    const breaker = { part: 'circuit-breaker', failures: 'unlimited', probes: 3, calls: 'disk' }
    expect(told({ clients, web, db: breaker, disk: { part: 'station' } })).toEqual([
      '"web.backoffFactor" has no effect while web.backoff is fixed: it needs web.backoff = exponential.',
      '"web.cancels" has no effect while web.timeout is unlimited: it needs web.timeout != unlimited, or web.deadline != unlimited.',
      '"db.probes" has no effect while db.failures is unlimited: it needs db.failures != unlimited, or db.failureRate != none, or db.slowCall != unlimited.',
    ])
  })

  it('is none where what it needs is there', () => {
    const web = { part: 'balancer', policy: 'peak-ewma', decay: '3s', calls: 'db' }
    const db = { part: 'station', copies: 2 }
    expect(told({ clients, web, db })).toEqual([])
    expect(told({ clients, web, db }, { 'web.policy': 'random' })).toEqual([
      '"web.decay" has no effect while web.policy is random: it needs web.policy = peak-ewma.',
    ])
  })

  it('is what a list has beyond the things that its entries are for', () => {
    const web = { part: 'balancer', policy: 'round-robin', weights: '3:1:2', calls: 'db' }
    const db = { part: 'station', copies: 2 }
    expect(told({ clients, web, db })).toEqual([
      '"web.weights" is 3:1:2, 3 numbers, and web calls 2 services: the last has no effect.',
    ])
    expect(told({ clients, web, db }, { 'db.copies': 3 })).toEqual([])
    expect(told({ clients, web, db }, { 'db.copies': 4 })).toEqual([
      '"web.weights" is 3:1:2, 3 numbers, and web calls 4 services: the list is repeated. Give 4 numbers.',
    ])
    const scaler = { part: 'autoscaler', scales: 'db' }
    expect(told({ clients, web, db, scaler })).toEqual([])
    const { model } = loaded.get('webos/replica-choice')!
    const given = { replicas: 2, capacity: '100:20:50:70' }
    expect(idleSettings(model, [resolveParameters(model, given).values]).map(({ text }) => text)).toEqual([
      '"capacity" is 100:20:50:70, 4 numbers, and replicas are 2: the last 2 have no effect.',
    ])
  })

  it('may be missing in another part', () => {
    const web = { part: 'station', discipline: 'priority' }
    expect(told({ clients, web })).toEqual([
      'All requests have the same priority, so web serves them in order of arrival. To make some less urgent than the default 0, set priority: 1 in clients.',
    ])
    expect(told({ clients, urgent: { ...clients, priority: -1 }, web })).toEqual([])
    expect(told({ clients: { ...clients, priority: 1 }, web: { part: 'station' } })).toEqual([
      '"clients.priority" has no effect: no part uses the priority of a request.',
    ])
  })

  it('is told of no model on its defaults', () => {
    const idle = [...loaded.values()].flatMap(({ model }) =>
      idleSettings(model, [resolveParameters(model, {}).values]).map(({ text }) => `${model.name}: ${text}`),
    )
    expect(idle).toEqual([])
  })
})
