/**
 * The index of the manual, like that at the back of a book. It has the words of a user who has not read the manual.
 * If the search misses a question that a section answers, add the question to that section, as a short phrase.
 * List only what the section answers. Commas join other words for the same thing.
 * @module
 */
import { firstSteps } from './first-steps.ts'
import { models } from './models.ts'
import { programs } from './programs.ts'
import { results } from './results.ts'
import { studies } from './studies.ts'

/** The questions that a section answers, by its address in the explorer. */
export const manualIndex: ReadonlyMap<string, readonly string[]> = new Map(
  [firstSteps, studies, results, models, programs]
    .flatMap((entries) => Object.entries(entries))
    .flatMap(([page, sections]) =>
      Object.entries(sections).map(([anchor, questions]) => [`#docs/${page}?${anchor}`, questions.split(/;\s+/)]),
    ),
)
