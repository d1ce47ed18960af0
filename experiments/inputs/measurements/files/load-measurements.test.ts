import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { strToU8, zipSync } from 'fflate'
import { afterAll, describe, expect, it } from 'vitest'
import { columnNumbers, columnValue } from '../../../../models/contract/data/data-column.ts'
import { listenToFiles, withFiles } from '../../../../models/contract/data/input-texts.ts'
import { arrivalPattern } from '../../../../models/definition.ts'
import { onDisk } from '../../../study/files/library.ts'
import { inputReader } from '../../../study/input-reader.ts'
import { loadMeasurements } from './load-measurements.ts'

const folder = mkdtempSync(join(tmpdir(), 'meanwhile-measurements-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** Four requests a second, of 125 ms each. */
function log(from: number, to: number): string {
  return Array.from({ length: 4 * (to - from) }, (_, i) => {
    const end = (1_767_603_600 + from + i / 4).toFixed(3)
    return `10.0.0.1 - - [05/Jan/2026:09:00:00 +0000] "GET /${i % 2} HTTP/1.1" 200 5 "-" "caf\xe9" 0.125 ${end}\n`
  }).join('')
}

const files = {
  'whole.log': log(0, 60),
  'access.log': '',
  'access.log.1': Buffer.from(log(30, 60), 'latin1'),
  'access.log.2.gz': gzipSync(log(0, 30)),
  'logs.zip': zipSync({ b: strToU8(log(30, 60)), a: strToU8(log(0, 30)), '__MACOSX/._a': strToU8('x') }),
  'book.xlsx': zipSync({ '[Content_Types].xml': strToU8('<a/>') }),
  'results.jtl': 'timeStamp,elapsed,label,Latency\n1767603600500,250,a,7\n1767603600000,125,b,8\n',
  'large.log': log(0, 60),
}
for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content)

describe('files of measurements', () => {
  const whole = loadMeasurements(['whole.log'], folder)

  it.each([[['access.log*']], [['logs.zip']], [['access.log.1', 'access.log.2.gz', 'logs.zip']]])(
    'give the same when rotated, packed or copied: %j',
    (paths) => {
      const { requests, loads } = loadMeasurements(paths, folder)
      expect(requests).toEqual(whole.requests)
      expect(loads.map(({ metrics }) => metrics)).toEqual(whole.loads.map(({ metrics }) => metrics))
    },
  )

  it('are refused when missing, too large or a workbook', () => {
    truncateSync(join(folder, 'large.log'), 600e6)
    expect(() => loadMeasurements(['large.log'], folder)).toThrow('it has 600 MB; expected at most 500 MB')
    expect(() => loadMeasurements(['no*.log'], folder)).toThrow('no*.log: there is no such file')
    expect(() => loadMeasurements(['book.xlsx'], folder)).toThrow('save the sheet as CSV')
  })
})

describe('a parameter that names a log', () => {
  const withData = <T>(work: () => T): T => withFiles(inputReader(onDisk(folder).readText), work)
  const numbers = (text: string): number[] => columnNumbers(withData(() => columnValue(text, 's')))
  const rate = arrivalPattern({ default: 1, doc: 'Arrivals.' })

  it('gets its latencies in seconds, in the order of arrival', () => {
    expect(numbers('results.jtl')).toEqual([0.125, 0.25])
    expect(numbers('access.log* latency where path = /1')).toEqual(Array.from({ length: 120 }, () => 0.125))
    expect(() => numbers('whole.log size2')).toThrow('has no column "size2": name one of time, latency')
  })

  it("gets the log's own columns as those of any table", () => {
    const told = listenToFiles()
    expect(numbers('results.jtl Latency (ms)')).toEqual([0.007, 0.008])
    expect(told.take()).toEqual([])
    expect(numbers('results.jtl latency')).toEqual([7, 8])
    expect(numbers('results.jtl elapsed')).toEqual([250, 125])
    expect(told.take().join()).toContain('JMeter writes "elapsed" in ms')
    told.stop()
  })

  it.each(['trace(logs.zip)', 'profile(access.log.2.gz)', 'profile(whole.log, 20s)'])(
    'gets its arrivals from %s',
    (text) => {
      expect(rate.resolve(withData(() => rate.parse(text))).rate).toBeCloseTo(4, 1)
    },
  )
})
