import { describe, expect, it } from 'vitest'
import { Simulation } from '../../../engine/index.ts'
import mmck from '../../../models/queueing/mmck/model.ts'
import tandem from '../../../models/queueing/tandem/model.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { onDisk } from '../../../experiments/study/files/library.ts'
import { readStudy } from '../../../experiments/study/study.ts'
import { StudyText } from '../../../experiments/study/text/text.ts'
import { readAmount, readDuration } from './amounts.ts'
import { readFormula } from './formula.ts'
import { framedQuestion } from './question-of.ts'
import { type Vocabulary, vocabularyOf, watchParts } from './vocabulary.ts'

const library = { ...onDisk('.'), readText: () => 'time\n0\n1\n2\n3.1\n4\n5\n6\n100\n' }
const system = async (text: string): Promise<Vocabulary> =>
  vocabularyOf((await readStudy('test', new StudyText('test.yaml', `title: Test\n${text}`), library)).model, {})

/** Seven jobs arrive, about one a second from t=0, and alternate between two copies, each with one server and one place to wait. */
const shop = await system(`system:
  clients: { part: open-clients, rate: trace(log.csv time), calls: balancer }
  balancer: { part: balancer, policy: round-robin, calls: web }
  web: { part: station, copies: 2, servers: 1, room: 2, work: 10.25s, calls: database }
  database: { part: station, work: 0s }
`)
const finite = vocabularyOf(mmck as unknown as Model, { servers: 1, queueLimit: 5 })

function valueAt(time: number, text: string, known: Vocabulary): number {
  const sim = new Simulation({ seed: '1' })
  const builtOf = watchParts(known.model, sim)
  const level = readFormula('--level', text, 'number', known).bind(builtOf(known.model.build(sim, known.resolved)))
  sim.run(time)
  return level()
}

const meant = (text: string, known: Vocabulary): string => readFormula('--level', text, 'number', known).text

describe('a level', () => {
  it.each([
    ['web.inside', 2.5, 3],
    ['web.waiting', 2.5, 1],
    ['web.busy', 2.5, 2],
    ['web.maxInside', 2.5, 2],
    ['web.2.inside', 2.5, 1],
    ['web.rejected', 7.5, 3],
    ['web.inside + web.rejected', 7.5, 7],
    ['web.busy / web.servers', 2.5, 2],
    ['clients.latency', 10.5, 10.25],
    ['clients.success', 10.5, 1 / 4],
  ])('%s at t=%d is %d', (text, time, value) => expect(valueAt(time, text, shop)).toBe(value))

  it('counts the copies that a fault has crashed', async () => {
    const crashing = await system(`system:
  clients: { part: open-clients, rate: 1/s, calls: balancer }
  balancer: { part: balancer, calls: db }
  db: { part: station, copies: 3, work: 1ms }
faults: [{ kind: crash, part: db.2, at: 5s, for: 5s }]`)
    expect([4, 6, 11].map((time) => valueAt(time, 'replicas.down', crashing))).toEqual([0, 1, 0])
    expect(valueAt(6, 'db.up', crashing)).toBe(2)
  })

  it('is found by the usual words for it', () => {
    for (const word of ['queue.length', 'servers.queue', 'waiting']) expect(meant(word, finite)).toBe('servers.waiting')
    expect(meant('2 * web.queueLength + database.jobs', shop)).toBe('2 * web.waiting + database.inside')
    expect(meant('first station.queue', vocabularyOf(tandem as unknown as Model, {}))).toBe('firstStation.waiting')
  })

  it.each([
    ['queue.length', '"queue.length" is ambiguous: write one of database.waiting, web.waiting'],
    ['db.inside', 'Did you mean "database.inside"?'],
    ['web', 'Did you mean "web.inside"?'],
    ['web.down', 'No fault crashes web'],
    ['web.inside > 3', 'it is not a number'],
    ['web.servers', 'it does not change during a run'],
  ])('%s is refused with advice', (text, advice) => expect(() => meant(text, shop)).toThrow(advice))
})

describe('a target or a duration', () => {
  const read = (level: string, to: string): number =>
    readAmount('--to', to, readFormula('--level', level, 'number', shop), shop)

  it('has the unit of its level, or is an expression of parameters', () => {
    expect([read('clients.latency', '250ms'), read('web.inside', 'web.room + 1')]).toEqual([0.25, 3])
    expect(() => read('web.inside', '2s')).toThrow('--to "2s" is a duration')
  })

  it('may be in years of 365 days', () => {
    expect(['1y', '6 months', '1h'].map((text) => readDuration('--period', text))).toEqual([
      31_536_000, 15_768_000, 3600,
    ])
  })
})

describe('the gauge of an excursion', () => {
  it('has no level until the excursion begins, leaves out earlier counts, and stops when it is back', () => {
    const excursion = { from: 0, skipped: 1 }
    const framing = { level: 'servers.inside + departures', target: 9, falls: false, warmUp: 0, excursion }
    const question = framedQuestion(finite, framing)
    const sim = new Simulation({ seed: '1' })
    question.begins!(sim)
    const built = { sim, parts: [], read: finite.model.build(sim, finite.resolved) }
    const gauge = question.observe(sim, built.read)
    const inside = readFormula('', 'servers.inside', 'number', finite).bind(built)
    const seen: [level: number, inside: number][] = [[gauge.level(), 0]]
    while (!gauge.stops!() && sim.runInstant(Infinity) === undefined) seen.push([gauge.level(), inside()])
    const begin = seen.findIndex(([level]) => !Number.isNaN(level))
    expect(seen.slice(0, begin).filter(([, jobs], i) => jobs === 1 && seen[i - 1]![1] === 0)).toHaveLength(1)
    expect(seen[begin]).toEqual([1, 1])
    expect(seen.findIndex(([, jobs], i) => i > begin && jobs === 0)).toBe(seen.length - 1)
  })
})
