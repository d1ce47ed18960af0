import type { RefObject } from 'preact'
import { save } from '../save.ts'
import { fileName } from './read-text.ts'
import type { Sheet } from './use-sheet.ts'

interface TextPaneProps {
  readonly sheet: Sheet
  readonly problem: string | undefined
  readonly area: RefObject<HTMLTextAreaElement | null>
}

/** Puts the cursor where a message of the form `file:line:column: ...` points. */
export function showError(area: HTMLTextAreaElement, problem: string): void {
  const [, line = 1, column = 1] = /^[^:]+:(\d+):(\d+)/.exec(problem)?.map(Number) ?? []
  const before = area.value.split('\n').slice(0, line - 1)
  const start = before.reduce((sum, one) => sum + one.length + 1, column - 1)
  area.focus()
  area.setSelectionRange(start, start + 1)
}

/** The study file that the drawing is. */
export function TextPane({ sheet: { text, edit }, problem, area }: TextPaneProps) {
  const [said = '', ...place] = (problem ?? '').split('\n')
  const open = async (input: HTMLInputElement): Promise<void> => {
    const opened = await input.files?.[0]?.text()
    if (opened !== undefined) edit(() => opened)
    // The same file can be opened again.
    input.value = ''
  }
  return (
    <section class="text-pane" aria-labelledby="file">
      <h2 id="file">The study file</h2>
      <p class="small quiet">The drawing as text. Change either, and the other follows.</p>
      <textarea
        ref={area}
        aria-labelledby="file"
        spellcheck={false}
        wrap="off"
        rows={Math.min(28, text.split('\n').length + 1)}
        value={text}
        aria-invalid={problem !== undefined}
        aria-describedby={problem && 'file-problem'}
        onInput={({ currentTarget }) => edit(() => currentTarget.value, 'text')}
      />
      {problem !== undefined && (
        <div id="file-problem" role="alert">
          {said}
          <pre>{place.join('\n')}</pre>
          <button type="button" onClick={() => showError(area.current!, problem)}>
            Go to the error
          </button>
        </div>
      )}
      <div class="acts">
        <button type="button" onClick={() => save(fileName, 'text/yaml', text)}>
          Save the file
        </button>
        <label class="button file">
          Open a file
          <input type="file" accept=".yaml,.yml" onChange={({ currentTarget }) => void open(currentTarget)} />
        </label>
      </div>
    </section>
  )
}
