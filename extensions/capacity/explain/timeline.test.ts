import { describe, expect, it } from 'vitest'
import { system } from '../../../models/parts/index.ts'
import { simulate } from '../../../models/framework/model/simulate.ts'
import { scatteredFailures, saturatedCopies, timelineOf } from './timeline.ts'

const metrics = {
  'web.load': { unit: '1', kind: 'utilisation' as const, doc: 'Fraction of time busy.' },
  latency: { unit: 's', doc: 'Latency.' },
}
const told = (series: Record<string, (number | null)[]>, signs: object, disturbed?: number): string[] =>
  timelineOf(metrics, signs, { series, horizon: 100, disturbed }).map(({ time, text }) => `${time} ${text}`)

describe('the story of a run', () => {
  it('tells when something began and ended, with figures, and passes over single intervals', () => {
    const series = { 'web.load': [0.5, 0.99, 0.5, 0.5, 1, 1, null, 1, 0.5, 0.5] }
    expect(told(series, { 'web.load': { above: 0.9, says: 'it is full' } })).toEqual([
      '40 web: it is full (load 100 %, usually 50 %), until 80 s',
    ])
  })

  it('names a part whose copies are saturated while another is idle, and a recovery that does not come', () => {
    const share = { unit: '1', kind: 'utilisation' as const, doc: 'Share.' }
    const series = { 'web.utilisation': [0.8, 0.8, 0.67, 0.67], 'web.busiest': [0.8, 0.8, 1, 1] }
    const story = timelineOf(
      { 'web.utilisation': share, 'web.busiest': share },
      { 'web.utilisation': { above: 0.98, says: 'all servers are busy' } },
      {
        series,
        horizon: 100,
        disturbed: 50,
        remarks: [{ kind: 'unrecovered', subject: 'web.recovery', text: 'Not yet.' }],
      },
    )
    expect(story).toEqual([
      { time: 50, text: 'web: the busiest copy is saturated (busiest 100 %, usually 80 %), to the end' },
      { time: 100, text: 'Not yet.' },
    ])
  })

  it('counts the intervals with failures that do not last', () => {
    const signs = { 'users.success': { below: 0.95, says: 'requests fail' } }
    const of = (...values: (number | null)[]): string[] =>
      scatteredFailures(
        signs,
        { 'users.success': { unit: '1', kind: 'success', doc: '' } },
        { series: { 'users.success': values }, horizon: 100 },
      )
    expect(of(1, 0.5, 1, null, 0.99)).toEqual(['users: some requests fail, in 2 of 5 intervals'])
    expect([of(1, null, 1), of(1, 0.5, 0.5)]).toEqual([[], []])
  })

  it('knows what is usual from before the first disturbance', () => {
    const series = { latency: [0.1, 0.1, 0.1, 1, 1, 1, 1, 1, 1, 1] }
    const signs = { latency: { timesUsual: 3, says: 'it is late' } }
    expect(told(series, signs, 30)).toEqual(['30 it is late (latency 1 s, usually 100 ms), to the end'])
    expect(told(series, signs)).toEqual([])
  })

  it('puts what begins in the interval of a disturbance after it, not before', () => {
    const signs = { latency: { timesUsual: 3, says: 'it is late' } }
    const series = { latency: [0.1, 0.1, 0.1, 1, 1, 1, 1, 1, 1, 1] }
    expect(told(series, signs, 34)).toEqual(['34 it is late (latency 1 s, usually 100 ms), to the end'])
  })

  it('goes on with the busiest copy where a dead one lowers the utilisation', () => {
    const series = { 'db.utilisation': [1, 1, 1, 0.5, 0.5, 0.5], 'db.busiest': [1, 1, 1, 1, 1, 1] }
    const found = saturatedCopies({ 'db.utilisation': { above: 0.9, says: 'it is full' } }, { series, horizon: 6 })
    expect(found).toMatchObject([{ from: 3, until: Infinity }])
  })

  it('of a storm of retries is that the database stays full', () => {
    const storm = system({
      name: 'test/storm',
      title: 'Storm',
      parts: {
        clients: { part: 'open-clients', rate: 200, calls: 'retry' },
        retry: { part: 'retry', attempts: 2, timeout: 1, backoff: 'none', calls: 'database' },
        database: { part: 'station', servers: 12, work: 'exponential(0.04)' },
      },
      faults: [{ kind: 'slow', part: 'database', by: 10, at: 20, for: 10 }],
    })
    const run = { parameters: {}, seed: 'storm', replication: 0, warmUp: 0, horizon: 100, intervals: 50 }
    const { series } = simulate(storm, run)
    const story = timelineOf(storm.metrics, storm.signs!, { series: series!, horizon: 100, disturbed: 20 })
    expect(story.map(({ text }) => text.replace(/ \(.*\)/, ''))).toEqual([
      'database: all servers are busy, to the end',
      'retry: retries increase, to the end',
      'clients: requests fail, to the end',
    ])
  })
})
