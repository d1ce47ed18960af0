import { expect, it } from 'vitest'
import { readPage } from '../../../tools/samples/pages.ts'
import { workloads } from '../workloads/models.ts'
import { exitCodeOf } from './compare.ts'
import type { Verdict } from './decide.ts'

// Timings vary, so only the stable parts of the guide's output are checked.
const page = readPage('docs/guide/3-guard-against-regressions.md')

it('has the benchmarks that the guide shows', () => {
  expect(page.match(/^models\/\S+/gm)).toEqual(workloads.map(({ name }) => name))
})

it.each<Verdict>(['equal within the margin', 'faster', 'slower', 'inconclusive'])(
  'has the exit code that the guide gives for "%s"',
  (verdict) => expect(page).toContain(`| ${verdict} | ${exitCodeOf([verdict])} |`),
)
