import type { Content, Lesson } from '../catalogue.ts'
import './lesson.css'

interface LessonProps {
  readonly lesson: Lesson
  readonly content: Content
  /** Takes another setting, and keeps what is known of this one beside it. */
  readonly onTry: (next: Content) => void
}

/** What happens, one thing to try, and the answer to whoever asks for it. */
export function LessonView({ lesson, content, onTry }: LessonProps) {
  const { story, set, answer } = lesson
  const { fix = {} } = content
  const isTried = Object.entries(set).every(([name, value]) => String(fix[name]) === String(value))
  const other = isTried
    ? Object.fromEntries(Object.entries(fix).filter(([name]) => !Object.hasOwn(set, name)))
    : { ...fix, ...set }
  return (
    <section class="lesson" aria-label="Lesson">
      <p>{story}</p>
      <p>
        <strong>Try it.</strong> {lesson.try}
      </p>
      <button type="button" onClick={() => onTry({ ...content, fix: other })}>
        {isTried ? 'Undo the change' : 'Set it for me'}
      </button>
      <details>
        <summary>The answer</summary>
        <p>{answer}</p>
      </details>
    </section>
  )
}
