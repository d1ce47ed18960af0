import type { Lesson } from '../catalogue.ts'

interface WhatIfProps {
  readonly lesson: Lesson
  /** Whether the setting is that of the story with the lesson's change, and no other. */
  readonly isTried: boolean
  /** What the change has replaced, such as `2 attempts`. */
  readonly before: string | undefined
  readonly onTry: () => void
  readonly onBack: () => void
}

/** The one change that a lesson asks for, and its answer as long as that is true of the setting. */
export function WhatIf({ lesson, isTried, before, onTry, onBack }: WhatIfProps) {
  return (
    <section class="what-if" aria-label="What if">
      {lesson.whatIf === undefined && !isTried && <p>{lesson.try}</p>}
      <button type="button" class={isTried ? 'button' : 'button primary'} onClick={isTried ? onBack : onTry}>
        {isTried ? `Back to ${before ?? 'the story'}` : (lesson.whatIf ?? 'Try it')}
      </button>
      <p role="status">
        {isTried && (
          <>
            <strong>{lesson.verdict}</strong> {lesson.answer}
          </>
        )}
      </p>
    </section>
  )
}
