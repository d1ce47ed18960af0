import { describe, expect, it } from 'vitest'
import { readSummary } from '../../../analysis/csv/files/read-tables.ts'
import type { StudyDescription } from '../../../analysis/record.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'
import { bundledStudies, findStudy } from '../../study/files/bundled.ts'
import { answerOf, quickstartStudies } from './quickstart.ts'
import { loadStudy, loadWholeStudy } from '../../study/files/load-study.ts'

const row = (change: Partial<SummaryRow>): SummaryRow => ({
  study: 's',
  point: 'p',
  factors: {},
  metric: 'wait',
  unit: 's',
  estimate: 1,
  low: 0.9,
  high: 1.1,
  confidence: 0.95,
  method: 'replication-t',
  replications: 10,
  flags: [],
  ...change,
})

describe('the bundled studies', () => {
  it.each(bundledStudies().map(({ name }) => name))('%s can be read', async (name) => {
    expect((await loadWholeStudy(name)).name).toBe(name)
  })

  it('are found by name and by path, and have the same name either way', () => {
    const { file } = findStudy('queueing/mmc')
    expect(findStudy(file).name).toBe('queueing/mmc')
  })

  it('are proposed when a name is mistyped', () => {
    expect(() => findStudy('queueing/mcm')).toThrow('There is no study "queueing/mcm". Did you mean "queueing/mmc"? ')
  })
})

describe('the quickstart', () => {
  it('shows bundled studies of every area', () => {
    const studies = quickstartStudies('out')
    const bundled = bundledStudies().map(({ name }) => name)
    const area = (name: string): string => name.split('/')[0]!
    expect(bundled).toEqual(expect.arrayContaining(studies.map(({ name }) => name)))
    expect(new Set(studies.map(({ name }) => area(name)))).toEqual(new Set(bundled.map(area)))
    expect(studies.every(({ name, out }) => out.replaceAll('\\', '/') === `out/${name}`)).toBe(true)
  })

  it('runs every bundled study when asked for all', () => {
    expect(quickstartStudies('out', 'all').map(({ name }) => name)).toEqual(bundledStudies().map(({ name }) => name))
  })

  it.each(quickstartStudies('results/published', 'main'))(
    'answers $name by estimates without flags',
    async ({ name, out }) => {
      const { description } = await loadStudy(name)
      const answer = answerOf({ description, summary: readSummary(`${out}/summary.csv`, { study: description }) })
      expect(answer).toContain(' ± ')
      expect(answer).not.toMatch(/For example|flagged/)
    },
  )

  it('gives an example of an edited study: the last estimate that varies, with no flag if possible', () => {
    const metrics = [{ name: 'wait', unit: 's', doc: '' }]
    const description = { name: 'queueing/mmc', charts: [], factors: [], metrics } as unknown as StudyDescription
    const summary = [
      row({ estimate: 2, low: 1.5, high: 2.5 }),
      row({ estimate: 4, low: 3.5, high: 4.5, flags: ['SHORT', 'WIDE'] }),
      row({ estimate: 3, low: 3, high: 3 }),
      row({ metric: 'other' }),
    ]
    expect(answerOf({ summary, description })).toBe('For example, wait is 2.0 ± 0.5 s.')
    expect(answerOf({ summary: summary.slice(1), description })).toContain('4.0 ± 0.5 s (flagged SHORT).')
  })
})
