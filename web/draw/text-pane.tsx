import { useRef, useState } from 'preact/hooks'
import { linkTo } from '../../experiments/study/study-link.ts'
import { save } from '../save.ts'
import { fileName } from './read-text.ts'

interface TextPaneProps {
  readonly text: string
  readonly problem: string | undefined
  readonly onWrite: (text: string) => void
  readonly onOpen: (text: string) => void
}

/** The study file that the drawing is. */
export function TextPane({ text, problem, onWrite, onOpen }: TextPaneProps) {
  const [copied, setCopied] = useState('')
  const link = (): void => {
    const address = new URL(linkTo(text, 'drawing'), location.href).href
    void navigator.clipboard.writeText(address).then(() => setCopied(text))
  }
  const [said = '', ...place] = (problem ?? '').split('\n')
  const written = useRef<HTMLTextAreaElement>(null)
  const show = (): void => {
    const [, line = 1, column = 1] = /^[^:]+:(\d+):(\d+)/.exec(said)?.map(Number) ?? []
    const start =
      text
        .split('\n')
        .slice(0, line - 1)
        .join('\n').length + (line > 1 ? column : column - 1)
    written.current!.focus()
    written.current!.setSelectionRange(start, start + 1)
  }
  return (
    <section class="text-pane" aria-labelledby="file">
      <h2 id="file">The study file</h2>
      <textarea
        ref={written}
        aria-labelledby="file"
        spellcheck={false}
        rows={Math.min(28, text.split('\n').length + 3)}
        value={text}
        aria-invalid={problem !== undefined}
        aria-describedby={problem && 'file-problem'}
        onInput={({ currentTarget }) => onWrite(currentTarget.value)}
      />
      {problem !== undefined && (
        <div id="file-problem" role="alert">
          {said}
          <pre>{place.join('\n')}</pre>
          <button type="button" onClick={show}>
            Go to the error
          </button>
        </div>
      )}
      <div class="downloads">
        <button type="button" onClick={() => save(fileName, 'text/yaml', text)}>
          Save the file
        </button>
        <button type="button" onClick={link}>
          Copy a link to the drawing
        </button>
        <label class="file">
          Open a file
          <input
            type="file"
            accept=".yaml,.yml"
            onChange={({ currentTarget }) => void currentTarget.files?.[0]?.text().then(onOpen)}
          />
        </label>
        <span role="status">{copied === text ? 'Link copied.' : ''}</span>
      </div>
    </section>
  )
}
