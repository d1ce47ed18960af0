import { expect, it } from 'vitest'
import { studyRows } from './study-table.ts'

const fail = (line: number, problem: string): Error => new Error(`line ${line}: ${problem}`)
const read = (text: string): string[] => studyRows(text, fail).map(({ cells }) => cells.join('|'))

it.each([
  ['a title', 'Load test 5 Jan\nroute,latency (ms)\nhome,12.5\npay,31\n'],
  ['a title from a spreadsheet', 'Load test;\r\n;\r\nroute;latency (ms)\r\nhome;12,5\r\npay;31\r\n'],
  ['a row of units', 'route,latency\n,ms\nhome,12.5\npay,31\n'],
  ['a title, and the unit twice', 'May\nroute,latency (ms)\n-,[ms]\nhome,12.5\npay,31\n'],
])('reads a table with %s as the plain one', (_, text) => {
  expect(read(text)).toEqual(['route|latency (ms)', 'home|12.5', 'pay|31'])
})

it.each([
  ['service_ms', 'ms'],
  ['serviceMs', '[ms]'],
  ['service [ms]', 'ms'],
  ['service in milliseconds', 'msec'],
  ['service_us', 'µs'],
  ['service_seconds', 's'],
])('leaves the name %s as it is above its own unit %s', (name, unit) => {
  expect(read(`id,${name},size_bytes\n,${unit},B\n1,20,5\n2,30,6\n`)).toEqual(
    read(`id,${name},size_bytes\n1,20,5\n2,30,6\n`),
  )
})

it.each([
  ['Load test 5 Jan\nlatency\n12\n', 'latency'],
  ['Results\n\nlatency (ms)\n12\n', 'latency (ms)'],
  ['Load test 5 Jan\nlatency\nms\n12\n', 'latency (ms)'],
  ['response time\nms\n12\n', 'response time (ms)'],
])('finds the name of the only column in %j', (text, name) => expect(read(text)).toEqual([name, '12']))

it.each(['latency\nN/A\n12', 'response time (ms)\ntimeout\n12', 'choice\nmin\nmax'])(
  'takes no text among the values for a header or a unit: %j',
  (text) => expect(read(text)).toEqual(text.split('\n')),
)
