import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { gallerySeries, galleryStudy } from '../testing/sample-gallery.ts'
import { readSeries, readTheory } from './files/read-tables.ts'
import { writeWholeFile } from '../atomic-file.ts'
import { seriesText } from './series.ts'
import { theoryText } from './theory.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-csv-'))
const path = (name: string): string => join(folder, name)
afterAll(() => {
  rmSync(folder, { recursive: true })
})

describe('what is written is read back the same', () => {
  it('for time series', () => {
    writeWholeFile(path('series.csv'), seriesText(galleryStudy, gallerySeries()))
    expect(readSeries(path('series.csv'))).toEqual(gallerySeries())
  })

  it('for closed forms', () => {
    const rows = [{ factors: { servers: 2, load: 0.55 }, metric: 'meanWait', value: 1 / 3 }]
    writeWholeFile(path('theory.csv'), theoryText(galleryStudy, rows))
    expect(readTheory(path('theory.csv'))).toEqual(rows)
  })
})

describe('a file that is something else', () => {
  it.each([
    [
      'time series',
      () => readSeries(path('other.csv')),
      'Expected the columns study,point,<factors>,replication,series',
    ],
    [
      'closed forms',
      () => readTheory(path('other.csv')),
      'Expected the columns <factors>,metric,unit,value; found a,b,c.',
    ],
  ])('is not taken for %s', (_, read, message) => {
    writeFileSync(path('other.csv'), 'a,b,c\n1,2,3\n')
    expect(read).toThrow(message)
  })
})
