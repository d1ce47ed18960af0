import type { ComponentChildren } from 'preact'
import { useId, useState } from 'preact/hooks'
import type { Results } from '../../../../experiments/api/results.ts'
import { save } from '../save.ts'
import type { Setting } from '../setting/setting.ts'
import { pageOf } from '../../workers/site.ts'
import { baseOf } from '../../workers/view-link.ts'
import { policyPaths } from '../../../../experiments/study/policies.ts'
import { ownParts } from '../../../../experiments/study/study.ts'
import { isBundledModel } from '../runs/library.ts'
import { needsNode } from '../runs/node-worker.ts'

/** A study and its tables, to be saved. What is not there yet is undefined. */
export interface Files {
  readonly study: (() => Promise<string>) | undefined
  readonly csv: ((table: 'summary' | 'runs') => string) | undefined
}

interface ShareProps {
  readonly setting: Setting
  /** The results of all its runs. */
  readonly results: Results | undefined
  /** The part of the address that brings the page back. */
  readonly link: string
  /** The text of the user's study file, whose comments a saved study keeps. */
  readonly text: string | undefined
  /** Whether that text is the setting, and is saved as it is. */
  readonly savesText: boolean
  /** The sweep that runs on the page. */
  readonly sweep: Files | undefined
  /** Further buttons. */
  readonly children?: ComponentChildren
}

/** What is on the page, to be kept: the study and what it has found are those of the command line, byte for byte. */
export function Share({ setting, results, link, text, savesText, sweep, children }: ShareProps) {
  const [copied, setCopied] = useState<{ readonly link: string; readonly isRefused: boolean } | undefined>()
  const { address, note } = linkToShare(link, setting)
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(address)
      setCopied({ link, isRefused: false })
    } catch {
      setCopied({ link, isRefused: true })
    }
  }
  const [wantsSweep, setWantsSweep] = useState(true)
  const group = useId()
  const ofSetting: Files = {
    async study() {
      const { studyFile, withoutIdle } = await import('./study-file.ts')
      return savesText ? text! : studyFile(withoutIdle(setting.study), text)
    },
    csv: results && ((name) => results.csv(name)),
  }
  const files = (wantsSweep && sweep) || ofSetting
  const saveStudy = async (): Promise<void> => save('study.yaml', 'text/yaml', await files.study!())
  const isMore = savesText && files === ofSetting && ['vary', 'design', 'measure'].some((key) => key in setting.content)
  const table = (name: 'summary' | 'runs', words: string) => (
    <button
      type="button"
      disabled={files.csv === undefined}
      onClick={() => save(`${files === sweep ? '' : 'setting-'}${name}.csv`, 'text/csv', files.csv!(name))}
    >
      {words} (CSV)
    </button>
  )
  return (
    <section class="share" aria-labelledby="share">
      <h2 id="share">Share and export</h2>
      {sweep && (
        <div class="choice" role="radiogroup" aria-label="Files of">
          {[true, false].map((isSweep) => (
            <label key={isSweep}>
              <input
                type="radio"
                name={group}
                checked={isSweep === wantsSweep}
                onChange={() => setWantsSweep(isSweep)}
              />
              <span>{isSweep ? 'The sweep' : 'This setting'}</span>
            </label>
          ))}
        </div>
      )}
      <div class="acts">
        <button type="button" onClick={() => void copy()}>
          Copy link
        </button>
        {table('summary', 'Results')}
        {table('runs', 'Runs')}
        <button type="button" disabled={files.study === undefined} onClick={() => void saveStudy()}>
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
        {isMore ? 'The whole study' : 'The same numbers'} on the command line: <code>meanwhile sweep study.yaml</code>
      </p>
    </section>
  )
}

/** A link for others, and what they need to open it. */
interface SharedLink {
  readonly address: string
  readonly note: string
}

/** The address of what is shown: on the site that `meanwhile explore --site` names, if it can be shown there. */
function linkToShare(link: string, { content, study }: Setting): SharedLink {
  const here = new URL(link, location.href).href
  const files = [...policyPaths(content, study.model), ...ownParts(content.system ?? {})]
  if (needsNode(JSON.stringify(content)) || !isBundledModel(content.model) || files.length > 0)
    return {
      address: here,
      note: 'It opens wherever meanwhile explore runs with your files, since they are not in the link.',
    }
  const site = document.querySelector<HTMLMetaElement>('meta[name=site]')?.content
  if (site === undefined && ['127.0.0.1', 'localhost'].includes(location.hostname))
    return { address: here, note: "On another machine it opens with: meanwhile explore 'LINK'" }
  const base = baseOf(link)
  const page = base.includes('=') ? '.' : pageOf(base.slice(1))
  return { address: new URL(page + link, site ?? location.href).href, note: '' }
}
