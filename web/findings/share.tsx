import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import type { Results } from '../../experiments/api/results.ts'
import { save } from '../save.ts'
import type { Setting } from '../setting/setting.ts'
import { linkToShare } from './shared-link.ts'

interface ShareProps {
  readonly setting: Setting
  /** Of all its runs. */
  readonly results: Results | undefined
  /** The part of the address that brings the page back. */
  readonly link: string
  /** Further buttons. */
  readonly children?: ComponentChildren
}

/** What is on the page, to be kept: the study and what it has found are those of the command line, byte for byte. */
export function Share({ setting, results, link, children }: ShareProps) {
  const [copied, setCopied] = useState<{ readonly link: string; readonly isRefused: boolean } | undefined>()
  const { address, note } = linkToShare(link, setting.content)
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(address)
      setCopied({ link, isRefused: false })
    } catch {
      setCopied({ link, isRefused: true })
    }
  }
  const saveStudy = async (): Promise<void> => {
    const { stringify } = await import('yaml')
    save('study.yaml', 'text/yaml', stringify(setting.study.content))
  }
  const table = (name: 'summary' | 'runs', words: string) => (
    <button
      type="button"
      disabled={results === undefined}
      onClick={() => save(`${name}.csv`, 'text/csv', results!.csv(name))}
    >
      {words} (CSV)
    </button>
  )
  return (
    <section class="share" aria-labelledby="share">
      <h2 id="share">Share and export</h2>
      <div class="acts">
        <button type="button" onClick={() => void copy()}>
          Copy link
        </button>
        {table('summary', 'Results')}
        {table('runs', 'Runs')}
        <button type="button" onClick={() => void saveStudy()}>
          Study file (YAML)
        </button>
        {children}
      </div>
      <p class="small" role="status">
        {copied?.link === link && (
          <>
            {copied.isRefused ? (
              <>
                The browser did not allow copying. The link is <code>{address}</code>
              </>
            ) : (
              'Link copied.'
            )}{' '}
            {note}
          </>
        )}
      </p>
      <p class="small quiet">
        The same numbers on the command line, from the study file: <code>meanwhile sweep study.yaml</code>
      </p>
    </section>
  )
}
