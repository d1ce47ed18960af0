import { expect, it } from 'vitest'
import type { RunRemark } from '../../../analysis/record.ts'
import { sampleRun } from '../../../analysis/testing/sample-study.ts'
import { overloadedParts } from './overloaded-parts.ts'

const waits = (subject: string, ...causes: string[]): RunRemark => ({
  kind: 'censored',
  subject,
  text: `${subject} waits.`,
  causes,
})

it('tells once of parts that wait for the same one, where most runs of a design point show it', () => {
  const runs = [
    sampleRun(1, 0.5, 0, { remarks: [waits('web', 'db'), waits('db', 'db'), waits('mails', 'mails')] }),
    sampleRun(1, 0.5, 1, { remarks: [waits('db', 'db')] }),
  ]
  expect(overloadedParts(runs)).toEqual([{ part: 'web', causes: ['db'], points: 1, text: 'web waits.' }])
})
