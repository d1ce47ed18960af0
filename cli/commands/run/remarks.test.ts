import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { RunRecord, RunRemark } from '../../../analysis/record.ts'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { sampleRun } from '../../../analysis/testing/sample-study.ts'
import { runHere } from '../../testing/run-here.ts'
import { remarkLines } from './remarks.ts'

const leak: RunRemark = { kind: 'leak', subject: 'server', text: '1 server leaks.' }
const waits = (n: number): RunRemark => ({ kind: 'censored', subject: 'server.wait', text: `${n} waits go on.` })
const run = (replication: number, ...remarks: RunRemark[]): RunRecord => sampleRun(1, 0.5, replication, { remarks })

it('warns once of the jobs that are open at the end of a terminating run', async () => {
  using folder = scratchFolder('remarks')
  const study = join(folder.path, 'study.yaml')
  const system = {
    clients: { part: 'open-clients', rate: 2, calls: 'jobs' },
    jobs: { part: 'queue', calls: 'web' },
    web: { part: 'station', work: 1 },
  }
  writeFileSync(study, JSON.stringify({ system, run: { terminating: true, horizon: 100, replications: 3 } }))
  const { err } = await runHere('run', study)
  expect(err.match(/Jobs of "jobs" are still open/g)).toHaveLength(1)
})

describe('remarks on several runs', () => {
  it('are one line for each thing remarked on, with the number of runs that show it', () => {
    expect(remarkLines([run(0), run(1, waits(5)), run(2, leak, waits(9)), sampleRun(1, 0.5, 3)])).toEqual([
      '5 waits go on. (Replication 1; seen in 2 of 4.)',
      '1 server leaks. (Replication 2; seen in 1 of 4.)',
    ])
  })

  it('are one line for things that differ by a number alone', () => {
    const ofServer = (n: number): RunRemark => ({ kind: 'leak', subject: `server-${n}`, text: `server-${n} leaks.` })
    expect(remarkLines([run(0, ofServer(4), ofServer(7)), run(1, ofServer(4), ofServer(12))])).toEqual([
      'server-4 leaks. The same holds for 2 others, such as server-7. (Replication 0; seen in 2 of 2.)',
    ])
    expect(remarkLines([run(0, ofServer(4), ofServer(7))])).toEqual(['server-4 leaks. The same holds for server-7.'])
  })

  it('are one line for parts that wait for the same one, which names one number', () => {
    const ofPart = (subject: string, enough: number): RunRemark => ({
      kind: 'censored',
      subject,
      text: `${subject} waits. db.servers=${enough} would be enough.`,
      causes: ['db'],
    })
    expect(remarkLines([run(0, ofPart('web', 3)), run(1, ofPart('web', 2), ofPart('db', 2))])).toEqual([
      'web waits. db.servers=3 would be enough. The same holds for db. (Replication 0; seen in 2 of 2.)',
    ])
  })

  it('leave out a metric on request, unless it is measured', () => {
    const records = [run(0, { kind: 'unrecovered', subject: 'put.meanOutage', text: 'It lasts.', onRequest: true })]
    expect(remarkLines(records, ['put.success'])).toEqual([])
    expect(remarkLines(records, ['put.meanOutage'])).toEqual(['It lasts.'])
  })

  it('need no count when there is one run, and no line when there are none', () => {
    expect(remarkLines([run(0, leak)])).toEqual(['1 server leaks.'])
    expect(remarkLines([run(0), sampleRun(1, 0.5, 1)])).toEqual([])
  })
})
