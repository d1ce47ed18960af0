/**
 * The Standard Workload Format (SWF) of the Parallel Workloads Archive: comments that begin with a semicolon, and for
 * each job a line of 18 numbers, in which -1 stands for an unknown value.
 * @source Chapin et al., "Benchmarks and standards for the evaluation of parallel job schedulers", JSSPP 1999.
 */
import { splitCells } from '../../../analysis/csv/split-cells.ts'
import { filterRows, type Table, withHead } from '../../../analysis/csv/table-cells.ts'
import type { Fail } from '../../../analysis/text-of-file.ts'

const header = [
  'job number',
  'submit time (s)',
  'wait time (s)',
  'run time (s)',
  'allocated processors',
  'average CPU time (s)',
  'used memory (KiB)',
  'requested processors',
  'requested time (s)',
  'requested memory (KiB)',
  'status',
  'user',
  'group',
  'executable',
  'queue',
  'partition',
  'preceding job',
  'think time (s)',
]
const RUN_TIME = header.indexOf('run time (s)')
const STATUS = header.indexOf('status')

/** Whether a text begins as such a file does. Without comments, its unknown values tell it from other tables. */
export function isSwf(text: string): boolean {
  const [first = ''] = /^[ \t]*[^\s;].*/m.exec(text) ?? []
  const fields = first.slice(0, 1000).trim().split(/\s+/)
  const isJob = fields.length === header.length && fields.every((field) => /^-?\d+(?:\.\d*)?$/.test(field))
  return isJob && (/^\s*;/.test(text) || fields.includes('-1'))
}

/** The jobs below the names of their fields, without those that were cancelled before they ran. */
export function swfTable(text: string, fail: Fail): Table {
  const spaced = text.replace(/^[^\S\n]*(?:;.*)?|[^\S\n]+$/gm, '').replace(/[^\S\n]{2,}|\t/g, ' ')
  const all = splitCells(spaced, { delimiter: ' ', trim: false, comments: false }, fail)
  const jobs = filterRows(all, (row) => {
    if (all.cell(row, 0) === '') return false
    if (all.width(row) !== header.length)
      throw fail(all.line(row), `this job has ${all.width(row)} fields; the Standard Workload Format has 18`)
    const status = all.cell(row, STATUS)
    // The statuses 2 to 4 mark the parts of a job that also has a line of its own.
    return !/^[234]$/.test(status) && !(status === '5' && Number(all.cell(row, RUN_TIME)) < 0)
  })
  const cell = (row: number, column: number): string => jobs.cell(row, column).replace(/^-1(?:\.0*)?$/, '')
  return withHead({ ...jobs, cell }, 0, () => [{ cells: header, line: 1 }])
}
