import * as z from 'zod'
import { oneOf, scalar, text } from '../../analysis/schema-parts.ts'
import { keys, listOf, mapOf, optional } from './schema-forms.ts'

const settings = mapOf(
  'a map from parameters to values, such as { retry.attempts: 3 }',
  scalar('one value (several belong under "vary")'),
)
const someMetrics = 'a list of metrics, such as [clients.success]'
const metrics = listOf(someMetrics, text('the name of a metric')).min(1, someMetrics)
const address = 'an address that begins with https:// or http://'

const picture = keys('a map with overTime, with bars, or with copies and show', {
  overTime: optional('Metrics to draw over the time of a run.', metrics),
  bars: optional('Metrics to draw as bars.', metrics),
  copies: optional('A part whose copies are drawn as a bar each.', text('the name of a part')),
  show: optional('What the bar of a copy shows.', oneOf(['utilisation', 'calls'])),
})

const source = keys('a map with text and url', {
  text: text('a citation').describe('Author, title and year.'),
  url: optional('Where to read it.', z.string({ error: address }).regex(/^https?:\/\/\S+$/, { error: address })),
})

/** The key `lesson` of a study file. */
export const lessonSchema = keys('a map with story, try, set and answer', {
  name: optional('Name of the lesson in lists, in two or three words.', text('a few words')),
  teaser: optional('One short line below the name.', text('a short line')),
  headline: optional('Title of the page: what happens, and what is asked.', text('one or two short sentences')),
  story: text('a few sentences').describe('The scenario of the lesson, in a few sentences.'),
  picture: optional('What is drawn below the system.', picture),
  objective: optional(
    'Condition on metrics that holds while the system works, as for `meanwhile limit --until`.',
    text('a condition such as clients.success > 99%'),
  ),
  try: text('a sentence').describe('The change that the reader is asked to try.'),
  set: settings.describe('The change to try, as parameter values.'),
  whatIf: optional('Label of the button that makes the change.', text('a short question')),
  verdict: optional('The outcome of the change in a few words, shown before the answer.', text('a few words')),
  answer: text('a few sentences').describe('The outcome of the change, shown once it is made.'),
  source: optional('The report or paper that the story comes from.', source),
}).describe('An exercise in `meanwhile explore`: the reader tries a change, then sees the answer.')

/** The keys of a lesson, or of the map under one of them. */
export function keysOfLesson(inner: string | number | undefined): string[] {
  return Object.keys((inner === 'picture' ? picture : inner === 'source' ? source : lessonSchema).shape)
}
