import { useState } from 'preact/hooks'
import type { Results } from '../../experiments/programs/results.ts'
import type { Content } from '../catalogue.ts'
import { linkTo } from '../../experiments/study/study-link.ts'

/** Hands a text over as a file. */
export function save(name: string, type: string, text: string): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob([text], { type }))
  link.download = name
  link.click()
  URL.revokeObjectURL(link.href)
}

interface TakeAlongProps {
  readonly content: Content
  readonly results: Results | undefined
  readonly svg?: string | undefined
}

/** What is on the page, to be kept: the study and what it has found are those of the command line, byte for byte. */
export function Downloads({ content, results, svg }: TakeAlongProps) {
  const [copied, setCopied] = useState(false)
  const link = (): void => {
    const address = new URL(linkTo(content), location.href).href
    void navigator.clipboard.writeText(address).then(() => setCopied(true))
  }
  const saveStudy = async (): Promise<void> => {
    const { stringify } = await import('yaml')
    save('study.yaml', 'text/yaml', stringify(content))
  }
  return (
    <div class="downloads">
      <button type="button" onClick={link}>
        Copy link
      </button>
      <button type="button" onClick={() => void saveStudy()}>
        study.yaml
      </button>
      {(['summary', 'runs'] as const).map((table) => (
        <button
          key={table}
          type="button"
          disabled={results === undefined}
          onClick={() => save(`${table}.csv`, 'text/csv', results!.csv(table))}
        >
          {table}.csv
        </button>
      ))}
      {svg !== undefined && (
        <button type="button" onClick={() => save('chart.svg', 'image/svg+xml', svg)}>
          chart.svg
        </button>
      )}
      <span role="status">{copied ? 'Link copied.' : ''}</span>
      <p>
        To reproduce these numbers: <code>meanwhile sweep study.yaml</code>
      </p>
    </div>
  )
}
