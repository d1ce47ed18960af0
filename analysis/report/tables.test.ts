import { describe, expect, it } from 'vitest'
import { galleryRuns, galleryStudy } from '../testing/sample-gallery.ts'
import { summarise } from '../summary.ts'
import { csvTable, summaryTable } from './tables.ts'

const markup = (text: string): string => text.replaceAll(/>\s+</g, '><')

describe('the table of estimates', () => {
  const summary = summarise(galleryStudy, galleryRuns())

  it('shows an interval by half its width, and by its ends where the estimate is not in the middle', () => {
    const [row] = summary
    const lopsided = [
      { ...row!, estimate: 0.5, low: 0.28, high: 0.72 },
      { ...row!, estimate: 0.02, low: 0.0035, high: 0.11 },
    ]
    const { text } = summaryTable(galleryStudy, lopsided)
    expect(markup(text)).toContain('<td class="n" title="0.5">500 ± 220 ms</td>')
    expect(markup(text)).toContain('<td class="n" title="0.02">20 ms (4 to 110)</td>')
  })

  it('shows the state of an estimate, with its flags under the mouse', () => {
    const { text } = summaryTable(galleryStudy, [{ ...summary[0]!, flags: ['SHORT', 'WIDE'] }])
    expect(text).toContain('<td title="SHORT, WIDE">rough</td>')
  })

  it('shows a censored time as a lower bound', () => {
    expect(summaryTable(galleryStudy, [{ ...summary[0]!, flags: ['CENSORED=2'] }]).text).toContain('more than ')
  })

  it('has the value alone where there is no interval', () => {
    const [row] = summary
    const { text } = summaryTable(galleryStudy, [{ ...row!, estimate: 0.5, low: NaN, high: NaN }])
    expect(markup(text)).toContain('>500 ms</td>')
  })

  it('names a metric without a value in place of its row, unless a flag gives the reason', () => {
    const none = { ...summary[0]!, estimate: NaN, low: NaN, high: NaN }
    const { text } = summaryTable(galleryStudy, [
      { ...none, metric: 'unused', flags: ['MISSING=3'] },
      { ...none, metric: 'stuck', flags: ['MISSING=3', 'CENSORED=3'] },
    ])
    expect(text).toContain('<td>stuck</td>')
    expect(text).not.toContain('<td>unused</td>')
    expect(text).toContain('No run gave a value for unused.')
  })
})

describe('a heading', () => {
  it('stands over its numbers', () => {
    const { text } = csvTable(
      [
        ['load', 'policy'],
        ['0.5', 'fifo'],
      ],
      'x.csv',
    )
    expect(markup(text)).toContain('<th class="n">load</th><th>policy</th>')
  })
})
