import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { sampleRun, sampleRuns, sampleStudy } from '../testing/sample-study.ts'
import { columnsText } from './columns-text.ts'
import { readLines, readRecords } from './files/read-tables.ts'
import { longText, runsText } from './runs-text.ts'
import { writeWholeFile } from '../atomic-file.ts'

let folder = ''
let path = ''
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'meanwhile-records-'))
  path = join(folder, 'runs.csv')
})
afterEach(() => rmSync(folder, { recursive: true }))

const failed = sampleRun(1, 0.9, 2, { stop: 'error', responses: {}, fingerprint: '', error: 'boom' })

describe('readRecords', () => {
  it('gives back the runs that were written, in the order of the design', () => {
    writeWholeFile(path, runsText(sampleStudy, sampleRuns().reverse()))
    expect(readRecords(path, sampleStudy)).toEqual(sampleRuns())
  })

  it('gives a failed run without values, and an infinite value as it is', () => {
    const infinite = sampleRun(1, 0.9, 1, { responses: { meanWait: Infinity, utilisation: null } })
    writeWholeFile(path, runsText(sampleStudy, [infinite, failed]))
    expect(readRecords(path, sampleStudy).map(({ responses, stop }) => [responses, stop])).toEqual([
      [{ meanWait: Infinity, utilisation: null }, 'horizon'],
      [{ meanWait: null, utilisation: null }, 'error'],
    ])
  })

  it('names the line in which a file is cut off', () => {
    writeWholeFile(path, runsText(sampleStudy, sampleRuns()))
    writeFileSync(path, readFileSync(path, 'utf8').slice(0, -20))
    expect(() => readRecords(path, sampleStudy)).toThrow(`${path}, line 13: the file is truncated here`)
  })

  it.each([
    ['meanWait,', 'meanWait,extra,', 'unknown columns extra, compared with its manifest'],
    [',meanWait,', ',mean,', 'unknown columns mean and no columns meanWait'],
    ['servers,load', 'load,servers', 'its columns in a different order'],
    ['id,study', 'study,id', 'its columns in a different order'],
    [/^.*/, 'a,b', 'these are not the runs of a study. Expected the columns id,study,model,'],
  ])('tells that %s became %s in the header', (from, to, message) => {
    writeWholeFile(path, runsText(sampleStudy, []))
    writeFileSync(path, readFileSync(path, 'utf8').replace(from, to))
    expect(() => readRecords(path, sampleStudy)).toThrow(message)
  })

  it.each([
    [{ responses: { meanWait: 'soon' as never } }, 'line 2: meanWait is "soon"; expected a number or nothing'],
    [{ replication: 1.5 }, 'line 2: replication is "1.5"; expected an integer >= 0'],
    [{ seed: 'Root' }, 'line 2: seed is "Root"; the manifest says "root"'],
    [{ stop: 'tired' as never }, 'line 2: stop is "tired"; expected one of horizon, empty, stopped, error'],
    [{ model: 'queueing/mm1' }, 'a run of study "queueing/mmc" with model "queueing/mm1"; the manifest says'],
  ])('names the line and the column of a cell that cannot be: %j', (change, message) => {
    writeWholeFile(path, runsText(sampleStudy, [sampleRun(1, 0.9, 0, change)]))
    expect(() => readRecords(path, sampleStudy)).toThrow(message)
  })

  it('passes over spaces at each comma, and refuses a row of totals', () => {
    writeWholeFile(path, runsText(sampleStudy, sampleRuns()))
    const text = readFileSync(path, 'utf8').replaceAll(',', ', ')
    writeFileSync(path, text)
    expect(readRecords(path, sampleStudy)).toEqual(sampleRuns())
    writeFileSync(path, `${text}Total${', '.repeat(13)}\n`)
    expect(() => readRecords(path, sampleStudy)).toThrow('line 14: this row is not a run: it has no study')
  })

  it.each([
    ['', 'line 2: servers is empty; expected one of its levels, 2, 1'],
    ['NaN', 'line 2: servers is "NaN"'],
    ['#N/A', 'line 2: servers is "#N/A"'],
    ['3', 'line 2: servers is "3"'],
    ['1', 'lines 2 and 3: both belong to point s2l0.5, but servers is 1 and 2'],
  ])('refuses a run that has left its design point, with %j for a level', (cell, message) => {
    writeWholeFile(path, runsText(sampleStudy, sampleRuns()))
    writeFileSync(path, readFileSync(path, 'utf8').replace(',root,2,', `,root,${cell},`))
    expect(() => readRecords(path, sampleStudy)).toThrow(message)
  })

  it('refuses a run that has lost another parameter than a factor', () => {
    writeWholeFile(path, runsText(sampleStudy, sampleRuns()))
    writeFileSync(path, readFileSync(path, 'utf8').replace('exponential(1s)', ''))
    expect(() => readRecords(path, sampleStudy)).toThrow('but service is empty and exponential(1s)')
  })

  it('knows levels that a spreadsheet has rounded, or written in other digits', () => {
    const levels = [0.123456789012345, 250000]
    const [servers, load] = sampleStudy.factors
    const study = { ...sampleStudy, factors: [servers!, { ...load!, levels }] }
    const runs = levels.map((level, i) => sampleRun(1, level, i))
    writeWholeFile(path, runsText(study, runs))
    writeFileSync(
      path,
      readFileSync(path, 'utf8')
        .replaceAll(/,0\.1234\d+,exp/g, ',0.123456789,exp')
        .replace(',250000,exp', ',2.50E+05,exp'),
    )
    expect(readRecords(path, study).map(({ parameters }) => parameters['load'])).toEqual(levels)
  })

  it('refuses rows of two code versions', () => {
    writeWholeFile(path, runsText(sampleStudy, [...sampleRuns(), sampleRun(2, 0.5, 1, { id: 'other' })]))
    expect(() => readRecords(path, sampleStudy)).toThrow(
      'both are replication 1 of point s2l0.5. Their ids differ (other and s2l0.5r1): the rows come from two code versions',
    )
  })
})

describe('the long table', () => {
  it('has a row for each run and metric, with the factors and an empty cell for what is missing', () => {
    expect(longText(sampleStudy, [failed, sampleRun(1, 0.9, 0)])).toBe(
      'id,study,model,point,replication,seed,servers,load,stop,metric,unit,value\n' +
        's1l0.9r0,queueing/mmc,queueing/mmc,s1l0.9,0,root,1,0.9,horizon,meanWait,s,0.1\n' +
        's1l0.9r0,queueing/mmc,queueing/mmc,s1l0.9,0,root,1,0.9,horizon,utilisation,1,0.9\n' +
        's1l0.9r2,queueing/mmc,queueing/mmc,s1l0.9,2,root,1,0.9,error,meanWait,s,\n' +
        's1l0.9r2,queueing/mmc,queueing/mmc,s1l0.9,2,root,1,0.9,error,utilisation,1,\n',
    )
  })
})

describe('columns between spaces', () => {
  it('quote names and text, and have NaN where a number is missing', () => {
    writeFileSync(path, 'name,x,flags\n"a ""b"" c",1.5,\nd,,WIDE\n')
    expect(columnsText(readLines(path))).toBe(`"name" "x" "flags"\n"a 'b' c" 1.5 ""\n"d" NaN "WIDE"\n`)
  })
})
