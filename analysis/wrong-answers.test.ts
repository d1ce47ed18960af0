import { expect, it } from 'vitest'
import { flagSentence } from './chart/caption.ts'
import { formatEstimate } from './format.ts'
import type { RunRecord, StudyDescription } from './record.ts'
import { summarise } from './summary.ts'
import { galleryRuns, galleryStudy } from './testing/sample-gallery.ts'
import { withWrongAnswers } from './wrong-answers.ts'

/** The latency at a design point at which 30 % of the requests are `bad` and 10 % `wrong`: as it is stored, and as it is shown. */
function latency(declared: object, wrong = 0.1) {
  const shares = ['bad', 'wrong'].map((name) => ({ name, unit: '1', doc: '' }))
  const study: StudyDescription = {
    ...galleryStudy,
    metrics: [{ name: 'time', unit: 's', doc: '', ...declared }, ...shares],
  }
  const runs = galleryRuns().map((run): RunRecord => ({ ...run, responses: { time: 2, bad: 0.3, wrong } }))
  const summary = summarise(study, runs)
  return { stored: summary[0]!, shown: withWrongAnswers(study, summary)[0]! }
}

it('shows the wrong answers among the failures apart, and leaves the stored flag as it is', () => {
  const { stored, shown } = latency({ failure: 'bad', wrong: 'wrong' })
  expect(stored.flags).toEqual(['UNANSWERED=0.3'])
  expect(formatEstimate(shown, 's')).toBe('2 s (20 % fail, 10 % wrong)')
  expect(flagSentence([shown])).toEqual([
    '1 of 1 values leaves out failed requests (20 %); 1 includes wrong answers (10 %).',
  ])
  expect(latency({ failure: 'bad', wrong: 'wrong' }, 0.3).shown.flags).toEqual(['WRONG=0.3'])
})

it('does not claim that failures are left out if it cannot tell them from wrong answers', () => {
  const { shown } = latency({ failure: 'bad', wrong: 'unmeasured' })
  expect(formatEstimate(shown, 's')).toBe('2 s (30 % fail or wrong)')
  expect(flagSentence([shown])).toEqual(['1 of 1 values comes with failed or wrong answers (30 %).'])
})

it('flags wrong answers that count as successes', () => {
  expect(latency({ success: 'bad', wrong: 'wrong' }).shown.flags).toEqual(['UNANSWERED=0.7', 'WRONG=0.1'])
  expect(latency({ wrong: 'wrong' }).stored.flags).toEqual(['WRONG=0.1'])
  expect(latency({ wrong: 'wrong' }, 0.005).stored.flags).toEqual([])
})
